import { describe, expect, it } from 'vitest';
import type { Pod, Volume } from '../api/generated/types.ts';
import type { ApiObject } from '../api/meta.ts';
import { CSI_DRIVER } from '../wire/csi-node.ts';
import type { KubeletState } from './kubelet/state.ts';
import { kubeletId } from '../wire/actors.ts';
import { NodeWorld } from './testing.ts';

type Spec = NonNullable<Pod['spec']>;
const web = (more: Partial<Spec>): Spec => ({ containers: [{ name: 'web', image: 'nginx:1.28' }], ...more });
const mounting = (volume: Volume): Spec => ({
  containers: [{ name: 'web', image: 'nginx:1.28', volumeMounts: [{ name: volume.name, mountPath: '/files' }] }],
  volumes: [volume],
});
const configMap = (name: string, data: Readonly<Record<string, string>>): ApiObject =>
  ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: 'default' }, data }) as ApiObject;

const UNIQUE = `kubernetes.io/csi/${CSI_DRIVER}^vol-1`;

function claim(world: NodeWorld, phase: 'Pending' | 'Bound'): void {
  world.put('persistentvolumeclaims', {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data', namespace: 'default', uid: 'claim-1' },
    spec: phase === 'Bound' ? { volumeName: 'pv-1' } : {},
    status: { phase },
  } as ApiObject);
  world.put('persistentvolumes', {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'pv-1' },
    spec: { csi: { driver: CSI_DRIVER, volumeHandle: 'vol-1' }, claimRef: { uid: 'claim-1' } },
    status: { phase: 'Bound' },
  } as ApiObject);
}

/** Updates the node status as the attach-detach controller would. */
function attach(world: NodeWorld): void {
  const node = world.node() as unknown as ApiObject & { readonly status: object };
  world.put('nodes', { ...node, status: { ...node.status, volumesAttached: [{ name: UNIQUE, devicePath: '' }] } } as ApiObject);
}

const USES_CLAIM = web({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] });
const calls = (world: NodeWorld, from: number): readonly string[] =>
  world.transcript(from).filter((line) => line.startsWith('kubelet → csi-node:') || line.endsWith('cri-run-pod-sandbox'));

