import { beforeAll, describe, expect, test } from 'vitest';
import { outputOf } from '#workstation/actor.ts';
import type { KubectlState } from '#workstation/actor.ts';
import { KUBECTL } from '#workstation/kubectl/messages.ts';
import type { CommandLine, RunCommand, RunOutput, TypeInto } from '#workstation/kubectl/messages.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { TestCluster } from '#testing/clusters.ts';
import { PageCluster } from '#testing/page-cluster.ts';
import { runtimeId } from '../../wire/actors.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import { imageCacheOf } from './image-cache.ts';
import { withBehavior } from '#lib/base/compat/versions.ts';

type Files = Readonly<Record<string, string>>;
const filesOf = (files: Files): CommandLine['files'] => Object.entries(files).map(([name, text]) => ({ name, text }));

/** A running command of the terminal. */
class Terminal {
  private readonly cluster: TestCluster;
  private readonly run: number;

  constructor(cluster: TestCluster, line: CommandLine) {
    const command: RunCommand = { type: 'kubectl-run', ...line };
    this.cluster = cluster;
    cluster.session.input(KUBECTL, command);
    this.run = cluster.session.kernel.lastId;
    cluster.run(1);
  }

  get output(): RunOutput {
    const output = outputOf(this.cluster.session.kernel.stateOf(KUBECTL) as KubectlState, this.run) as RunOutput;
    return { ...output, stdout: output.stdout.replaceAll('\r', '') };
  }

  /** Sends keys and returns what is printed in response. */
  press(keys: string, seconds = 1): string {
    const before = this.output.stdout.length;
    const message: TypeInto = { type: 'kubectl-type', run: this.run, sent: { connection: 0, port: 0, text: keys, end: false } };
    this.cluster.session.input(KUBECTL, message);
    this.cluster.run(seconds);
    return this.output.stdout.slice(before);
  }

