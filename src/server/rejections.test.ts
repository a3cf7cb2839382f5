// Requests that the API server rejects, adjusts or ignores, sent over HTTP.
import { describe, expect, it } from 'vitest';
import { PATCHES, TABLE, ask, inDefault, send } from './testing/http.ts';

const service = (spec: object): object => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'tried' },
  spec: { ports: [{ port: 80 }], ...spec },
});
const tryService = (spec: object): Record<string, unknown> => ask('POST', `${inDefault('services')}?dryRun=All`, service(spec));

describe('a request that matches no route', () => {
  it.each(['GET', 'POST', 'PUT', 'PATCH', 'DELETE'])('returns 404 for %s', (method) => {
    for (const url of [inDefault('gadgets'), '/apis/apps/v9/deployments', '/api/v2/pods', '/api/v1/configmaps/a'])
      expect(ask(method, url)).toMatchObject({ code: 404, message: 'the server could not find the requested resource' });
    expect(send(method, '/apis/none.example.com/v1/gadgets')).toMatchObject({ status: 404, body: '404 page not found\n' });
  });

  it('is authorized before its media type is checked', () => {
    expect(ask('PATCH', inDefault('configmaps/a'), {}, { type: 'text/plain', user: 'mallory' })).toMatchObject({ code: 403 });
    expect(ask('PATCH', inDefault('configmaps/a'), {}, { type: 'text/plain' })).toMatchObject({ code: 415 });
  });

  it.each(['/api', '/api/v1', '/apis/apps/v1', '/version'])('returns 405 for a POST to %s', (path) => {
    expect(send('POST', path, {}).status).toBe(405);
    expect(send('GET', path).status).toBe(200);
  });

  it('lists the available representations, including streamed ones for lists', () => {
    const wanted = (url: string): unknown => ask('GET', url, undefined, { accept: 'text/html' })['message'];
    expect(wanted(inDefault('configmaps/a'))).toBe(
      '406: Not Acceptable\n\nAvailable representations: application/json, application/yaml, application/vnd.kubernetes.protobuf',
    );
    expect(wanted(inDefault('configmaps'))).toMatch(/;stream=watch$/);
  });
});

