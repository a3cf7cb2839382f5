// The API server's responses to updates, subresources, roles and CRD rules, sent over HTTP.
import { describe, expect, it } from 'vitest';
import { PATCHES, ask, inDefault, send } from './testing/http.ts';

// A pod needs its service account to exist.
ask('POST', inDefault('serviceaccounts'), { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } });

describe('updates', () => {
  it('of RuntimeClasses require a resourceVersion', () => {
    const made = ask('POST', '/apis/node.k8s.io/v1/runtimeclasses', {
      apiVersion: 'node.k8s.io/v1',
      kind: 'RuntimeClass',
      metadata: { name: 'rc' },
      handler: 'h',
    });
    const { resourceVersion: _, ...metadata } = made['metadata'] as Record<string, unknown>;
    expect(ask('PUT', '/apis/node.k8s.io/v1/runtimeclasses/rc', { ...made, metadata })['message']).toBe(
      'runtimeclasses.node.k8s.io "rc" is invalid: metadata.resourceVersion: Invalid value: 0: must be specified for an update',
    );
  });

  it('may set node affinity terms to null', () => {
    const terms = [{ matchExpressions: [{ key: 'a', operator: 'In', values: ['b'] }] }];
    const volume = (nodeSelectorTerms: unknown): object => ({
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'pv' },
      spec: {
        capacity: { storage: '1Gi' },
        accessModes: ['ReadWriteOnce'],
        local: { path: '/x' },
        nodeAffinity: { required: { nodeSelectorTerms } },
      },
    });
    expect(send('POST', '/api/v1/persistentvolumes', volume(terms)).status).toBe(201);
    expect(ask('PUT', '/api/v1/persistentvolumes/pv', volume(null))).toMatchObject({ code: 422 });
  });

  it("of a policy's status are validated", () => {
    const policies = '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies';
    const rule = { apiGroups: ['example.com'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['widgets'] };
    ask('POST', policies, {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingAdmissionPolicy',
      metadata: { name: 'checked' },
      spec: { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: 'true' }] },
    });
    const patch = {
      status: {
        typeChecking: { expressionWarnings: [{ fieldRef: '', warning: 'w' }] },
        conditions: [{ type: 'Ready', status: 'Perhaps', reason: 'R', message: '', lastTransitionTime: '2026-01-01T00:00:00Z' }],
      },
    };
    expect(ask('PATCH', `${policies}/checked/status`, patch, { type: PATCHES.merge })['message']).toBe(
      'ValidatingAdmissionPolicy.admissionregistration.k8s.io "checked" is invalid: [status.typeChecking.expressionWarnings[0].fieldRef: Required value, status.conditions[0].status: Unsupported value: "Perhaps": supported values: "False", "True", "Unknown"]',
    );
  });
});

describe('subresources', () => {
  it('must match the namespace and name in the path', () => {
    const deployments = inDefault('deployments', '/apis/apps/v1');
    const template = { metadata: { labels: { app: 'w' } }, spec: { containers: [{ name: 'c', image: 'i' }] } };
    ask('POST', deployments, {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'scaled' },
      spec: { selector: { matchLabels: { app: 'w' } }, template },
    });
    const scale = (metadata: object): Record<string, unknown> =>
      ask('PUT', `${deployments}/scaled/scale`, {
        apiVersion: 'autoscaling/v1',
        kind: 'Scale',
        metadata: { name: 'scaled', ...metadata },
        spec: { replicas: 2 },
      });
    expect(scale({ uid: 'other' })['message']).toMatch(
      /^Operation cannot be fulfilled on deployments.apps "scaled": StorageError: .*Precondition failed: UID in precondition: other/,
    );
    const elsewhere = 'the namespace of the provided object does not match the namespace sent on the request';
    expect(scale({ namespace: 'other' })).toMatchObject({ code: 400, message: elsewhere });
    ask('POST', inDefault('pods'), { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'asked' }, spec: template.spec });
    const bind = (metadata: object): Record<string, unknown> =>
      ask('POST', inDefault('pods/asked/binding'), {
        apiVersion: 'v1',
        kind: 'Binding',
        metadata: { name: 'asked', ...metadata },
        target: { name: 'n' },
      });
    expect(bind({ namespace: 'other' })).toMatchObject({ code: 400, message: elsewhere });
    expect(bind({ resourceVersion: '1' })['message']).toMatch(
      /^Operation cannot be fulfilled on pods "asked": .*ResourceVersion in precondition: 1/,
    );
    expect(
      ask('POST', inDefault('pods/asked/eviction'), {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name: 'asked', namespace: 'other' },
      }),
    ).toMatchObject({ code: 400, message: elsewhere });
  });
});