  /** Types a line and returns its output, without the echo and the node's next prompt. */
  type(line: string, seconds = 1): string {
    return this.press(`${line}\r`, seconds)
      .slice(line.length + 1)
      .replace(/root@node[^\n]*# $/, '');
  }

  finish(): RunOutput {
    for (let seconds = 0; seconds < 60 && this.output.exitCode === undefined; seconds++) this.cluster.run(1);
    return this.output;
  }
}

const login = (cluster: TestCluster, node: string): Terminal => new Terminal(cluster, { program: 'ssh', args: [node], files: [] });
const dockerIn =
  (cluster: () => TestCluster) =>
  (line: string, files: Files = {}): RunOutput =>
    new Terminal(cluster(), { program: 'docker', args: line.split(' '), files: filesOf(files) }).finish();

const HTTPSERVER = {
  Dockerfile: 'FROM ubuntu\nENV MY_SERVICE_PORT=80\nADD bin/amd64/httpserver /httpserver\nEXPOSE 80\nENTRYPOINT /httpserver\n',
  'bin/amd64/httpserver': 'a compiled program',
};
const SITE = {
  Dockerfile: 'FROM nginx:1.27\nENV COLOUR=blue\nCOPY robots.txt /usr/share/nginx/html/\nCOPY index.html /usr/share/nginx/html/\n',
  'robots.txt': 'Disallow:\n',
  'index.html': 'first\n',
};

describe('a course transcript', () => {
  let cluster: TestCluster;
  const docker = dockerIn(() => cluster);
  beforeAll(() => {
    cluster = new TestCluster(1, 2);
  });

  test('images: build, push and run, with layers and the registry', () => {
    const built = docker('build -t student/httpserver:v1.0 .', HTTPSERVER);
    expect(built).toMatchObject({ exitCode: 0, stderr: 'Docker host: node-1 (172.18.0.2)\n' });
    expect(built.stdout).toMatch(
      /FROM docker.io\/library\/ubuntu:latest\n => \[2\/2\] ADD [^]*naming to docker.io\/student\/httpserver:v1.0\n.*stand-in/,
    );
    expect(docker('images').stdout).toMatch(
      /^REPOSITORY +TAG +IMAGE ID +CREATED +SIZE\nstudent\/httpserver +v1.0 +[0-9a-f]{12} .* ago +30MB\nubuntu +latest/,
    );
    expect(docker('history --format {{.CreatedBy}} student/httpserver:v1.0').stdout).toMatch(
      /^ENTRYPOINT \/httpserver\nEXPOSE 80\nADD .*\nENV .*\n#/,
    );
    expect(docker('push student/httpserver:v1.0').stdout).toMatch(/: Pushed\n.*: Mounted from ubuntu\n[^]*v1.0: digest: sha256:/);
    expect(docker('run -d -p 8000:80 --name server student/httpserver:v1.0').stdout).toMatch(/^[0-9a-f]{64}\n$/);
    expect(cluster.curl('172.18.0.2:8000').stdout).toContain('a stand-in for student/httpserver:v1.0');
    expect(cluster.curl('localhost:8000').stdout).toContain('a stand-in');
    expect(docker('exec server printenv MY_SERVICE_PORT').stdout).toBe('80\n');
    expect(login(cluster, 'node-2').type('docker pull student/httpserver:v1.0', 3)).toMatch(/Pull complete\n[^]*Downloaded newer image/);
  });

  test('running containers: run, ps, inspect, exec, cp, stop and start', () => {
    const node = login(cluster, 'node-2');
    node.type('mkdir /srv/www; echo mounted > /srv/www/index.html');
    expect(node.type('docker run -d --name web -p 8080:80 -v /srv/www:/usr/share/nginx/html -e A=1 nginx', 4)).toMatch(
      /^Unable to find image 'nginx:latest' locally\n[^]*\n[0-9a-f]{64}\n$/,
    );
    expect(node.type('docker ps')).toMatch(
      /^CONTAINER ID +IMAGE +COMMAND +CREATED +STATUS +PORTS +NAMES\n.* Up .*0.0.0.0:8080->80\/tcp +web\n$/,
    );
    expect(node.type('curl -s localhost:8080; curl -s 172.17.0.2')).toBe('mounted\nmounted\n');
    expect(node.type('docker logs web | grep -c GET')).toBe('2\n');
    const pid = node.type('docker inspect --format "{{.State.Pid}}" web').trim();
    expect(node.type('ps -ef | grep "nginx: master"')).toMatch(new RegExp(`\\b${pid}\\b.*nginx: master`));
    expect(node.type('echo "ip $(docker inspect -f "{{.NetworkSettings.IPAddress}}" web)"')).toBe('ip 172.17.0.2\n');
    expect(node.type('echo in > file1; docker cp file1 web:/file-to-path 2>/dev/null; docker exec web cat /file-to-path')).toBe('in\n');
    node.type('docker exec -it web bash');
    expect(node.type('echo $A > /tmp/out; cat /tmp/out')).toMatch(/^1\nroot@\w+:\/# $/);
    node.type('exit 3');
    expect(node.type('echo $?; docker cp web:/tmp/out . 2>/dev/null; cat out')).toBe('3\n1\n');
    expect(node.type('crictl ps -q; crictl pods -q')).toBe('');
    expect(node.type('docker rm web')).toContain('container is running');
    expect(node.type('docker stop $(docker ps -q) > /dev/null; docker ps -a --format "{{.Status}}"')).toMatch(/^Exited \(0\) /);
    expect(node.type('curl -s localhost:8080; echo $?')).toBe('7\n');
    expect(node.type('docker start web; curl -s localhost:8080; docker exec web cat /tmp/out', 2)).toBe('web\nmounted\n1\n');
    expect(node.type('docker rm -f web; docker ps -aq')).toBe('web\n');
  });

  test('running containers: a terminal, detaching and attaching', () => {
    const node = login(cluster, 'node-2');
    expect(node.type('docker run -it --name box -h inside busybox', 2)).toMatch(/\/ # $/);
    expect(node.type('X=kept; hostname')).toBe('inside\n/ # ');
    expect(node.press('\u0010\u0011')).toBe('\nroot@node-2:~# ');
    node.type('docker attach box');
    expect(node.type('echo $X')).toBe('kept\n/ # ');
    node.type('exit 5');
    expect(node.type('echo $?; hostname')).toBe('5\nnode-2\n');
    expect(node.type('echo piped | docker run -i --rm busybox cat; docker ps -a --format "{{.Names}}"')).toBe('piped\nbox\n');
    node.type('docker run --rm nginx');
    node.press('\u0003');
    expect(node.type('docker ps -q')).toBe('');
  });

  test('the terminal attaches to a container too', () => {
    const shell = new Terminal(cluster, { program: 'docker', args: ['run', '-it', '--rm', 'ubuntu', 'bash'], files: [] });
    expect(shell.type('echo $((6 * 7))')).toMatch(/^42\nroot@\w+:\/# $/);
    shell.type('exit');
    expect(shell.output.exitCode).toBe(0);
  });

  test('-m and --cpus are cgroup limits', () => {
    expect(docker('run --rm -m 100m --cpus 0.5 busybox cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/cpu.max').stdout).toBe(
      '104857600\n50000 100000\n',
    );
    expect(docker('run --name hog -m 100m polinux/stress stress --vm 1 --vm-bytes 250M').exitCode).toBe(137);
    expect(docker('inspect -f {{.State.OOMKilled}},{{.HostConfig.Memory}} hog').stdout).toBe('true,104857600\n');
  });

  test("the kubelet leaves Docker's containers alone when it restarts", () => {
    login(cluster, 'node-1').type('systemctl restart kubelet', 90);
    expect(docker('ps --format {{.Names}}').stdout).toBe('server\n');
  });

  test.each([
    ['run --nope nginx', 125, 'unknown flag: --nope'],
    ['run -p 80:http ubuntu', 125, 'invalid port "80:http"'],
    ['run -m lots ubuntu', 125, 'use a size such as 100m'],
    ['run --name server ubuntu', 125, 'is already in use'],
    ['run -d -p 8000:80 ubuntu', 125, 'port is already allocated'],
    ['run ubuntu nosuch', 127, 'executable file not found'],
    ['run ngnix', 125, 'pull access denied'],
    ['exec nosuch ls', 1, 'No such container: nosuch'],
    ['push ubuntu', 1, 'docker tag ubuntu student/ubuntu:latest'],
    ['inspect -f {{.Nope}} server', 1, 'map has no entry for key "Nope"'],
    ['build .', 1, 'open Dockerfile: no such file or directory'],
    ['compose up', 1, 'Start each service with docker run'],
  ])('docker %s fails with a reason', (line, exitCode, message) => {
    expect(docker(line)).toMatchObject({ exitCode, stderr: expect.stringContaining(message) as string });
  });
});

describe('docker build', () => {
  let cluster: TestCluster;
  const docker = dockerIn(() => cluster);
  beforeAll(() => {
    cluster = new TestCluster(1, 1);
  });

  test('reuses the layers before the first change, and stores shared layers once', () => {
    const cached = ({ stdout }: RunOutput): number => stdout.split('CACHED').length - 1;
    expect(cached(docker('build -t site:v1 .', SITE))).toBe(0);
    expect(cached(docker('build -t site:same .', SITE))).toBe(2);
    expect(cached(docker('build -t site:v2 .', { ...SITE, 'index.html': 'second\n' }))).toBe(1);
    expect(cached(docker('build -t site:v3 .', { ...SITE, 'robots.txt': '' }))).toBe(0);
    expect(docker('images -q site:same').stdout).toBe(docker('images -q site:v1').stdout);
    const images = imageCacheOf(cluster.session.kernel.stateOf(runtimeId('node-1')) as RuntimeState);
    const layers = (name: string): readonly string[] => images.find((image) => image.name === name)?.layers.map(({ id }) => id) ?? [];
    expect(layers('site:v2').map((id) => layers('site:v1').includes(id))).toEqual([true, true, true, false]);
    expect(layers('site:v1').slice(0, 2)).toEqual(layers('nginx:1.27'));
  });

  test.each<[string, string, Files, string]>([
    ['CMD follows ENTRYPOINT', 'ENTRYPOINT ["echo", "a"]\nCMD ["b"]', {}, 'a b\n'],
    ['RUN leaves files', 'WORKDIR /app\nARG N=1\nRUN echo $N > n \\\n && echo 2 >> n\nCMD cat n', {}, '1\n2\n'],
    ['variables are substituted', 'ENV A="x y" B=z\nENV C ${A}-${D:-d}\nCMD echo $C $B', {}, 'x y-d z\n'],
    ['USER applies', 'USER 1001\nCMD ["id", "-u"]', {}, '1001\n'],
    ['a script is found on PATH', 'COPY go.sh /usr/local/bin/\nCMD ["go.sh"]', { 'go.sh': '#!/bin/sh\necho script\n' }, 'script\n'],
    ['.dockerignore applies', 'COPY src /s\nCMD ls /s', { 'src/a.c': '', 'src/b.o': '', '.dockerignore': '**/*.o' }, 'a.c\n'],
    ['stages pass files on', 'RUN echo one > /one\nFROM alpine\nCOPY --from=0 /one /two\nCMD cat /two', {}, 'one\n'],
  ])('%s', (_, instructions, files, output) => {
    expect(docker('build -t case .', { ...files, Dockerfile: `FROM alpine\n${instructions}\n` }).exitCode).toBe(0);
    expect(docker('run --rm case').stdout).toBe(output);
  });

  test.each<[string, Files]>([
    [
      'FROM golang:1.24 AS build\nWORKDIR /src\nCOPY . .\nRUN go build -o /out/app .\nFROM scratch\nCOPY --from=build /out/app /app\nCMD ["/app"]',
      { 'go.mod': 'module app\n', 'main.go': 'package main\n' },
    ],
    ['FROM python:3.12-slim\nWORKDIR /app\nCOPY app.py .\nCMD ["python", "app.py"]', { 'app.py': 'import flask\n' }],
    [
      'FROM python:3.12-slim\nRUN pip install flask\nCOPY app.py .\nCMD ["flask", "run", "--host=0.0.0.0", "--port=8080"]',
      { 'app.py': 'import flask\n' },
    ],
    ['FROM alpine\nCOPY server /usr/local/bin/\nENTRYPOINT ["server"]', { server: '' }],
  ])('a program that cannot run becomes a stand-in server: %j', (Dockerfile, files) => {
    expect(docker('build -t me/app:v1 .', { ...files, Dockerfile }).stdout).toContain('stand-in');
    docker('run -d --name app -p 9000:8080 me/app:v1');
    expect(cluster.curl('172.18.0.2:9000').stdout).toContain('a stand-in for me/app:v1');
    docker('rm -f app');
  });

  test.each([
    ['FROM alpine\nCOPPY a b', 'line 2: unknown instruction: COPPY'],
    ['FROM alpine\n\nCOPY missing /', '3 | >>> COPY missing /'],
    ['FROM alpine\nRUN exit 2', 'exit code: 2'],
    ['FROM alpine\nRUN sleep infinity', 'it never ends'],
    ['RUN true', 'begins with FROM'],
    ['FROM ngnix', 'pull access denied'],
  ])('%j is refused', (Dockerfile, message) => {
    expect(docker('build .', { Dockerfile })).toMatchObject({ exitCode: 1, stderr: expect.stringContaining(message) as string });
  });
});

test('in a session saved with one image store, a built image runs on its own node', () => {
  const { options } = withBehavior(DEFAULT_CONFIG, 2);
  const cluster = new PageCluster({ ...DEFAULT_CONFIG, options });
  cluster.input({ type: 'kubectl', program: 'docker', args: ['build', '-t', 'me/site:v1', '.'], files: filesOf(SITE) });
  cluster.play(5);
  cluster.run(['create', 'deployment', 'site', '--image=me/site:v1', '--replicas=3'], 8);
  expect(cluster.kubectl('get pods -o wide').match(/Running.*node-\d/g)).toEqual([expect.stringContaining('node-1')]);
});

test('a Deployment runs a built image only after a push, even on the node that built it', () => {
  const cluster = new PageCluster();
  const problems = (): unknown =>
    cluster
      .query({ type: 'diagnosis', key: 'deployments.apps/default/site' })
      .findings.map(({ symptom, pods }) => ({ ...symptom, pods: { count: pods.length } }));
  const Dockerfile = `${SITE.Dockerfile}ENTRYPOINT echo "started in $COLOUR" && nginx -g "daemon off;"\n`;
  cluster.input({ type: 'kubectl', program: 'docker', args: ['build', '-t', 'me/site:v1', '.'], files: filesOf({ ...SITE, Dockerfile }) });
  cluster.play(5);
  cluster.run(['create', 'deployment', 'site', '--image=me/site:v1', '--replicas=3'], 8);
  expect(problems()).toMatchObject([{ code: 'imageNotPushed', params: { node: 'node-1' }, pods: { count: 3 } }]);

  cluster.run(['push', 'me/site:v1'], 40, 'docker');
  expect(problems()).toEqual([]);
  const pod = cluster.kubectl('get pods --field-selector spec.nodeName=node-2 -o name').trim();
  expect(cluster.kubectl(`exec ${pod} -- curl -s localhost`)).toBe('first\n');
  expect(cluster.kubectl(`logs ${pod}`)).toContain('started in blue\n');
  expect(cluster.query({ type: 'diagnosis', key: 'deployments.apps/default/site' }).images).toMatchObject([{ standIn: false }]);

  cluster.run(['set', 'image', 'deployment/site', '*=me/site:v2'], 8);
  expect(problems()).toMatchObject([{ code: 'imageTag' }]);
});
