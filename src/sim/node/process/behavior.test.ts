import { describe, expect, it } from 'vitest';
import { behaviorOf, DEFAULT_BEHAVIOR, parseBehavior } from './behavior.ts';
import { CATALOGUE } from '#lib/catalog/images/catalogue.ts';
import type { ContainerConfig } from '../../wire/cri.ts';
import { memoryAt } from '../../linux/memory.ts';
import { portResponse, cpuTimeNs, execIn, planProcess } from './process.ts';
import type { ProcessPlan } from './process.ts';
import { fileFromStart } from '../../linux/files.ts';
import type { FileEvent, Mount } from '../../wire/files.ts';
import { runCommand } from '../../software/shell/shell.ts';
import { CONFIG } from './testing.ts';

const mount = (containerPath: string, ...files: readonly FileEvent[]): Mount => ({
  containerPath,
  volume: 'data',
  subPath: '',
  readOnly: false,
  files,
});
function plan(image: string, config: Partial<ContainerConfig> = {}): ProcessPlan {
  const found = CATALOGUE.find(({ repository }) => repository.endsWith(`/${image}`));
  if (!found) throw new Error(`no image ${image}`);
  return planProcess(found, { ...CONFIG, image, ...config });
}

describe('the behavior annotation', () => {
  it('is parsed keyword by keyword, ignoring unknown ones', () => {
    expect(parseBehavior('exit=1@5s')).toMatchObject({ exit: { code: 1, afterUs: 5_000_000 } });
    expect(parseBehavior('crash@2s, never-ready')).toMatchObject({ exit: { code: 139, afterUs: 2_000_000 }, neverReady: true });
    expect(parseBehavior('ready-after=1.5s | memory=100Mi | memory=+10Mi/s')).toMatchObject({
      readyAfterUs: 1_500_000,
      memoryBytes: 104_857_600,
      memoryPerSecond: 10_485_760,
    });
    expect(parseBehavior('')).toBe(DEFAULT_BEHAVIOR);
    expect(parseBehavior('exit=x ready-after=soon memory=much bogus')).toEqual(DEFAULT_BEHAVIOR);
  });

  it('accepts the example of every documented keyword', () => {
    const examples = [
      'exit=1@5s',
      'crash@2s',
      'never-ready',
      'ready-after=3s',
      'unhealthy-after=20s',
      'memory=+10Mi/s',
      'cpu=250m',
      'ignore-term',
      'start-error',
    ];
    for (const example of examples) expect(parseBehavior(example)).not.toEqual(DEFAULT_BEHAVIOR);
  });

  it('applies to all regular containers unless it names one', () => {
    const annotations = {
      'wheelhouse.dev/behavior': 'crash',
      'wheelhouse.dev/behavior.b': 'exit=0',
      'wheelhouse.dev/behavior.i': 'exit=1',
    };
    expect(['a', 'b'].map((name) => behaviorOf(annotations, name, false))).toEqual(['crash', 'exit=0']);
    expect(['i', 'j'].map((name) => behaviorOf(annotations, name, true))).toEqual(['exit=1', '']);
  });
});

