// Programs in containers, and the errors for programs that an image lacks.
import { describe, expect, it } from 'vitest';
import type { Container } from '../api/generated/types.ts';
import type { Body } from '../kernel/actor.ts';
import type { ContainerEvent } from '../wire/cri.ts';
import type { KubeletStream } from '../wire/streams.ts';
import { NodeWorld } from './testing.ts';

function worldWith(container: Partial<Container>, seconds = 10): NodeWorld {
  const world = new NodeWorld();
  world.addPod('box', { containers: [{ name: 'main', image: 'busybox:1.36', ...container }] });
  world.run(seconds);
  return world;
}

describe('a command that is not in the image', () => {
  it.each([
    ['busybox', 'foo', 'exec: "foo": executable file not found in $PATH'],
    ['busybox', 'bash', 'exec: "bash": executable file not found in $PATH'],
    ['busybox', 'python', 'exec: "python": executable file not found in $PATH'],
    ['busybox', 'nginx', 'exec: "nginx": executable file not found in $PATH'],
    ['busybox', '/bin/foo', 'exec: "/bin/foo": stat /bin/foo: no such file or directory'],
    ['nginx', '/app/server', 'exec: "/app/server": stat /app/server: no such file or directory'],
  ])('prevents %s with %s from starting', (image, program, problem) => {
    const world = worldWith({ image, command: [program] });
    const message = `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: ${problem}`;
    const status = world.pod('box')?.status?.containerStatuses?.[0];
    expect(status?.state?.waiting?.reason).toBe('CrashLoopBackOff');
    expect(status?.lastState?.terminated).toMatchObject({
      reason: 'StartError',
      exitCode: 128,
      message,
      startedAt: '1970-01-01T00:00:00Z',
    });
    expect(world.events('box')).toContainEqual(expect.stringMatching(/^Failed( ×\d)?: Error: failed to create containerd task/));
  });

  it('is not confused with an installed program that is not simulated', () => {
    expect(
      worldWith({ image: 'postgres:16', command: ['psql', '-c', 'select 1'] }).pod('box')?.status?.containerStatuses?.[0],
    ).toMatchObject({ ready: true, restartCount: 0 });
  });
});

describe('system information commands', () => {
  const world = worldWith({ command: ['sh', '-c', 'while true; do date; sleep 5; done'] });
  it.each([
    [
      'ps',
      'PID   USER     TIME  COMMAND\n    1 root      0:00 sh -c while true; do date; sleep 5; done\n    7 root      0:00 sleep 5\n    8 root      0:00 ps\n',
    ],
    ['pgrep sleep', '7\n'],
    ['uptime', ' 00:00:14 up 0 min,  0 users,  load average: 0.00, 0.00, 0.00\n'],
    ['nproc; id; whoami', '4\nuid=0(root) gid=0(root) groups=0(root)\nroot\n'],
    ['kill 99 || echo no', "sh: can't kill pid 99: No such process\nno\n"],
    ['which sh bash || echo no', '/bin/sh\nno\n'],
    [
      'dd if=/dev/zero of=/tmp/x bs=1M count=2 2> /dev/null; ls -l /tmp',
      'total 2048\n-rw-r--r--    1 root     root       2097152 Jan  1 00:00 x\n',
    ],
    ['mkdir -p /srv/a; chown -R 1000:2000 /srv; chmod g+w,o-rx /srv/a; stat -c "%A %u %g" /srv/a', 'drwxrwx--- 1000 2000\n'],
    ['echo x > /root/x; chmod 4711 /root/x; stat -c "%a %A %F" /root/x', '4711 -rws--x--x regular file\n'],
  ])('%s', (script, printed) => {
    expect(world.exec('box', 'main', script)).toBe(printed);
  });

  it.each([
    ['free -m', /^ +total +used +free +shared +buff\/cache +available\nMem: +8192 /],
    ['df -h', /^Filesystem +Size +Used Available Use% Mounted on\noverlay +100\.0G +\S+G +\S+G +5% \/\n/],
    ['top -bn1', /^Mem: \d+K used.*\n {4}1 {5}0 root {5}S .* sh -c while true/s],
  ])('%s as busybox prints it', (script, printed) => {
    expect(world.exec('box', 'main', script)).toMatch(printed);
  });
});