describe('configMap and secret volumes', () => {
  it('block the pod while their object is missing', () => {
    const world = new NodeWorld();
    world.addPod('p', mounting({ name: 'cfg', configMap: { name: 'settings' } }));
    world.run(10);
    expect(world.status('p')).toBe('ContainerCreating');
    expect(world.events('p')).toEqual([
      expect.stringMatching(/^FailedMount ×\d: MountVolume\.SetUp failed for volume "cfg" : configmap "settings" not found$/),
    ]);
    expect(world.transcript(0).some((line) => line.endsWith('cri-run-pod-sandbox'))).toBe(false);
    world.put('configmaps', configMap('settings', { a: '1' }));
    world.run(20);
    expect(world.ready('p')).toBe(true);
  });

  it('retry with a back-off that doubles from half a second', () => {
    const world = new NodeWorld();
    world.addPod('p', mounting({ name: 's', secret: { secretName: 'keys' } }));
    world.run(33);
    const gets = world.transcript(0).filter((line) => line === 'kubelet → kube-apiserver: get secrets').length;
    expect(gets).toBe(7);
    expect(world.events('p')[0]).toContain('MountVolume.SetUp failed for volume "s" : secret "keys" not found');
  });

  it('may be optional, and otherwise must contain the listed keys', () => {
    const world = new NodeWorld();
    world.put('configmaps', configMap('settings', { a: '1' }));
    world.addPod('optional', mounting({ name: 'cfg', configMap: { name: 'none', optional: true } }));
    world.addPod('key', mounting({ name: 'cfg', configMap: { name: 'settings', items: [{ key: 'b', path: 'b' }] } }));
    world.run(10);
    expect(world.ready('optional')).toBe(true);
    expect(world.events('key')[0]).toContain('configmap references non-existent config key: b');
  });

  it('fetch an object once for all pods that start together', () => {
    const world = new NodeWorld();
    world.put('configmaps', configMap('settings', { a: '1' }));
    for (const name of ['a', 'b', 'c']) world.addPod(name, mounting({ name: 'cfg', configMap: { name: 'settings' } }));
    world.run(10);
    expect(world.transcript(0).filter((line) => line === 'kubelet → kube-apiserver: get configmaps')).toHaveLength(1);
  });

  it('need no object for the service account token', () => {
    const world = new NodeWorld();
    const sources = [
      { serviceAccountToken: { path: 'token' } },
      { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
    ];
    world.addPod('p', mounting({ name: 'kube-api-access-x', projected: { sources } }));
    world.run(10);
    expect(world.ready('p')).toBe(true);
  });
});

describe('environment', () => {
  it('causes CreateContainerConfigError until its sources exist', () => {
    const world = new NodeWorld();
    const env = [{ name: 'LEVEL', valueFrom: { configMapKeyRef: { name: 'settings', key: 'level' } } }];
    world.addPod('p', { containers: [{ name: 'web', image: 'nginx:1.28', env }] });
    world.run(5);
    expect(world.pod('p')?.status?.containerStatuses?.[0]?.state).toEqual({
      waiting: { reason: 'CreateContainerConfigError', message: 'configmap "settings" not found' },
    });
    expect(world.events('p').map((event) => event.replace(/ ×\d+/, ''))).toContain('Failed: Error: configmap "settings" not found');
    world.put('configmaps', configMap('settings', { other: '1' }));
    world.run(15);
    expect(world.events('p').map((event) => event.replace(/ ×\d+/, ''))).toContain(
      "Failed: Error: couldn't find key level in ConfigMap default/settings",
    );
    world.put('configmaps', configMap('settings', { level: 'info' }));
    world.run(90);
    expect(world.ready('p')).toBe(true);
  });

  it('determines whether a database starts', () => {
    const world = new NodeWorld();
    world.addPod('bare', { containers: [{ name: 'db', image: 'postgres:16' }] });
    world.addPod('set', { containers: [{ name: 'db', image: 'postgres:16', env: [{ name: 'POSTGRES_PASSWORD', value: 'x' }] }] });
    world.run(20);
    expect(
      world.pod('bare')?.status?.containerStatuses?.[0]?.lastState?.terminated ??
        world.pod('bare')?.status?.containerStatuses?.[0]?.state?.terminated,
    ).toMatchObject({ exitCode: 1 });
    expect(world.ready('set')).toBe(true);
  });
});

describe('CSI volumes', () => {
  it('are attached by the controller, staged and published before the sandbox', () => {
    const world = new NodeWorld();
    claim(world, 'Bound');
    world.addPod('p', USES_CLAIM);
    const from = world.kernel.lastId;
    world.run(12);
    expect(world.node()?.status?.volumesInUse).toEqual([UNIQUE]);
    expect(calls(world, from)).toEqual([]);
    attach(world);
    world.run(5);
    expect(calls(world, from)).toEqual([
      'kubelet → csi-node: csi-node-stage-volume',
      'kubelet → csi-node: csi-node-publish-volume',
      'kubelet → container-runtime: cri-run-pod-sandbox',
    ]);
    expect(world.ready('p')).toBe(true);
  });

  it('are unmounted after the sandbox stops, and then removed from volumesInUse', () => {
    const world = new NodeWorld();
    claim(world, 'Bound');
    world.addPod('p', USES_CLAIM);
    world.run(12);
    attach(world);
    world.run(5);
    const from = world.kernel.lastId;
    world.deletePod('p');
    world.run(15);
    expect(world.pod('p')).toBeUndefined();
    expect(world.transcript(from).filter((line) => /^kubelet.*(?:csi-node:|stop-pod-sandbox$|delete pods)/.test(line))).toEqual([
      'kubelet → container-runtime: cri-stop-pod-sandbox',
      'kubelet → csi-node: csi-node-unpublish-volume',
      'kubelet → csi-node: csi-node-unstage-volume',
      'kubelet → kube-apiserver: delete pods',
    ]);
    expect(world.node()?.status?.volumesInUse).toEqual([]);
  });

  it('are staged once for two pods', () => {
    const world = new NodeWorld();
    claim(world, 'Bound');
    world.addPod('a', USES_CLAIM);
    world.addPod('b', USES_CLAIM);
    world.run(12);
    attach(world);
    world.run(5);
    const all = world.transcript(0);
    expect(all.filter((line) => line.endsWith(': csi-node-stage-volume'))).toHaveLength(1);
    expect(all.filter((line) => line.endsWith(': csi-node-publish-volume'))).toHaveLength(2);
    world.deletePod('a');
    world.run(5);
    expect(world.transcript(0).filter((line) => line.endsWith(': csi-node-unstage-volume'))).toHaveLength(0);
    expect(world.ready('b')).toBe(true);
  });

  it('wait for the claim to be bound', () => {
    const world = new NodeWorld();
    claim(world, 'Pending');
    world.addPod('p', USES_CLAIM);
    world.run(5);
    expect(world.events('p')).toEqual([
      'FailedMount: Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC default/data: PVC is not bound',
    ]);
    claim(world, 'Bound');
    world.run(30);
    attach(world);
    world.run(10);
    expect(world.ready('p')).toBe(true);
  });

  it('are released if the pod is deleted while waiting for the attachment', () => {
    const world = new NodeWorld();
    claim(world, 'Bound');
    world.addPod('p', USES_CLAIM);
    world.run(12);
    world.deletePod('p');
    world.run(15);
    expect(world.pod('p')).toBeUndefined();
    expect(world.node()?.status?.volumesInUse).toEqual([]);
  });
});

/** Builds a pod of busybox containers that run scripts, with each volume at /NAME. */
function pod(scripts: Readonly<Record<string, string>>, volumes: Readonly<Record<string, object>>, mount: object = {}): Spec {
  const volumeMounts = Object.keys(volumes).map((name) => ({ name, mountPath: `/${name}`, ...mount }));
  return {
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 1,
    volumes: Object.entries(volumes).map(([name, source]) => ({ name, ...source })),
    containers: Object.entries(scripts).map(([name, script]) => ({
      name,
      image: 'busybox:1.36',
      command: ['sh', '-c', script],
      volumeMounts,
    })),
  };
}
const SHARED = { s: { emptyDir: {} } };
const COUNTER = 'i=0; while true; do echo $i >> /s/log; i=$((i+1)); sleep 1; done';

describe('an emptyDir', () => {
  it('is shared by all containers of its pod, and lasts as long as the pod', () => {
    const world = new NodeWorld();
    const {
      containers: [install],
      ...more
    } = pod({ install: 'echo hello > /s/index.html' }, SHARED);
    const served = [{ name: 's', mountPath: '/usr/share/nginx/html' }];
    world.addPod('p', {
      ...more,
      initContainers: install && [install],
      containers: [{ name: 'web', image: 'nginx:1.28', volumeMounts: served }],
    });
    world.run(20);
    expect(
      world.exec(
        'p',
        'web',
        'curl -s localhost; echo more > /usr/share/nginx/html/more; curl -s localhost/more; curl -s localhost/none | head -n 2',
      ),
    ).toContain('hello\nmore\n<html>\r\n<head><title>404 Not Found');
    world.deletePod('p');
    world.run(20);
    world.addPod('p', pod({ look: 'ls /s; cat /s/index.html' }, SHARED));
    world.run(20);
    expect(world.log('p', 'look')).toBe("cat: can't open '/s/index.html': No such file or directory\n");
  });

  it('shows writes to a sidecar as they happen', () => {
    const world = new NodeWorld();
    world.addPod('p', pod({ count: COUNTER, tail: 'tail -n+1 -F /s/log', last: 'while sleep 10; do tail -n 1 /s/log; done' }, SHARED));
    world.run(1_000);
    const lines = world.log('p', 'tail').trim().split('\n').map(Number);
    expect(lines.length).toBeGreaterThan(980);
    expect(lines).toEqual(lines.map((_, i) => i));
    const last = world.log('p', 'last').trim().split('\n').map(Number);
    expect(last.slice(1).every((count, i) => count - (last[i] ?? 0) === 10 || count - (last[i] ?? 0) === 9)).toBe(true);
    expect(last.length).toBeGreaterThan(95);
  });

  it('wakes a process that waits for a file, even if an exec command writes it', () => {
    const world = new NodeWorld();
    world.addPod(
      'p',
      pod(
        {
          a: 'until [ -f /s/go ]; do sleep 1; done; echo gone > /s/went; exit 3',
          b: 'until [ -f /s/went ]; do sleep 1; done; cat /s/went',
        },
        SHARED,
      ),
    );
    world.run(3_000);
    expect(world.log('p', 'b')).toBe('');
    world.exec('p', 'a', 'touch /s/go');
    world.run(5);
    expect(world.log('p', 'b')).toBe('gone\n');
    expect(world.pod('p')?.status?.containerStatuses?.map(({ state }) => state?.terminated?.exitCode)).toEqual([3, 0]);
  });

  it('resumes from any checkpoint with the same result', () => {
    const play = (seconds: readonly number[]): string => {
      const world = new NodeWorld();
      world.addPod('p', pod({ count: COUNTER, read: 'while sleep 7; do wc -l < /s/log >> /s/lines; done' }, SHARED));
      for (const each of seconds) {
        world.run(each);
        world.kernel.restore(world.kernel.checkpoint());
      }
      return world.exec('p', 'count', 'tail -n 3 /s/lines');
    };
    expect(play([100, 250, 7, 243])).toBe(play([600]));
  });
});

describe('a hostPath volume', () => {
  it('keeps its data across a reboot, and mounts a subPath as a directory', () => {
    const world = new NodeWorld();
    const disk = { s: { hostPath: { path: '/mnt/data' } } };
    world.addPod('a', pod({ write: 'echo kept > /s/file' }, disk, { subPath: 'part' }));
    world.run(60);
    world.deletePod('a');
    world.switchNode('node-1', false);
    world.switchNode('node-1', true);
    world.run(20);
    world.addPod('b', pod({ read: 'cat /s/part/file; echo x > /s/part/file; rm /s/part/file' }, disk, { readOnly: true }));
    world.run(20);
    expect(world.log('b', 'read')).toBe(
      "kept\nsh: can't create /s/part/file: Read-only file system\nrm: can't remove '/s/part/file': Read-only file system\n",
    );
  });
});

it("shows the node's root directories, as in kubectl debug", () => {
  const world = new NodeWorld();
  world.addPod('p', pod({ look: 'ls /s | head -n 3; ls /s/nowhere' }, { s: { hostPath: { path: '/' } } }));
  world.run(20);
  expect(world.log('p', 'look')).toBe('bin\ndev\netc\nls: /s/nowhere: No such file or directory\n');
});

describe('a ConfigMap in a volume', () => {
  it('is updated within 90 seconds, except through a subPath mount', () => {
    const world = new NodeWorld();
    world.put('configmaps', configMap('settings', { color: 'blue' }));
    const loop = 'while sleep 1; do cat /s/color; echo; done';
    const {
      containers: [whole],
      ...more
    } = pod({ whole: loop }, { s: { configMap: { name: 'settings' } } });
    const part = {
      name: 'part',
      image: 'busybox:1.36',
      command: ['sh', '-c', loop],
      volumeMounts: [{ name: 's', mountPath: '/s/color', subPath: 'color' }],
    };
    world.addPod('p', { ...more, containers: whole ? [whole, part] : [] });
    world.run(120);
    world.put('configmaps', configMap('settings', { color: 'green' }));
    world.run(91);
    const colors = (container: string): readonly string[] => [...new Set(world.log('p', container).trim().split('\n'))];
    expect([colors('whole'), colors('part')]).toEqual([['blue', 'green'], ['blue']]);
    expect(world.exec('p', 'whole', 'cat /s/color; echo x > /s/color')).toBe("greensh: can't create /s/color: Read-only file system\n");
  });

  it('is watched while a pod mounts it', () => {
    const world = new NodeWorld();
    const watched = (): readonly string[] =>
      [...(world.kernel.stateOf(kubeletId('node-1')) as KubeletState).client.informers.keys()].filter((name) => name.includes('/'));
    world.put('configmaps', configMap('settings', { color: 'blue' }));
    world.addPod('p', pod({ c: 'sleep 1000' }, { s: { configMap: { name: 'settings' } } }));
    world.run(10);
    expect(watched()).toEqual(['configmaps/default/settings']);
    world.deletePod('p');
    world.run(20);
    expect(watched()).toEqual([]);
  });
});