describe('discovery', () => {
  it('rejects unsupported media types', () => {
    const message = (path: string, accept: string): unknown => ask('GET', path, undefined, { accept })['message'];
    const only = 'only the following media types are accepted: application/json, application/yaml, application/vnd.kubernetes.protobuf';
    expect(message('/apis', 'application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList')).toBe(only);
    expect(message('/apis/apps', 'text/html')).toBe(only);
    expect(message('/apis/apps/v1', 'text/html')).toBe(
      '406: Not Acceptable\n\nAvailable representations: application/json, application/yaml, application/vnd.kubernetes.protobuf',
    );
    expect(message('/version', 'text/html')).toBe('406: Not Acceptable\n\nAvailable representations: application/json');
    expect(
      ask('GET', '/apis', undefined, { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json' }),
    ).toMatchObject({ kind: 'APIGroupDiscoveryList', apiVersion: 'apidiscovery.k8s.io/v2' });
    expect(send('GET', '/apis/none', undefined, { accept: 'text/html' })).toMatchObject({ status: 404, body: '404 page not found\n' });
  });

  it('serves the OpenAPI index with a sniffed content type', () => {
    const { status, headers, body } = send('GET', '/openapi/v3');
    expect(status).toBe(200);
    expect(headers['content-type']).toBe('text/plain; charset=utf-8');
    expect(Object.keys((JSON.parse(body) as { readonly paths: object }).paths)).toEqual(
      expect.arrayContaining(['api/v1', 'openid/v1/jwks', '.well-known/openid-configuration']),
    );
  });
});

describe('dry-run Services', () => {
  it('get the network address and out-of-range node ports as placeholders', () => {
    expect(
      tryService({
        type: 'NodePort',
        ports: [
          { port: 80, name: 'a' },
          { port: 81, name: 'b' },
        ],
      }),
    ).toMatchObject({ spec: { clusterIP: '10.96.0.0', ports: [{ nodePort: 32_769 }, { nodePort: 32_770 }] } });
    expect(tryService({ clusterIP: '10.96.0.1' })).toMatchObject({ spec: { clusterIP: '10.96.0.1' } });
    expect(tryService({ clusterIP: '192.0.2.1' })['message']).toBe(
      'Service "tried" is invalid: spec.clusterIPs: Invalid value: ["192.0.2.1"]: failed to allocate IP 192.0.2.1: the provided IP (192.0.2.1) is not in the valid range. The range of valid IPs is 10.96.0.0/16',
    );
  });

  it('are validated for conflicting fields before anything is allocated', () => {
    expect(tryService({ clusterIPs: ['10.96.0.9'] })['message']).toBe(
      'Service "tried" is invalid: spec.clusterIPs: Invalid value: ["10.96.0.9"]: must be empty when `clusterIP` is not specified',
    );
    expect(tryService({ clusterIP: 'fd00::1' })['message']).toBe(
      'Service "tried" is invalid: spec.clusterIPs[0]: Invalid value: ["fd00::1"]: IPv6 is not configured on this cluster',
    );
    expect(tryService({ ipFamilies: ['IPv4', 'IPv6'] })['message']).toBe(
      'Service "tried" is invalid: spec.ipFamilyPolicy: Invalid value: "SingleStack": must be \'RequireDualStack\' or \'PreferDualStack\' when multiple IP families are specified',
    );
    expect(
      tryService({
        type: 'NodePort',
        ports: [
          { port: 80, name: 'a', nodePort: 30_001 },
          { port: 81, name: 'b', nodePort: 30_001 },
        ],
      })['message'],
    ).toBe('Service "tried" is invalid: spec.ports[1].nodePort: Invalid value: 30001: provided port is already allocated');
  });

  it("keep a port's node port, matched by name", () => {
    const url = inDefault('services/web');
    const made = ask('POST', inDefault('services'), {
      ...service({ type: 'NodePort', ports: [{ name: 'http', port: 80 }] }),
      metadata: { name: 'web' },
    });
    const { nodePort } = (made['spec'] as { readonly ports: readonly { readonly nodePort: number }[] }).ports[0] ?? {};
    expect(
      ask('PUT', url, { ...service({ type: 'NodePort', ports: [{ name: 'http', port: 8080 }] }), metadata: { name: 'web' } }),
    ).toMatchObject({ spec: { ports: [{ port: 8080, nodePort }] } });
  });
});

describe('patches', () => {
  const url = inDefault('configmaps/patched');
  ask('POST', inDefault('configmaps'), { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'patched' }, data: { a: '1' } });
  const warningOf = (patch: string, type: keyof typeof PATCHES, query = ''): unknown =>
    send('PATCH', `${url}?dryRun=All${query}`, patch, { type: PATCHES[type] }).headers['warning'];

  it('are checked for duplicate and unknown fields', () => {
    expect(warningOf('{"data":{"b":"1","b":"2"}}', 'strategic')).toEqual(['299 - "duplicate field \\"data.b\\""']);
    expect(warningOf('[{"op":"add","path":"/data/b","value":"2","why":"because"}]', 'json')).toEqual([
      '299 - "json patch unknown field \\"[0].why\\""',
    ]);
    expect(warningOf('{"data":{"b":"1","b":"2"}}', 'merge', '&fieldValidation=Ignore')).toBeUndefined();
    expect(warningOf('{"zeta":1,"alpha":2}', 'merge')).toEqual(['299 - "unknown field \\"alpha\\""', '299 - "unknown field \\"zeta\\""']);
    expect(ask('PATCH', `${url}?fieldValidation=Strict`, '{"data":{"b":"1","b":"2"}}', { type: PATCHES.strategic })['message']).toBe(
      ' "" is invalid: patch: Invalid value: "map[data:map[b:2]]": strict decoding error: duplicate field "data.b"',
    );
  });

  it('may be null, except for merge patches', () => {
    expect(send('PATCH', url, 'null', { type: PATCHES.strategic }).status).toBe(200);
    expect(send('PATCH', url, 'null', { type: PATCHES.json }).status).toBe(200);
    expect(send('PATCH', url, 'null', { type: PATCHES.merge }).status).toBe(400);
  });

  it('omit warnings that are not valid in a header', () => {
    const twice = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: patched\ndata:\n  c: one\n  c: two\n';
    expect(send('PATCH', `${url}?fieldManager=tester&dryRun=All`, twice, { type: PATCHES.apply })).toMatchObject({ status: 200 });
    expect(send('PATCH', `${url}?fieldManager=tester&dryRun=All`, twice, { type: PATCHES.apply }).headers['warning']).toBeUndefined();
  });

  it('clear all field managers with an empty list', () => {
    ask('PATCH', url, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'patched' }, data: { mine: 'x' } }, { type: PATCHES.apply });
    const left = ask('PATCH', url, { metadata: { managedFields: [] } }, { type: PATCHES.merge })['metadata'];
    expect(left).not.toHaveProperty('managedFields');
  });
});