it('nginx prints its version and serves its files', () => {
  const world = new NodeWorld();
  world.addPod('web', { containers: [{ name: 'main', image: 'nginx:1.27' }] });
  world.run(10);
  const said = (script: string): string => world.exec('web', 'main', script);
  expect(said('nginx -v 2>&1; nginx -t 2>&1 | tail -n 1')).toBe(
    'nginx version: nginx/1.27\nnginx: configuration file /etc/nginx/nginx.conf test is successful\n',
  );
  expect(said('grep listen /etc/nginx/conf.d/default.conf; hostname -i')).toMatch(/^ {4}listen 80;\n10\.244\.\d+\.\d+\n$/);
  expect(said('cd /usr/share/nginx/html; sed -i s/nginx/you/ index.html; curl -s localhost | grep h1')).toBe('<h1>Welcome to you!</h1>\n');
  expect(said('rm /usr/share/nginx/html/index.html; curl -s localhost | grep h1')).toContain('403 Forbidden');
});

describe('a container', () => {
  it('sees its OS release, limits, hostname and working directory', () => {
    const world = new NodeWorld();
    world.addPod('box', {
      hostname: 'box',
      subdomain: 'sub',
      setHostnameAsFQDN: true,
      containers: [
        { name: 'main', image: 'alpine:3.22', command: ['sleep', '1d'], workingDir: '/work', resources: { limits: { memory: '64Mi' } } },
      ],
    });
    world.run(10);
    const script = 'grep ^ID /etc/os-release; cat /sys/fs/cgroup/memory.max; hostname; tail -n 1 /etc/hosts | cut -f 2,3; echo $PWD; ls';
    expect(world.exec('box', 'main', script)).toBe(
      'ID=alpine\n67108864\nbox.sub.default.svc.cluster.local\nbox.sub.default.svc.cluster.local\tbox\n/work\n',
    );
  });
});

describe('script files', () => {
  const run = (command: readonly string[]): string => {
    const world = worldWith({
      command: [
        'sh',
        '-c',
        `printf '#!/bin/sh\\necho hello $1\\nexit 3\\n' > /tmp/run.sh; chmod +x /tmp/run.sh; ${command.join(' ')}; echo $?; sleep 1h`,
      ],
    });
    return world.log('box', 'main');
  };
  it('run through a shell or directly', () => {
    expect(run(['sh', '/tmp/run.sh', 'you'])).toBe('hello you\n3\n');
    expect(run(['/tmp/run.sh', 'you'])).toBe('hello you\n3\n');
    expect(run(['sh', '/tmp/none.sh'])).toBe("sh: can't open '/tmp/none.sh': No such file or directory\n2\n");
  });
});

describe('kill 1', () => {
  it('stops a server, but not a program without a signal handler', () => {
    const server = worldWith({ image: 'nginx:1.27' });
    server.exec('box', 'main', 'kill 1');
    server.run(5);
    expect(server.restarts('box')).toBe(1);
    const sleeper = worldWith({ command: ['sleep', '1d'] });
    sleeper.exec('box', 'main', 'kill 1; kill -9 1');
    sleeper.run(4_000);
    expect(sleeper.restarts('box')).toBe(0);
  });
});