describe('bootstrap roles', () => {
  it('are empty if aggregated, until the controller fills them', () => {
    expect(ask('GET', '/apis/rbac.authorization.k8s.io/v1/clusterroles/view')).toMatchObject({ rules: null, aggregationRule: {} });
  });
});

describe('CRD validation rules', () => {
  const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  const definition = (spec: object, name = 'rules.example.com'): object => ({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `gadgets.${name}` },
    spec: {
      group: name,
      scope: 'Namespaced',
      names: { plural: 'gadgets', kind: 'Gadget' },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object', properties: { spec } } } }],
    },
  });
  const compiled = (rule: string): string => {
    const spec = {
      type: 'object',
      properties: { a: { type: 'string', maxLength: 5 }, o: { type: 'object', properties: { n: { type: 'integer' } } } },
      'x-kubernetes-validations': [{ rule }],
    };
    const answer = ask('POST', `${definitions}?dryRun=All`, definition(spec, 'tried.example.com'));
    return /compilation failed: ERROR: <input>:(\d+:\d+: [^\n]*)/.exec(String(answer['message']))?.[1] ?? String(answer['kind']);
  };

  it.each([
    ['self == oldSelf', 'CustomResourceDefinition'],
    ['quantity(self.a) == quantity("1")', 'CustomResourceDefinition'],
    ['self.a.matches("[")', '1:16: invalid matches argument'],
    ['duration("5x") < duration("1h")', '1:10: invalid duration argument'],
    ['self.a[0] == "x"', "1:7: found no matching overload for '_[_]' applied to '(string, int)'"],
    ['1 in ["a"]', "1:3: found no matching overload for '@in' applied to '(int, list(string))'"],
    ['has(self)', '1:5: invalid argument to has() macro'],
    ['self.a == "x" and true', "1:15: Syntax error: mismatched input 'and' expecting <EOF>"],
  ])('%s: %s', (rule, wanted) => {
    expect(compiled(rule)).toBe(wanted);
  });

  it('only warn about invalid values that an update leaves unchanged', () => {
    const gadgets = inDefault('gadgets', '/apis/rules.example.com/v1');
    const size = { type: 'integer' };
    ask('POST', definitions, definition({ type: 'object', properties: { size, note: { type: 'string' } } }));
    ask('POST', gadgets, { apiVersion: 'rules.example.com/v1', kind: 'Gadget', metadata: { name: 'g' }, spec: { size: 50 } });
    const replace = {
      op: 'add',
      path: '/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/size',
      value: { ...size, 'x-kubernetes-validations': [{ rule: 'self < 5' }] },
    };
    ask('PATCH', `${definitions}/gadgets.rules.example.com`, [replace], { type: PATCHES.json });
    const changed = send('PATCH', `${gadgets}/g`, { spec: { note: 'x' } }, { type: PATCHES.merge });
    expect(changed).toMatchObject({ status: 200, headers: { warning: ['299 - "spec.size: Invalid value: 50: failed rule: self < 5"'] } });
    expect(ask('PATCH', `${gadgets}/g`, { spec: { size: 49 } }, { type: PATCHES.merge })).toMatchObject({ code: 422 });
  });
});
