// The errors and warnings that the API server gives for pods, in the order in which it reports them.
import { describe, expect, it } from 'vitest';
import { decodeValue } from '../decode.ts';
import type { Json, Pod } from '../generated/types.ts';
import type { ApiObject, FieldError } from '../meta.ts';
import { schemaOf } from '../schema.ts';
import { appArmorWarnings, withAppArmorFields } from './pod-app-armor.ts';
import { podKind } from './pod.ts';

const ctx = { now: '2026-01-01T00:00:00Z', dryRun: false };
const web = { name: 'web', image: 'nginx' };

function received(spec: object, status: object = {}): ApiObject {
  const metadata = { name: 'p', namespace: 'default', resourceVersion: '1' };
  const sent = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [web], ...spec }, status };
  const decoded = decodeValue(sent as Json, schemaOf(podKind.schema), false);
  if (!decoded.ok) throw new Error(decoded.message);
  return podKind.applyDefaults(decoded.value as unknown as ApiObject);
}

const lines = (errors: readonly FieldError[] = []): readonly string[] => errors.map(({ path, message }) => `${path}: ${message}`);
const created = (spec: object): ApiObject => podKind.prepareForCreate(received(spec), ctx);
const withContainer = (fields: object): object => ({ containers: [{ ...web, ...fields }] });

describe('a new pod', () => {
  it.each<readonly [string, object, readonly string[]]>([
    ['one container', {}, []],
    ['no containers', { containers: [] }, ['spec.containers: Required value']],
    [
      'a mount of an invalid volume',
      {
        volumes: [{ name: 'v', emptyDir: {}, hostPath: { path: '/' } }],
        ...withContainer({ volumeMounts: [{ name: 'v', mountPath: '/v', subPath: '..' }] }),
      },
      [
        'spec.volumes[0].hostPath: Forbidden: may not specify more than 1 volume type',
        'spec.containers[0].volumeMounts[0].name: Not found: "v"',
        `spec.containers[0].volumeMounts.subPath: Invalid value: "..": must not contain '..'`,
      ],
    ],
    [
      'faults in several fields of a container',
      withContainer({
        livenessProbe: { successThreshold: 2 },
        resources: { requests: { cpu: '2' }, limits: { cpu: '1' } },
        env: [{ name: 'A', valueFrom: { fieldRef: { fieldPath: 'spec.x' } } }],
        ports: [{ containerPort: 70_000 }],
      }),
      [
        'spec.containers[0].ports[0].containerPort: Invalid value: 70000: must be between 1 and 65535, inclusive',
        'spec.containers[0].env[0].valueFrom.fieldRef.fieldPath: Invalid value: "spec.x": error converting fieldPath: field label not supported: spec.x',
        'spec.containers[0].resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1',
        'spec.containers[0].livenessProbe: Required value: must specify a handler type',
        'spec.containers[0].livenessProbe.successThreshold: Invalid value: 2: must be 1',
      ],
    ],
    [
      'an init container that copies a main one',
      { initContainers: [{ ...web, readinessProbe: { exec: { command: ['true'] } } }] },
      [
        'spec.initContainers[0].name: Duplicate value: "web"',
        'spec.initContainers[0].readinessProbe: Forbidden: may not be set for init containers without restartPolicy=Always',
      ],
    ],
    [
      'faults in several fields of the spec',
      {
        os: { name: 'windows' },
        hostAliases: [{ ip: '010.0.0.1' }],
        hostname: 'a.b',
        securityContext: { runAsUser: -1 },
        restartPolicy: 'Once',
      },
      [
        'spec.restartPolicy: Unsupported value: "Once": supported values: "Always", "OnFailure", "Never"',
        'spec.securityContext.runAsUser: Invalid value: -1: must be between 0 and 2147483647, inclusive',
        'spec.hostname: Invalid value: "a.b": must not contain dots',
        'spec.hostAliases[0].ip: Invalid value: "010.0.0.1": must not have leading 0s',
        'spec.securityContext.runAsUser: Forbidden: cannot be set for a windows pod',
      ],
    ],
  ])('with %s', (_, spec, expected) => {
    expect(lines(podKind.validate(created(spec)))).toEqual(expected);
  });

  it('is warned of what is valid but probably unintended', () => {
    const items = ['a', 'a/b'].map((path) => ({ key: 'k', path }));
    const pod = created({
      ...withContainer({ ports: [{ containerPort: 80 }, { containerPort: 80 }], resources: { requests: { memory: '100m' } } }),
      volumes: [
        { name: 'empty', projected: {} },
        { name: 'v', configMap: { name: 'c', items } },
      ],
    });
    expect(podKind.warnings?.(pod, undefined)).toEqual([
      'volume "v" (ConfigMap "c"): overlapping paths: "a/b" with "a"',
      'spec.containers[0].resources.requests[memory]: fractional byte value "100m" is invalid, must be an integer',
      'spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]',
    ]);
  });
});

