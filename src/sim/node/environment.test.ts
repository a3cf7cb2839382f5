import { describe, expect, it } from 'vitest';
import type { Container, Volume } from '../api/generated/types.ts';
import type { ApiObject } from '../api/meta.ts';
import { NodeWorld } from './testing.ts';

const SETTINGS = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'settings', namespace: 'default' },
  data: { COLOR: 'blue', 'app.ini': 'a = 1\n' },
} as ApiObject;
const KEYS = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'keys', namespace: 'default' },
  data: { password: btoa('s3cret') },
} as ApiObject;
const SERVICES = [
  ['default', 'web', '10.96.0.9'],
  ['elsewhere', 'other', '10.96.0.8'],
  ['default', 'none', 'None'],
] as const;
const VOLUMES: readonly Volume[] = [
  { name: 'config', configMap: { name: 'settings', items: [{ key: 'app.ini', path: 'etc/app.ini' }] } },
  {
    name: 'all',
    projected: {
      sources: [{ secret: { name: 'keys' } }, { downwardAPI: { items: [{ path: 'labels', fieldRef: { fieldPath: 'metadata.name' } }] } }],
    },
  },
];

/** Runs the script in a single-container pod and returns the pod's final phase. */
function phaseOf(script: string, more: Partial<Container> = {}): string | undefined {
  const world = new NodeWorld();
  world.put('configmaps', SETTINGS);
  world.put('secrets', KEYS);
  for (const [namespace, name, clusterIP] of SERVICES)
    world.put('services', {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace },
      spec: { clusterIP, ports: [{ port: 80, protocol: 'TCP' }] },
    } as ApiObject);
  world.addPod('p', {
    restartPolicy: 'Never',
    volumes: VOLUMES,
    containers: [{ name: 'c', image: 'busybox:1.36', command: ['sh', '-c', script], ...more }],
  });
  world.run(20);
  return world.pod('p')?.status?.phase;
}

describe('a container sees', () => {
  it('environment variables from every kind of source', () => {
    const env = [
      { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'keys', key: 'password' } } },
      { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      { name: 'CPU', valueFrom: { resourceFieldRef: { resource: 'limits.cpu', divisor: '1m' } } },
      { name: 'URL', value: 'http://$(POD):$(PORT)/$$(POD)' },
    ];
    const script = 'test "$COLOR $PASSWORD $POD $CPU" = "blue s3cret p 250" && test "$URL" = \'http://p:$(PORT)/$$(POD)\'';
    expect(phaseOf(script, { env, envFrom: [{ configMapRef: { name: 'settings' } }], resources: { limits: { cpu: '250m' } } })).toBe(
      'Succeeded',
    );
    expect(phaseOf('test "$COLOR" = blue')).toBe('Failed');
  });

  it('variables expanded in its arguments', () => {
    expect(phaseOf('', { command: ['test'], args: ['$(COLOR)', '=', 'blue'], env: [{ name: 'COLOR', value: 'blue' }] })).toBe('Succeeded');
  });

  it('Service variables, except those of other namespaces', () => {
    const script =
      'test "$WEB_SERVICE_HOST:$WEB_SERVICE_PORT $WEB_PORT" = "10.96.0.9:80 tcp://10.96.0.9:80" && test "$OTHER_SERVICE_HOST$NONE_SERVICE_HOST" = ""';
    expect(phaseOf(script)).toBe('Succeeded');
  });

  it('the files of its volumes', () => {
    const volumeMounts = [
      { name: 'config', mountPath: '/srv' },
      { name: 'all', mountPath: '/run/labels', subPath: 'labels' },
      { name: 'all', mountPath: '/keys' },
    ];
    expect(phaseOf('test "$(cat /srv/etc/app.ini) $(cat /run/labels) $(cat /keys/password)" = "a = 1 p s3cret"', { volumeMounts })).toBe(
      'Succeeded',
    );
    expect(phaseOf('cat /srv/COLOR', { volumeMounts })).toBe('Failed');
  });
});

it('a container with runAsNonRoot never runs as root, whatever its image specifies', () => {
  const world = new NodeWorld();
  const start = (name: string, image: string, securityContext: Container['securityContext']) =>
    world.addPod(name, { securityContext: { runAsNonRoot: true }, containers: [{ name: 'c', image, securityContext }] });
  start('root', 'nginx:1.29', undefined);
  start('user', 'nginx:1.29', { runAsUser: 101 });
  start('other', 'nginxinc/nginx-unprivileged:1.29', undefined);
  world.run(20);
  const waiting = (name: string) => world.pod(name)?.status?.containerStatuses?.[0]?.state?.waiting;
  expect(waiting('root')).toMatchObject({
    reason: 'CreateContainerConfigError',
    message: expect.stringMatching(
      /^container has runAsNonRoot and image will run as root \(pod: "root_default\(.*\)", container: c\)$/,
    ) as string,
  });
  expect([waiting('user'), waiting('other')]).toEqual([undefined, undefined]);
});

it('the container status reports the effective user, wherever it was specified', () => {
  const world = new NodeWorld();
  world.addPod('p', {
    securityContext: { runAsUser: 1000, fsGroup: 2000 },
    containers: [
      { name: 'c', image: 'redis:7' },
      { name: 'd', image: 'memcached:1.6', securityContext: { runAsUser: 7, runAsGroup: 8 } },
    ],
  });
  world.run(20);
  expect(world.pod('p')?.status?.containerStatuses?.map(({ user }) => user?.linux)).toEqual([
    { uid: 1000, gid: 0, supplementalGroups: [0, 2000] },
    { uid: 7, gid: 8, supplementalGroups: [8, 2000] },
  ]);
});