describe('container behaviour', () => {
  it('a shell without a TTY exits at once, a server listens, and hello-world prints its greeting', () => {
    expect(plan('busybox').exit).toMatchObject({ exitCode: 0, reason: 'Completed' });
    expect(plan('busybox', { stdin: true }).exit).toBeUndefined();
    expect(plan('nginx')).toMatchObject({ exit: undefined, ports: [80] });
    expect(plan('library/hello-world').exit).toMatchObject({ exitCode: 0 });
  });

  it.each([
    [['sleep', '10'], [], 10, 0],
    [['false'], [], 0, 1],
    [['true'], [], 0, 0],
    [['/bin/sh', '-c', 'exit 7'], [], 0, 7],
    [[], ['sleep', '3'], 3, 0],
    [['sh', '-c', 'sleep 2; exit 4'], [], 2, 4],
    [['sh'], ['-c', 'echo a && sleep 1 && false'], 1, 1],
    [['sh', '-c', 'for i in 1 2 3; do sleep 2; done'], [], 6, 0],
    [['timeout', '5', 'sleep', '60'], [], 5, 143],
    [['sh', '-c', 'if [ -f /tmp/x ]; then exit 1; else exit 2; fi'], [], 0, 2],
  ])('%j %j exits after %d s with %d', (command, args, seconds, exitCode) => {
    const { exit } = plan('busybox', { command, args });
    expect(exit?.exitCode).toBe(exitCode);
    expect(Math.round((exit?.atUs ?? -1) / 1_000_000)).toBe(seconds);
  });

  it.each([
    [['sleep', 'infinity']],
    [['tail', '-f', '/dev/null']],
    [['sh', '-c', 'while true; do echo hi; sleep 1; done']],
    [['sh', '-c', 'while sleep 5; do :; done']],
  ])('%j runs forever', (command) => {
    expect(plan('busybox', { command }).exit).toBeUndefined();
  });

  it('loops end on their condition or on break', () => {
    expect(plan('busybox', { command: ['sh', '-c', 'until [ -f /tmp/go ]; do sleep 1; touch /tmp/go; done; exit 5'] }).exit?.exitCode).toBe(
      5,
    );
    expect(plan('busybox', { command: ['sh', '-c', 'while true; do sleep 1; break; done; exit 6'] }).exit?.exitCode).toBe(6);
  });

  it('sleep and shells ignore SIGTERM, servers and traps do not', () => {
    expect(plan('busybox', { command: ['sleep', '100'] }).stop).toBeUndefined();
    expect(plan('busybox', { command: ['sh', '-c', "trap 'exit 0' TERM; sleep 100"] }).stop).toMatchObject({ exitCode: 0 });
    expect(plan('nginx').stop).toMatchObject({ exitCode: 0 });
    expect(plan('busybox', { command: ['httpd', '-f', '-h', '/etc'] }).stop).toBeUndefined();
    expect(plan('nginx', { behavior: 'ignore-term' }).stop).toBeUndefined();
  });

  it('a server responds on its ports once listening, with 404 for unknown paths', () => {
    const nginx = plan('nginx', { containerPorts: [8080] });
    expect(portResponse(nginx, 10_000, 'httpGet', 80, '/')).toEqual({ outcome: 'refused' });
    expect(portResponse(nginx, 1_000_000, 'httpGet', 80, '/')).toEqual({ outcome: 'answered', statusCode: 200 });
    expect(portResponse(nginx, 1_000_000, 'httpGet', 80, '/healthz')).toEqual({ outcome: 'answered', statusCode: 404 });
    expect(portResponse(plan('nginx', { mounts: [mount('/usr/share/nginx/html')] }), 1_000_000, 'httpGet', 80, '/any')).toEqual({
      outcome: 'answered',
      statusCode: 200,
    });
    expect(plan('node', { command: ['node', 'server.js'] }).exit?.exitCode).toBe(1);
    expect(
      plan('node', { command: ['node', '/app/server.js'], mounts: [mount('/app', fileFromStart('server.js', ''))] }).exit,
    ).toBeUndefined();
    expect(
      portResponse(
        plan('redis', { command: ['sh', '-c', 'redis-server /conf/r.conf'], mounts: [mount('/conf', fileFromStart('r.conf', ''))] }),
        1_000_000,
        'tcpSocket',
        6379,
        '',
      ),
    ).toMatchObject({ outcome: 'answered' });
    expect(portResponse(plan('python', { command: ['python', '-m', 'http.server', '9000'] }), 1_000_000, 'httpGet', 9000, '/')).toEqual({
      outcome: 'answered',
      statusCode: 200,
    });
  });

  it("a server listens on its program's ports, regardless of containerPort", () => {
    const answers = (image: string, port: number, config: Partial<ContainerConfig> = {}): boolean =>
      portResponse(plan(image, { containerPorts: [8080], ...config }), 1_000_000, 'tcpSocket', port, '').outcome === 'answered';
    expect([answers('nginx', 80), answers('nginx', 8080)]).toEqual([true, false]);
    expect(answers('httpd', 8080, { mounts: [mount('/usr/local/apache2/conf')] })).toBe(true);
    const args = ['-text=hi', '-listen=:8080'];
    expect([answers('hashicorp/http-echo', 5678, { args }), answers('hashicorp/http-echo', 8080, { args })]).toEqual([false, true]);
    expect(answers('google-samples/hello-app', 9000, { env: [{ name: 'PORT', value: '9000' }] })).toBe(true);
  });

  it('a process with growing memory is OOM-killed at its limit', () => {
    const leak = plan('nginx', { behavior: 'memory=+1Mi/s', memoryLimitBytes: 16 * 1024 * 1024 });
    expect(leak.exit).toEqual({ atUs: 10_000_000, exitCode: 137, reason: 'OOMKilled' });
    expect(memoryAt(leak, 2_000_000)).toBe(8 * 1024 * 1024);
    expect(
      plan('stress', {
        command: ['stress'],
        args: ['--vm', '1', '--vm-bytes', '250M', '--vm-hang', '1'],
        memoryLimitBytes: 100 * 1024 * 1024,
      }).exit,
    ).toMatchObject({ exitCode: 137, reason: 'OOMKilled' });
    expect(
      plan('stress', { command: ['stress'], args: ['--vm', '1', '--vm-bytes', '50M'], memoryLimitBytes: 100 * 1024 * 1024 }).exit,
    ).toBeUndefined();
  });

  it.each([
    ['sleep 2; tail /dev/zero', 2],
    ['sleep 3; x=a; while true; do x=$x$x; done; sleep 100', 3],
    ['sleep 4; stress --vm 2 --vm-bytes 10M', 4],
  ])('%j exceeds its limit after %d s and is OOM-killed', (script, seconds) => {
    const { exit } = plan('stress', { command: ['sh', '-c', script], memoryLimitBytes: 20 * 1024 * 1024 });
    expect(exit).toMatchObject({ exitCode: 137, reason: 'OOMKilled' });
    expect(Math.floor((exit?.atUs ?? 0) / 1_000_000)).toBe(seconds);
  });

  it.each([
    ['stress', 40],
    ['stress-ng', 10],
  ])('four workers of %s with --vm-bytes 10M hold %d MiB', (program, heldMi) => {
    const run = plan('stress', { command: ['sh', '-c', `sleep 2; ${program} --vm 4 --vm-bytes 10M`] });
    expect((memoryAt(run, 3_000_000) - memoryAt(run, 1_000_000)) / 1024 / 1024).toBe(heldMi);
  });

  it('the memory of an exited command is freed', () => {
    const run = plan('stress', { command: ['sh', '-c', 'sleep 2; timeout 5 stress --vm 1 --vm-bytes 10M; sleep 100'] });
    const heldMi = [1, 3, 8].map((seconds) => memoryAt(run, seconds * 1_000_000) / 1024 / 1024);
    expect(heldMi).toEqual([heldMi[0], (heldMi[0] ?? 0) + 10, heldMi[0]]);
  });

  it.each<readonly [string, Partial<ContainerConfig>, number]>([
    ['nginx', {}, 1],
    ['busybox', { command: ['sleep', '1000'] }, 0],
    ['nginx', { behavior: 'cpu=0.25' }, 250],
    ['nginx', { behavior: 'cpu=900m', cpuLimitMilli: 500 }, 500],
    ['stress', { command: ['stress', '--cpu', '2'] }, 2000],
    ['busybox', { command: ['sh', '-c', 'yes > /dev/null'] }, 1000],
    ['busybox', { command: ['sh', '-c', 'for i in 1 2; do dd if=/dev/zero of=/dev/null & done; wait'] }, 2000],
    ['busybox', { command: ['sha256sum', '/dev/zero'] }, 1000],
    ['busybox', { command: ['sh', '-c', 'dd if=/dev/zero of=/dev/null bs=1M count=10; sleep 1000'] }, 0],
    ['busybox', { command: ['sh', '-c', 'while true; do :; done'] }, 1000],
    ['busybox', { command: ['sh', '-c', 'while true; do date; sleep 1; done'] }, 9],
    ['stress', { command: ['sh', '-c', 'sleep 200; stress --cpu 1'] }, 0],
    ['stress', { command: ['sh', '-c', 'timeout 50 stress --cpu 1; sleep 1000'] }, 0],
  ])('%s with %j uses %dm', (image, config, milli) => {
    const process = plan(image, config);
    expect(Math.round((cpuTimeNs(process, 160_000_000) - cpuTimeNs(process, 60_000_000)) / 100_000_000)).toBe(milli);
  });

  it('exec commands see the files that the main process wrote', () => {
    const exec = plan('busybox', { command: ['sh', '-c', 'touch /tmp/healthy; sleep 30; rm /tmp/healthy; sleep 600'] });
    const cat = (atSeconds: number): number | undefined =>
      execIn(exec, atSeconds * 1_000_000, ['cat', '/tmp/healthy'], true, { volumes: new Map([['', exec.files]]), by: 'probe' }).end
        ?.exitCode;
    expect([cat(1), cat(29), cat(31)]).toEqual([0, 0, 1]);
  });
});

describe('the shell', () => {
  const run = (script: string): ReturnType<typeof runCommand> => runCommand(['sh', '-c', script], { startUs: 0, listening: () => false });

  it.each([
    ['true && exit 3 || exit 4', 3],
    ['false && exit 3 || exit 4', 4],
    ['! true', 1],
    ['(exit 2); exit 9', 9],
    ['false; true', 0],
    ['false || echo saved', 0],
    ['echo "a; exit 1"', 0],
    ["sh -c 'exit 8'", 8],
    ['exec sleep 0', 0],
    ['FOO=bar false', 1],
    ['', 0],
    ['if', 2],
    ["echo 'open", 2],
  ])('%s exits with %d', (script, code) => {
    expect(run(script).end?.exitCode).toBe(code);
  });

  it('prints echoed text unless it is redirected', () => {
    expect(run('echo hello world; echo hidden > /tmp/out').output).toBe('hello world\n');
  });

  it('exits without waiting for background jobs', () => {
    expect(run('sleep 100 & exit 0').end).toMatchObject({ exitCode: 0 });
    expect(run('sleep 100 & exit 0').end?.atUs).toBeLessThan(1_000_000);
  });
});