describe('a background command', () => {
  it('keeps running alongside the foreground command indefinitely', () => {
    const loop = (name: string, seconds: number): string =>
      `while true; do n=$((n+1)); echo ${name} $n; date >> /tmp/${name}; sleep ${seconds}; done`;
    const world = worldWith({ command: ['sh', '-c', `n=0; (${loop('back', 7)}) & ${loop('front', 10)}`] }, 3_000);
    const lines = world.log('box', 'main').trimEnd().split('\n');
    for (const [name, turns] of [
      ['back', 426],
      ['front', 299],
    ] as const) {
      const own = lines.filter((line) => line.startsWith(name));
      expect(own).toEqual(own.map((_, i) => `${name} ${i + 1}`));
      expect(own.length).toBeGreaterThan(turns - 3);
      expect(world.exec('box', 'main', `wc -l < /tmp/${name}`).trim()).toBe(String(own.length));
    }
  });
});

describe('the termination message', () => {
  const lastWords = (container: Partial<Container>): string | undefined =>
    worldWith(container).pod('box')?.status?.containerStatuses?.[0]?.lastState?.terminated?.message;
  it('comes from the message file or from the end of the log', () => {
    const exits = (script: string): readonly string[] => ['sh', '-c', `echo a; echo b; ${script}`];
    expect(lastWords({ command: exits('echo why > /dev/termination-log; exit 3') })).toBe('why\n');
    expect(lastWords({ command: exits('echo why > /tmp/why'), terminationMessagePath: '/tmp/why' })).toBe('why\n');
    expect(lastWords({ command: exits('exit 1'), terminationMessagePolicy: 'FallbackToLogsOnError' })).toBe('a\nb\n');
    expect(lastWords({ command: exits('exit 0'), terminationMessagePolicy: 'FallbackToLogsOnError' })).toBeUndefined();
  });
});

describe('failed hooks, invalid probes and missing pull secrets', () => {
  it('a container whose postStart hook fails is stopped with its preStop hook', () => {
    const world = worldWith(
      { image: 'nginx:1.27', lifecycle: { postStart: { exec: { command: ['foo'] } }, preStop: { exec: { command: ['bar'] } } } },
      30,
    );
    expect(world.events('box').map((event) => event.replace(/ ×\d+/, ''))).toEqual(
      expect.arrayContaining([
        'FailedPostStartHook: PostStartHook failed',
        'Killing: FailedPostStartHook',
        'FailedPreStopHook: PreStopHook failed',
      ]),
    );
    expect(world.restarts('box')).toBeGreaterThan(0);
  });

  it('a probe of an undeclared named port does not count as a failure', () => {
    const world = worldWith(
      { command: ['sleep', '1d'], livenessProbe: { httpGet: { port: 'web' }, periodSeconds: 1, failureThreshold: 1 } },
      20,
    );
    expect(world.events('box').at(-1)).toMatch(
      /^Unhealthy ×\d+: Liveness probe errored and resulted in unknown state: strconv\.Atoi: parsing "web": invalid syntax$/,
    );
    expect(world.restarts('box')).toBe(0);
  });

  it('an image is pulled even if its pull secret is missing', () => {
    const world = new NodeWorld();
    world.addPod('box', { imagePullSecrets: [{ name: 'registry' }], containers: [{ name: 'main', image: 'nginx:1.27' }] });
    world.run(10);
    expect(world.status('box')).toBe('Running');
    expect(world.events('box')).toContainEqual(
      expect.stringMatching(
        /^FailedToRetrieveImagePullSecret.*: Unable to retrieve some image pull secrets \(registry\); attempting to pull the image may not succeed\.$/,
      ),
    );
  });
});

