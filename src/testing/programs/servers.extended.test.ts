// Servers obey their ports, addresses, users, file systems and configuration.
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { PageCluster, pod, service } from '../page-cluster.ts';

const NGINX = 'nginx:1.27';
const UNPRIVILEGED = 'nginxinc/nginx-unprivileged:1.27';
const BUSYBOX = 'busybox:1.36';
const READ_ONLY = { securityContext: { readOnlyRootFilesystem: true } };
const NON_ROOT = { securityContext: { runAsUser: 2000 } };

/** Reads a manifest and renames its `shop` objects, so that all manifests fit in one cluster. */
function fixture(file: string, name: string): readonly object[] {
  const text = readFileSync(new URL(`fixtures/${file}.yaml`, import.meta.url), 'utf8');
  return parseAllDocuments(text.replaceAll(': shop', `: ${name}`)).map((document) => document.toJS() as object);
}

const script = (image: string, text: string): object => ({ image, command: ['sh', '-c', text] });
const pair = (name: string, first: object, second: object): object =>
  pod(
    name,
    {},
    {
      containers: [
        { name: 'first', ...first },
        { name: 'second', ...second },
      ],
    },
  );

function withScratch(name: string, container: object, paths: readonly string[]): object {
  const volumeMounts = paths.map((mountPath, i) => ({ name: `v${i}`, mountPath }));
  return pod(name, { ...container, volumeMounts }, { volumes: volumeMounts.map((mount) => ({ name: mount.name, emptyDir: {} })) });
}

/** A pod with a ConfigMap mounted at a path, and its Service. */
function configured(
  name: string,
  mountPath: string,
  data: object,
  container: object = {},
  others: readonly object[] = [],
): readonly object[] {
  const app = { name: 'app', image: NGINX, volumeMounts: [{ name: 'config', mountPath }], ...container };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data },
    pod(name, {}, { containers: [app, ...others], volumes: [{ name: 'config', configMap: { name } }] }),
    service(name, name, 80),
  ];
}
const site = (name: string, text: string, container?: object, others?: readonly object[]): readonly object[] =>
  configured(name, '/etc/nginx/conf.d', { 'site.conf': text }, container, others);

const ROUTES = `server {
  listen 80;
  root /usr/share/nginx/html;
  location = /exact { return 200 exact; }
  location /exact { return 200 prefix; }
  location ~ ^/item/(\\d+)$ { return 200 "item $1 $arg_size"; }
  location /old { return 301 /exact; }
  location /files/ { alias /usr/share/nginx/html/; }
  location /app { try_files $uri /index.html; }
  location /api/ { proxy_pass http://routes/exact; }
  location /remote { proxy_pass http://returns; }
  location /local/ { proxy_pass http://127.0.0.1:81/inner/; }
  location /down { proxy_pass http://localhost:82; }
  location /loop { proxy_pass http://127.0.0.1:80; }
}
server { listen 127.0.0.1:81; return 200 "inner $request_uri"; }
server { listen 80; server_name other; return 200 other; }
`;