describe('version-specific annotations', () => {
  const autoscalers = inDefault('horizontalpodautoscalers', '/apis/autoscaling/v1');
  const autoscaler = {
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'h', annotations: { 'autoscaling.alpha.kubernetes.io/behavior': '{}', note: 'kept' } },
    spec: { maxReplicas: 3, scaleTargetRef: { kind: 'Deployment', name: 'd', apiVersion: 'apps/v1' } },
  };

  it('are not stored as annotations', () => {
    expect(ask('POST', `${autoscalers}?dryRun=All`, { ...autoscaler, apiVersion: 'autoscaling/v1' })).toMatchObject({
      metadata: { annotations: { note: 'kept' } },
    });
    const second = ask('POST', inDefault('horizontalpodautoscalers', '/apis/autoscaling/v2'), {
      ...autoscaler,
      apiVersion: 'autoscaling/v2',
      spec: { ...autoscaler.spec, behavior: { scaleDown: {} } },
    });
    expect((second['metadata'] as { readonly annotations: object }).annotations).toEqual({ note: 'kept' });
    expect((ask('GET', `${autoscalers}/h`)['metadata'] as { readonly annotations: object }).annotations).toHaveProperty([
      'autoscaling.alpha.kubernetes.io/behavior',
    ]);
  });

  it('do not appear in tables', () => {
    const { rows } = ask('GET', `${autoscalers}/h`, undefined, { accept: TABLE }) as {
      readonly rows?: readonly { readonly object: { readonly metadata: { readonly annotations: object } } }[];
    };
    expect(rows?.[0]?.object.metadata.annotations).toEqual({ note: 'kept' });
  });
});

describe('a terminating object', () => {
  it('is not rewritten by a second delete', () => {
    ask('POST', inDefault('configmaps'), {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'held', finalizers: ['example.com/hold'] },
    });
    const first = ask('DELETE', inDefault('configmaps/held'));
    expect(first).toMatchObject({ metadata: { deletionTimestamp: expect.any(String) as unknown } });
    expect(ask('DELETE', inDefault('configmaps/held'))['metadata']).toEqual(first['metadata']);
    expect(ask('GET', inDefault('configmaps/held'))['metadata']).toEqual(first['metadata']);
  });
});

describe('duplicate owner references', () => {
  it('are removed with a warning', () => {
    const owner = { apiVersion: 'v1', kind: 'Pod', name: 'o', uid: 'u1' };
    const { headers, body } = send('POST', inDefault('configmaps'), {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'owned', ownerReferences: [owner, owner] },
    });
    expect(JSON.parse(body)).toMatchObject({ metadata: { ownerReferences: [owner] } });
    expect(headers['warning']).toEqual([
      '299 - ".metadata.ownerReferences contains duplicate entries; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: u1"',
    ]);
    const patched = send(
      'PATCH',
      inDefault('configmaps/owned'),
      { metadata: { ownerReferences: [owner, { ...owner, uid: 'u2' }, owner] } },
      { type: PATCHES.merge },
    );
    expect(JSON.parse(patched.body)).toMatchObject({ metadata: { ownerReferences: [{ uid: 'u1' }, { uid: 'u2' }] } });
    expect(patched.headers['warning']).toEqual([expect.stringContaining('after mutating admission happens') as unknown]);
  });
});

describe('built-in checks', () => {
  it('forbid deleting system PriorityClasses', () => {
    expect(ask('DELETE', '/apis/scheduling.k8s.io/v1/priorityclasses/system-node-critical')['message']).toBe(
      'priorityclasses.scheduling.k8s.io "system-node-critical" is forbidden: this is a system priority class and cannot be deleted',
    );
  });

  it('enforce preconditions given in the query', () => {
    ask('POST', inDefault('configmaps'), { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'fixed' } });
    expect(ask('DELETE', `${inDefault('configmaps/fixed')}?resourceVersion=7`)).toMatchObject({ code: 409 });
    expect(ask('DELETE', `${inDefault('configmaps/fixed')}?uid=other`)).toMatchObject({ code: 409 });
  });

  it('forbid creating anything in a terminating namespace, including bindings and evictions', () => {
    ask('POST', '/api/v1/namespaces', {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: 'ending', finalizers: ['example.com/hold'] },
    });
    ask('DELETE', '/api/v1/namespaces/ending');
    for (const subresource of ['binding', 'eviction']) {
      expect(ask('POST', `/api/v1/namespaces/ending/pods/a/${subresource}`, {})['message']).toBe(
        'pods "a" is forbidden: unable to create new content in namespace ending because it is being terminated',
      );
    }
    expect(ask('POST', '/api/v1/namespaces/ending/serviceaccounts/a/token', {})['message']).toBe(
      'serviceaccounts "a" is forbidden: unable to create new content in namespace ending because it is being terminated',
    );
  });
});

