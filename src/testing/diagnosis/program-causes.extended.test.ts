// Faults in a container's image, files and command line, each beside a sound variant.
import { describe, expect, test } from 'vitest';
import { Student, configured, deployment, yamlOf } from './student.ts';

const IMAGE = 'student/notes:v1';
const BUILD = `docker build -t ${IMAGE} .`;
const PUSH = `docker push ${IMAGE}`;
const SERVER = "require('http').createServer((request, response) => response.end('notes')).listen(3000);\n";

async function withImage(dockerfile: string, files: Readonly<Record<string, string>> = {}): Promise<Student> {
  const student = new Student({ Dockerfile: dockerfile, ...files });
  await student.enter(BUILD, PUSH);
  return student;
}

describe('an image that is rebuilt under the same tag', () => {
  const EXITS = 'FROM busybox:1.36\n';
  const SERVES = `${EXITS}CMD ["httpd", "-f", "-p", "8080"]\n`;

  test('is the cause of a failure that the new build has corrected, until a new tag is used', async () => {
    const run = (image: string): string => `kubectl run clock --image=${image} --overrides='{"spec":{"nodeName":"node-3"}}'`;
    const student = await withImage(EXITS);
    await student.enter(run(IMAGE));
    expect(student.findings).toMatchObject([{ symptom: { code: 'exitsAtOnce' }, cause: undefined }]);

    student.files.set('Dockerfile', SERVES);
    await student.enter(BUILD, PUSH, 'kubectl delete pod clock', run(IMAGE));
    expect(student.findings).toMatchObject([{ verdict: 'problem', cause: { code: 'imageOldOnNode' } }]);

    const next = 'student/notes:v2';
    await student.enter(`docker build -t ${next} .`, `docker push ${next}`, 'kubectl delete pod clock', run(next));
    expect(student.findings).toEqual([]);
  });

  test('is a note for a pod that runs, and the Fix makes it pull', async () => {
    const student = await withImage(SERVES);
    await student.apply(yamlOf(deployment('notes', { container: { image: IMAGE } })));
    await student.enter(BUILD, PUSH);
    expect(student.findings).toEqual([]);

    student.files.set('Dockerfile', `${SERVES}ENV EDITION=2\n`);
    await student.enter(BUILD, PUSH);
    expect(student.findings).toMatchObject([{ verdict: 'note', cause: { code: 'imageOldOnNode' } }]);

    await student.takeFix();
    expect(student.findings).toEqual([]);
  });

  test.each([
    ['Never', `minikube image load ${IMAGE}`, 'imageOldLoaded'],
    ['Always', PUSH, 'imageOldInRegistry'],
  ])('reaches a pod with the policy %s through the offered commands', async (imagePullPolicy, publish, code) => {
    const student = new Student({ Dockerfile: SERVES });
    await student.enter(BUILD, publish);
    await student.apply(yamlOf(deployment('notes', { container: { image: IMAGE, imagePullPolicy } })));
    expect(student.findings).toEqual([]);

    student.files.set('Dockerfile', `${SERVES}ENV EDITION=2\n`);
    await student.enter(BUILD);
    for (const expected of [code, 'imageOldInPod']) {
      expect(student.findings).toMatchObject([{ cause: { code: expected } }]);
      await student.enter(student.findings[0]!.remedyCommand!);
    }
    expect(student.findings).toEqual([]);
    expect(await student.enter('kubectl exec deploy/notes -- printenv EDITION')).toBe('2\n');
  });
});

describe('a volume over the files of a built image', () => {
  const mountedAt = (mount: object): string => yamlOf(...configured('notes', { image: IMAGE }, { 'config.js': 'port = 3000\n' }, mount));

  test.each([
    ['node:20-alpine', 'start.js', '["node", "/notes/start.js"]'],
    ['node:20-alpine', 'start.js', '["node", "start"]'],
    ['node:20-alpine', 'package.json', '["npm", "start"]'],
    ['python:3.12-slim', 'app.py', '["python", "app.py"]'],
    ['eclipse-temurin:21-jre', 'app.jar', '["java", "-jar", "app.jar"]'],
    ['alpine:3.20', 'server', '["./server"]'],
  ])('in %s hides %s from %s, unless it has a subPath', async (base, file, command) => {
    const dockerfile = `FROM ${base}\nWORKDIR /notes\nCOPY --chmod=755 ${file} config.js ./\nCMD ${command}\n`;
    const text = file === 'package.json' ? '{"scripts": {"start": "node config.js"}}' : SERVER;
    const student = await withImage(dockerfile, { [file]: text, 'config.js': '' });
    await student.apply(mountedAt({ mountPath: '/notes' }));
    expect(student.findings).toMatchObject([
      {
        verdict: 'problem',
        cause: { code: 'mountHidesImage', params: { path: `/notes/${file}`, mount: '/notes' } },
        fields: [{ path: expect.stringMatching(/mountPath$/) }],
      },
    ]);

    await student.apply(mountedAt({ mountPath: '/notes/config.js', subPath: 'config.js' }));
    expect(student.findings).toEqual([]);
  });

  test('cannot be a directory in place of one of them', async () => {
    const student = await withImage('FROM node:20-alpine\nCOPY *.js /notes/\nCMD ["node", "/notes/start.js"]\n', {
      'start.js': SERVER,
      'config.js': '',
    });
    await student.apply(mountedAt({ mountPath: '/notes/config.js' }));
    expect(student.findings).toMatchObject([{ verdict: 'problem', cause: { code: 'mountOnFile' } }]);
  });
});