const OBJECTS = [
  pod('client', { image: BUSYBOX, command: ['sleep', '3600'] }),
  ...fixture('nginx-log-sidecar', 'logs'),
  ...fixture('nginx-config-return', 'returns'),
  ...fixture('port-clash-nginx', 'clash'),
  ...fixture('nginx-non-root', 'non-root'),
  ...fixture('loopback-python', 'loopback'),
  ...fixture('app-kubia-bad-version', 'kubia'),
  ...fixture('time-zone-variable', 'zone'),
  pod('plain', { image: NGINX }),
  pair('clash-redis', { image: 'redis:7' }, { image: 'redis:7' }),
  pair('clash-httpd', { image: NGINX }, { image: 'httpd:2.4' }),
  pair('clash-late', script('python:3.12', 'sleep 30; python -m http.server 80'), { image: NGINX }),
  pair('clash-nc', script(BUSYBOX, 'httpd -f -p 8080'), script(BUSYBOX, 'sleep 5; nc -l -p 8080')),
  pair('two-ports', { image: 'redis:7' }, { image: 'redis:7', args: ['--port', '6380'] }),
  ...['host-a', 'host-b'].map((name) => pod(name, { image: NGINX }, { hostNetwork: true, nodeName: 'node-1' })),
  pod('host-user', { ...script(BUSYBOX, 'httpd -f -p 81'), ...NON_ROOT }, { hostNetwork: true }),
  pod('loopback-echo', { image: 'hashicorp/http-echo', args: ['-listen=127.0.0.1:5678'], readinessProbe: { tcpSocket: { port: 5678 } } }),
  pod('read-only', { image: NGINX, ...READ_ONLY }),
  pod('read-only-httpd', { image: 'httpd:2.4', ...READ_ONLY }),
  pod('read-only-unprivileged', { image: UNPRIVILEGED, ...READ_ONLY }),
  pod('non-root-httpd', { image: 'httpd:2.4', ...NON_ROOT }),
  pod('no-capabilities', { image: NGINX, securityContext: { capabilities: { drop: ['ALL'] } } }),
  withScratch('cache-only', { image: NGINX, ...READ_ONLY }, ['/var/cache/nginx']),
  withScratch('scratch', { image: NGINX, securityContext: { runAsUser: 2000, readOnlyRootFilesystem: true } }, [
    '/var/cache/nginx',
    '/run',
  ]),
  withScratch('scratch-unprivileged', { image: UNPRIVILEGED, ...READ_ONLY }, ['/tmp']),
  pod('daemon', { image: NGINX, command: ['nginx'] }, { restartPolicy: 'Never' }),
  ...site('routes', ROUTES, { readinessProbe: { httpGet: { port: 80, path: '/local/' } } }),
  ...site('typo', 'server {\n  lisen 80;\n}\n'),
  ...site('unclosed', 'server {\n  listen 80;\n'),
  ...site('no-upstream', 'server { location / { proxy_pass http://backend:8080; } }'),
  ...site('moved', 'server { listen 8080; }'),
  ...site('rewrite', 'server { rewrite ^/a /b; return 200 ok; }'),
  ...configured('no-main', '/etc/nginx', { 'default.conf': 'server {}' }),
  ...configured('main', '/etc/nginx', {
    'nginx.conf': 'events {}\nhttp { include more.conf; }',
    'more.conf': 'server { return 200 main; }',
  }),
  ...configured(
    'template',
    '/etc/nginx/templates',
    { 'default.conf.template': 'server { return 200 "$DISH $uri"; }' },
    { env: [{ name: 'DISH', value: 'rice' }] },
  ),
  ...configured('redis-config', '/usr/local/etc/redis', { 'redis.conf': 'port 7000' }, { image: 'redis:7' }),
];

let cluster: PageCluster;
beforeAll(() => {
  cluster = new PageCluster();
  cluster.apply(OBJECTS, 150);
}, 120_000);

const summaryOf = (name: string) => cluster.host.fullUpdate().pods.find((each) => each.name === name);
const get = (url: string): string => cluster.kubectl(`exec client -- wget -qO- -T 2 ${url}`);
const shell = (name: string, text: string): string => cluster.run(['exec', name, '--', 'sh', '-c', text]);
const unsimulated = (name: string) => cluster.query({ type: 'diagnosis', key: `pods/default/${name}` }).unsimulated;