describe('a stored pod', () => {
  const updated = (old: object, next: object): readonly string[] => lines(podKind.validateUpdate(received(next), received(old)));

  it('may change its image, and its node selector only by addition while it is gated', () => {
    const gated = { schedulingGates: [{ name: 'wait' }], nodeSelector: { a: '1' } };
    expect(updated({}, withContainer({ image: 'httpd' }))).toEqual([]);
    expect(updated(gated, { nodeSelector: { a: '1', b: '2' } })).toEqual([]);
    expect(updated(gated, {})).toEqual([
      'spec.nodeSelector: Invalid value: null: only additions to spec.nodeSelector are allowed (no mutations or deletions)',
    ]);
    expect(updated({}, { nodeSelector: { a: '1' } })).toEqual([
      expect.stringMatching(/^spec: Forbidden: pod updates .*\n[^]*\+.*"a": "1"/),
    ]);
  });

  it('may be resized within its QoS class', () => {
    const resize = podKind.writeSubresources?.resize;
    const old = received(withContainer({ resources: { requests: { cpu: '1' } } }), { qosClass: 'Burstable' });
    const resized = (resources: object): readonly string[] =>
      lines(resize?.validateUpdate(resize.prepareForUpdate(received(withContainer({ resources, image: 'ignored' })), old, ctx), old));
    expect(resized({ requests: { cpu: '2' } })).toEqual([]);
    expect(resized({})).toEqual([
      'spec: Invalid value: "Burstable": Pod QOS Class may not change as a result of resizing',
      'spec.containers[0].resources.requests: Forbidden: resource requests cannot be removed',
    ]);
  });

  it('reports a terminated container as running only if it may restart', () => {
    const restarted = (restartPolicy: string): readonly string[] => {
      const pod = (state: object): ApiObject => received({ restartPolicy }, { containerStatuses: [{ name: 'web', state }] });
      return lines(podKind.status?.validateUpdate(pod({ running: {} }), pod({ terminated: { exitCode: 1 } })));
    };
    expect(restarted('OnFailure')).toEqual([]);
    expect(restarted('Never')).toEqual(['status.containerStatuses[0].state: Forbidden: may not be transitioned to non-terminated state']);
  });
});

describe('an AppArmor annotation', () => {
  const key = 'container.apparmor.security.beta.kubernetes.io/web';
  const unconfined = { securityContext: { appArmorProfile: { type: 'Unconfined' } } };

  it.each<readonly [string, string, object, object | undefined, number]>([
    ['sets the field', 'localhost/p', {}, { type: 'Localhost', localhostProfile: 'p' }, 1],
    ['only warns if it names no profile', 'localhost/', {}, undefined, 1],
    ["yields to the container's field", 'runtime/default', withContainer(unconfined), { type: 'Unconfined' }, 0],
    ["is ignored if it repeats the pod's field", 'unconfined', unconfined, undefined, 0],
    ['is ignored on Windows', 'unconfined', { os: { name: 'windows' } }, undefined, 0],
  ])('%s', (_, text, spec, profile, warnings) => {
    const pod = { ...received(spec), metadata: { name: 'p', annotations: { [key]: text } } } as Pod;
    expect(withAppArmorFields(pod).spec?.containers[0]?.securityContext?.appArmorProfile).toEqual(profile);
    expect(appArmorWarnings(pod)).toHaveLength(warnings);
  });
});