describe('a file that is mounted without subPath', () => {
  const MYSQL = { image: 'mysql:8.0', env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'walnut' }] };
  const mountedAt = (mountPath: string): string => yamlOf(...configured('ledger', MYSQL, { 'my.cnf': '[mysqld]\n' }, { mountPath }));

  test.each([
    ['/etc/my.cnf', 'problem', 'mountOnFile'],
    ['/etc/mysql/conf.d/my.cnf', 'note', 'mountAsDirectory'],
    ['/etc/mysql/conf.d/ledger.cnf', 'note', 'mountAsDirectory'],
  ])('at %s is a %s, which the Fix removes', async (path, verdict, code) => {
    const student = new Student();
    await student.apply(mountedAt(path));
    expect(student.findings).toMatchObject([{ verdict, cause: { code }, fix: 'my.cnf' }]);

    await student.takeFix();
    expect(student.findings).toEqual([]);
  });

  test('is sound in a directory of settings', async () => {
    const student = new Student();
    await student.apply(mountedAt('/etc/mysql/conf.d'));
    expect(student.findings).toEqual([]);
  });
});

describe('a start script with Windows line ends', () => {
  const filesWith = (shebang: string): Record<string, string> => ({
    'start.sh': `${shebang}\r\necho starting\r\nexec node main.js\r\n`,
    'main.js': SERVER.replace('\n', '\r\n'),
  });
  const dockerfile = (command: string, step = ''): string =>
    `FROM node:20-alpine\nWORKDIR /app\nCOPY start.sh main.js ./\nRUN chmod +x start.sh${step}\nENTRYPOINT ${command}\n`;
  const manifest = (image: string): string => yamlOf(deployment('notes', { container: { image } }));

  test.each([
    ['#!/bin/sh', '["/app/start.sh"]'],
    ['#!/usr/bin/env sh', './start.sh'],
    ['', '["sh", "start.sh"]'],
  ])('that begins with "%s" and runs as %s is named, and the advice cures it', async (shebang, command) => {
    const student = await withImage(dockerfile(command), filesWith(shebang));
    await student.apply(manifest(IMAGE));
    expect(student.findings).toMatchObject([{ cause: { code: 'scriptLineEnds', params: { path: '/app/start.sh' } } }]);

    await student.enter(String.raw`sed -i 's/\r$//' start.sh`, 'docker build -t student/notes:v2 .', 'docker push student/notes:v2');
    await student.apply(manifest('student/notes:v2'));
    expect(student.findings).toEqual([]);
  });

  test.each([String.raw`sed -i 's/\r$//' start.sh`, 'apk add dos2unix && dos2unix start.sh'])(
    'is not blamed after RUN %s',
    async (step) => {
      const student = await withImage(dockerfile('["/app/start.sh"]', ` && ${step}`), filesWith('#!/bin/sh'));
      await student.apply(manifest(IMAGE));
      expect(student.findings).toEqual([]);
    },
  );

  test('still runs in the terminal', async () => {
    const student = new Student({ 'deploy.sh': '#!/bin/sh\r\nif true; then\r\n  echo deployed\r\nfi\r\n' });
    expect(await student.type('sh deploy.sh && . deploy.sh')).toBe('deployed\ndeployed\n');
  });

  test('is marked in the ConfigMap that it comes from', async () => {
    const student = new Student();
    const container = { image: 'busybox:1.36', command: ['sh', '/scripts/run.sh'] };
    await student.apply(yamlOf(...configured('job', container, { 'run.sh': 'cd /tmp\r\nsleep 900\r\n' }, { mountPath: '/scripts' })));
    expect(student.findings).toMatchObject([{ cause: { code: 'scriptLineEnds' }, fields: [{ kind: 'ConfigMap' }, {}] }]);
  });
});

test('distroless Node.js runs its own program, and has a shell only with the tag debug', async () => {
  const student = new Student();
  const image = 'gcr.io/distroless/nodejs22-debian12';
  await student.enter(
    `kubectl run ticker --image=${image} --command -- /nodejs/bin/node -e 'setInterval(() => {}, 1000)'`,
    `kubectl run debug --image=${image}:debug --command -- /busybox/sh -c 'sleep 900'`,
  );

  expect(student.findings).toEqual([]);
  expect(student.cluster.kubectl('get pods').match(/1\/1 +Running +0/g)).toHaveLength(2);
  expect(await student.enter('kubectl exec ticker -- sh -c true')).toContain('executable file not found');
});

describe('a server that is asked for its version', () => {
  test('prints it and exits, without the checks of its entrypoint', async () => {
    const student = new Student();
    for (const [command, output] of [
      ['postgres:16 postgres --version', 'postgres (PostgreSQL) 16\n'],
      ['postgres:16 -V', 'postgres (PostgreSQL) 16\n'],
      ['redis:7.4 redis-server --version', 'Redis server v=7.4\n'],
      ['mysql:8.0 --verbose --help', 'mysqld --help: Wheelhouse does not simulate'],
      [`postgres:16 sh -c 'postgres --version && echo done'`, '16\ndone\n'],
      ['nginx:1.27 nginx -v', 'nginx/1.27'],
    ]) {
      await student.enter(`docker pull ${command?.split(' ')[0]}`);
      expect(await student.enter(`docker run --rm ${command}`)).toContain(output);
      expect(student.exitCode).toBe(0);
    }
  });

  test('answers beside the one that runs, which still needs its password', async () => {
    const student = new Student();
    await student.enter('kubectl run db --image=postgres:16 --env=POSTGRES_PASSWORD=walnut', 'kubectl run bare --image=postgres:16');

    expect(await student.enter('kubectl exec db -- postgres --version')).toBe('postgres (PostgreSQL) 16\n');
    expect(student.findings).toMatchObject([{ subject: { name: 'bare' }, cause: { code: 'processVariable' } }]);
  });
});