describe('a server that cannot start', () => {
  it.each([
    ['clash', 'second', 'bind() to 0.0.0.0:80 failed (98: Address already in use)'],
    ['clash-redis', 'second', 'bind: Address already in use'],
    ['clash-nc', 'second', 'nc: bind: Address already in use'],
    ['clash-late', 'first', 'OSError: [Errno 98] Address already in use'],
    ['host-user', 'app', 'httpd: bind: Permission denied'],
    ['non-root', 'web', 'mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)'],
    ['non-root-httpd', 'app', '(13)Permission denied: AH00099'],
    ['read-only', 'app', 'mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)'],
    ['read-only-httpd', 'app', '(30)Read-only file system: AH00099'],
    ['read-only-unprivileged', 'app', 'mkdir() "/tmp/proxy_temp" failed (30: Read-only file system)'],
    ['cache-only', 'app', 'open() "/var/run/nginx.pid" failed (30: Read-only file system)'],
    ['no-capabilities', 'app', 'chown("/var/cache/nginx/client_temp", 101) failed (1: Operation not permitted)'],
    ['typo', 'app', 'unknown directive "lisen" in /etc/nginx/conf.d/site.conf:2'],
    ['unclosed', 'app', 'unexpected end of file, expecting "}" in /etc/nginx/conf.d/site.conf:3'],
    ['no-upstream', 'app', 'host not found in upstream "backend:8080"'],
    ['no-main', 'app', 'open() "/etc/nginx/nginx.conf" failed (2: No such file or directory)'],
  ])('%s restarts and says why', (name, container, message) => {
    expect(summaryOf(name)?.restarts).toBeGreaterThan(0);
    // A container that has just restarted has not failed yet.
    const logs = `logs ${name} -c ${container}`;
    expect(cluster.kubectl(logs) || cluster.kubectl(`${logs} --previous`)).toContain(message);
  });

  it('leaves the port with the server that has it', () => {
    for (const name of ['clash', 'clash-httpd']) expect(summaryOf(name)).toMatchObject({ containers: 2, phase: 'Failed' });
    expect(cluster.kubectl('get pod clash -o jsonpath={.status.containerStatuses[0].restartCount}')).toBe('0');
    expect(['host-a', 'host-b'].filter((name) => summaryOf(name)?.restarts === 0)).toHaveLength(1);
    expect(cluster.kubectl('exec plain -- nginx')).toContain('still could not bind()');
  });

  it.each(['control', 'scratch', 'scratch-unprivileged', 'two-ports', 'logs', 'routes'])('is not %s, which has what it needs', (name) => {
    expect(summaryOf(name)).toMatchObject({ phase: 'Running', restarts: 0 });
  });

  it('is not nginx without `daemon off`, whose container completes', () => {
    expect(summaryOf('daemon')?.status).toBe('Completed');
  });
});

describe('a server bound to the loopback address', () => {
  it('answers inside its pod and refuses its Service', () => {
    expect(cluster.kubectl('exec loopback -c helper -- wget -qO- localhost:8000')).toContain('Directory listing');
    expect(get('loopback')).toContain('Connection refused');
  });

  it('fails its probes', () => {
    expect(summaryOf('loopback-echo')).toMatchObject({ status: 'Running', ready: 0 });
  });
});