describe('a shell that receives SIGTERM', () => {
  it.each([
    ['trap "echo bye; exit 4" TERM; while true; do sleep 2; done', 4, 'bye\n'],
    ['end() { echo saving; sleep 3; exit 0; }; trap end TERM; while true; do sleep 1; done', 0, 'saving\n'],
    ['trap "echo got it" TERM; while true; do sleep 1; done', 137, ''],
    ['trap "exit 0" TERM; sleep 1d', 137, ''],
    ['trap "echo bye" TERM; sleep 1d & wait', 143, 'bye\n'],
    ['while true; do sleep 1; done', 137, ''],
  ])('%s', (script, exitCode, printed) => {
    const world = worldWith({ command: ['sh', '-c', script] });
    const followed = world.kernel.lastId;
    world.input('kubelet/node-1', {
      type: 'kubelet-logs',
      requestId: followed,
      namespace: 'default',
      pod: 'box',
      container: 'main',
      options: {
        follow: true,
        previous: false,
        timestamps: false,
        tailLines: undefined,
        sinceSeconds: 0,
        sinceUnixUs: 0,
        limitBytes: undefined,
      },
    } as Body);
    world.deletePod('box');
    const ends: number[] = [];
    let text = '';
    for (let id = followed + 1, end = world.kernel.nowUs + 40_000_000; world.kernel.nowUs < end; world.run(1))
      for (; id <= world.kernel.lastId; id++) {
        const body = world.kernel.trace.get(id)?.body as (ContainerEvent | KubeletStream) | undefined;
        if (body?.type === 'cri-container-event' && body.event === 'CONTAINER_STOPPED_EVENT') ends.push(body.container.exitCode);
        if (body?.type === 'kubelet-stream') text += body.text;
      }
    expect(ends).toEqual([exitCode]);
    expect(text).toBe(printed);
  });
});

describe("containers that see each other's processes", () => {
  it('with shareProcessNamespace', () => {
    const world = new NodeWorld();
    const containers = [
      { name: 'web', image: 'nginx:1.27' },
      { name: 'shell', image: 'busybox:1.36', command: ['sleep', '1d'] },
    ];
    world.addPod('pod', { shareProcessNamespace: true, containers });
    world.run(10);
    expect(world.exec('pod', 'shell', 'ps -o pid,args')).toMatch(
      /^PID +COMMAND\n +1 \/pause\n +7 nginx: master process nginx -g daemon off;\n( +\d+ nginx: worker process\n){4} +12 sleep 1d\n/,
    );
  });
});

const MOUNTS_V = { name: 'main', image: 'nginx:1.27', volumeMounts: [{ name: 'v', mountPath: '/v' }] };

it('a volume of a removed plugin keeps its pod waiting', () => {
  const world = new NodeWorld();
  const volumes = [{ name: 'v', glusterfs: { endpoints: 'cluster', path: 'v' } }];
  world.addPod('box', { volumes, containers: [MOUNTS_V] });
  world.run(10);
  expect(world.status('box')).toBe('ContainerCreating');
  expect(world.events('box').at(-1)).toMatch(
    /^FailedMount.*: Unable to attach or mount volumes: unmounted volumes=\[v\], unattached volumes=\[\], failed to process volumes=\[v\]: failed to get Plugin from volumeSpec for volume "v" err=no volume plugin matched$/,
  );
});

describe('a hostPath', () => {
  it.each([
    ['/data/none', 'Directory', 'directory'],
    ['/data/none', 'Socket', 'socket file'],
    ['/var/log', 'File', 'file'],
  ] as const)('%s must be a %s', (path, type, name) => {
    const world = new NodeWorld();
    world.addPod('box', { volumes: [{ name: 'v', hostPath: { path, type } }], containers: [MOUNTS_V] });
    world.run(10);
    expect(world.status('box')).toBe('ContainerCreating');
    expect(world.events('box').at(-1)).toMatch(
      new RegExp(`^FailedMount.*: MountVolume.SetUp failed for volume "v" : hostPath type check failed: ${path} is not a ${name}$`),
    );
  });

  it('persists for the next pod once it has been created', () => {
    const world = new NodeWorld();
    for (const type of ['DirectoryOrCreate', 'Directory'] as const) {
      world.addPod(type.toLowerCase(), {
        volumes: [{ name: 'v', hostPath: { path: '/data/mine', type } }],
        containers: [{ name: 'main', image: 'nginx:1.27', volumeMounts: [{ name: 'v', mountPath: '/v' }] }],
      });
      world.run(10);
      expect(world.status(type.toLowerCase())).toBe('Running');
    }
  });
});