describe('incomplete objects', () => {
  it('a PUT to a subresource validates its body before looking up the object', () => {
    for (const path of [inDefault('pods/none/resize'), inDefault('deployments/none/scale', '/apis/apps/v1'), '/api/v1/nodes/none/status']) {
      expect(ask('PUT', path, {})['message']).toBe('the name of the object (none based on URL) was undeterminable: name must be provided');
    }
  });

  it('a NodePort Service without ports can become an ExternalName Service', () => {
    ask('POST', inDefault('services'), { ...service({ type: 'NodePort' }), metadata: { name: 'bare' } });
    const stored = ask(
      'PATCH',
      inDefault('services/bare'),
      { spec: { type: 'ExternalName', externalName: 'db.example.org', clusterIP: null, clusterIPs: null, ports: null } },
      { type: PATCHES.merge },
    );
    expect(stored).toMatchObject({ spec: { type: 'ExternalName' } });
    expect(stored['spec']).not.toHaveProperty('ports');
  });

  it('a PUT to the status of a missing Service creates it', () => {
    expect(send('PUT', inDefault('services/from-status/status'), { ...service({}), metadata: { name: 'from-status' } }).status).toBe(201);
    expect(ask('GET', inDefault('services/from-status'))['spec']).not.toHaveProperty('clusterIP');
  });

  it('a LimitRange without a name gets a generated one', () => {
    expect(ask('POST', inDefault('limitranges'), {})).toMatchObject({
      kind: 'LimitRange',
      metadata: { name: expect.stringMatching(/^[0-9a-f-]{36}$/) as unknown },
    });
  });

  it('podIP takes precedence if it differs from podIPs', () => {
    ask('POST', inDefault('serviceaccounts'), { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } });
    ask('POST', inDefault('pods'), {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'p' },
      spec: { containers: [{ name: 'c', image: 'i' }] },
    });
    const status = (patch: object): unknown =>
      ask('PATCH', inDefault('pods/p/status'), { status: patch }, { type: PATCHES.merge })['status'];
    expect(status({ podIPs: [{ ip: '10.0.0.1' }] })).toMatchObject({ podIP: '10.0.0.1' });
    expect(status({ podIP: '10.0.0.2' })).toMatchObject({ podIPs: [{ ip: '10.0.0.2' }] });
  });
});

describe('values of the wrong type', () => {
  const container = (more: object): object => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'typed' },
    spec: { containers: [{ name: 'c', image: 'i', ...more }] },
  });
  const why = (resource: string, body: object, api?: string): string =>
    String(ask('POST', `${inDefault(resource, api)}?dryRun=All`, body)['message']).replace(/^.*cannot be handled as a \w+: /, '');

  it("are reported with Go's embedded struct names", () => {
    expect(why('pods', container({ livenessProbe: { httpGet: 'x' } }))).toBe(
      'json: cannot unmarshal string into Go struct field Probe.spec.containers.livenessProbe.ProbeHandler.httpGet of type v1.HTTPGetAction',
    );
    expect(why('pods', container({ envFrom: [{ secretRef: { name: 5 } }] }))).toBe(
      'json: cannot unmarshal number into Go struct field SecretEnvSource.spec.containers.envFrom.secretRef.LocalObjectReference.name of type string',
    );
    const ingress = { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata: { name: 'typed' }, spec: { rules: [{ http: [] }] } };
    expect(why('ingresses', ingress, '/apis/networking.k8s.io/v1')).toBe(
      'json: cannot unmarshal array into Go struct field IngressRule.spec.rules.IngressRuleValue.http of type v1.HTTPIngressRuleValue',
    );
  });

  it('are reported with the names of list item types', () => {
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'typed' }, spec: { accessModes: [5] } };
    expect(why('persistentvolumeclaims', claim)).toBe(
      'json: cannot unmarshal number into Go struct field PersistentVolumeClaimSpec.spec.accessModes of type v1.PersistentVolumeAccessMode',
    );
  });

  it('do not include a null quantity, which becomes zero', () => {
    expect(ask('POST', `${inDefault('pods')}?dryRun=All`, container({ resources: { limits: { cpu: null } } }))).toMatchObject({
      spec: { containers: [{ resources: { limits: { cpu: '0' } } }] },
    });
  });
});