describe('nginx', () => {
  it.each([
    ['returns', 'menu from returns\n'],
    ['main', 'main'],
    ['template/menu', 'rice /menu'],
    ['routes/exact', 'exact'],
    ['routes/exactly', 'prefix'],
    ['routes/item/7?size=large', 'item 7 large'],
    ['routes/api/', 'exact'],
    ['routes/remote', 'menu from returns\n'],
    ['routes/local/a?b=c', 'inner /inner/a?b=c'],
    ['--header=Host:other routes', 'other'],
  ])('answers %s as configured', (url, body) => {
    expect(get(url)).toBe(body);
  });

  it.each([
    ['routes/', 'Welcome to nginx!'],
    ['routes/files/index.html', 'Welcome to nginx!'],
    ['routes/app/deep/link', 'Welcome to nginx!'],
    ['routes/nothing', '404 Not Found'],
    ['routes/down', '502 Bad Gateway'],
    ['routes/loop', '502 Bad Gateway'],
    ['moved', 'Connection refused'],
  ])('answers %s with %s', (url, text) => {
    expect(get(url)).toContain(text);
  });

  it('redirects', () => {
    expect(cluster.kubectl('exec routes -- curl -sI routes/old')).toMatch(/301 Moved Permanently[^]*Location: http:\/\/routes\/exact/);
  });

  it('proxies for a client in its own pod', () => {
    expect(cluster.kubectl('exec routes -- curl -s localhost/remote')).toBe('menu from returns\n');
  });

  it('writes its logs to a volume, where a sidecar reads them', () => {
    shell('client', 'wget -qO- logs; wget -qO- logs/missing');
    shell('logs', 'curl -s localhost/index.html');
    const lines = cluster.kubectl('logs logs -c reader');
    expect(lines).toMatch(/^10\.244\.\S+ - - \[.+\] "GET \/ HTTP\/1\.1" 200 \d+ "-" "Wget" "-"\n.+ 404 .+\n127\.0\.0\.1 .+\n$/);
    expect(cluster.kubectl('logs logs -c web')).not.toContain('GET');
    expect(cluster.kubectl('exec logs -c reader -- cat /shared/error.log')).toContain('open() "/usr/share/nginx/html/missing" failed');
  });

  it.each([
    ['plain', '/var/run/nginx.pid'],
    ['scratch', '/run/nginx.pid'],
    ['control', '/tmp/nginx.pid'],
  ])('writes its PID file in %s', (name, path) => {
    expect(cluster.kubectl(`exec ${name} -- cat ${path}`)).toBe('1\n');
  });

  it('keeps its configuration until a valid one is reloaded', () => {
    const write = (text: string): string => `echo '${text}' > /etc/nginx/conf.d/default.conf`;
    expect(shell('plain', `${write('server { retrun 200; }')}; nginx -t; nginx -s reload`)).toContain('test failed');
    expect(shell('plain', `${write('server { return 200 new; }')}; curl -s localhost`)).toContain('Welcome to nginx!');
    shell('plain', 'nginx -s reload');
    expect(shell('plain', 'curl -s localhost')).toBe('new');
  });
});

it('kubia:v3 fails from its fifth request on', () => {
  expect(summaryOf('kubia')).toMatchObject({ status: 'Running', ready: 0, restarts: 0 });
  cluster.apply([pod('fresh', { image: 'luksa/kubia:v3' }, { nodeName: summaryOf('kubia')?.node })], 10);
  expect(shell('fresh', 'for i in 1 2 3 4 5; do curl -s localhost:8080; done')).toBe(
    `${'This is v3 running in pod fresh\n'.repeat(4)}Some internal error has occurred! This is pod fresh\n`,
  );
});

it.each([
  ['zone', 'date -d @0', 'Thu Jan  1 08:00:00 CST 1970'],
  ['zone', 'date -u -d @0 +%H%Z', '00UTC'],
  ['zone', 'date -d "2026-07-01 08:00" +%s%z', '1782864000+0800'],
  ['zone', 'TZ=Europe/Berlin date -d @1782864000 +%H%Z', '02CEST'],
  ['zone', 'TZ=America/New_York date -d @1767225600 +%H%Z', '19EST'],
  ['zone', 'TZ=Asia/Singapore date -d @1767225600 +%H%Z', '08+08'],
  ['client', 'TZ=Asia/Shanghai date -d @1767225600 +%H%z', '00+0000'],
  ['client', 'TZ=CST-8 date -d @1767225600 +%H%Z', '08CST'],
])('in %s, %s prints local time', (name, command, printed) => {
  expect(shell(name, command)).toBe(`${printed}\n`);
});

it('labels the pods whose configuration is not simulated, and only those', () => {
  expect(unsimulated('rewrite')).toEqual([{ kind: 'directive', name: 'rewrite' }]);
  expect(unsimulated('redis-config')).toEqual([{ kind: 'configuration', name: '/usr/local/etc/redis' }]);
  const labelled = cluster.host.fullUpdate().pods.filter(({ partlySimulated }) => partlySimulated);
  expect(labelled.map(({ name }) => name)).toEqual(['redis-config', 'rewrite']);
});
