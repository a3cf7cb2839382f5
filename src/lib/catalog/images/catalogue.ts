// The catalogue of simulated images. Sizes are compressed sizes, as a registry serves them. Times and memory are rough estimates. lookup.ts
// handles images that are not listed.
import { MARIADB_CHECKS, MONGO_CHECKS, MYSQL_CHECKS, POSTGRES_CHECKS } from './database-checks.ts';
import type { CatalogueImage } from './entry.ts';
import { INSTALLED } from './installed.ts';

export const ENTRYPOINT = 'docker-entrypoint.sh';
const MB = 1_000_000;
const VERSION = String.raw`v?\d+(?:\.\d+){0,3}`;
const tags = (variants: string): RegExp => new RegExp(`^(?:latest|(?:${VERSION})(?:-(?:${variants})[\\w.]*)*|(?:${variants})[\\w.-]*)$`);
const DEBIAN = 'alpine|slim|bookworm|bullseye|trixie|buster|stretch';
const QUICK = { exitCode: 0, afterMs: 80 };

function server(
  repository: string,
  tagPattern: RegExp,
  sizeMB: number,
  ports: readonly number[],
  startMs: number,
  memoryMi: number,
  more: Partial<CatalogueImage> = {},
): CatalogueImage {
  return {
    repository,
    tags: tagPattern,
    sizeBytes: Math.round(sizeMB * MB),
    kind: 'server',
    entrypoint: false,
    ports,
    startMs,
    memoryMi,
    stop: QUICK,
    ...more,
  };
}

/** Node.js as PID 1 ignores SIGTERM. */
function nodeServer(...args: Parameters<typeof server>): CatalogueImage {
  const { stop: _, ...image } = server(...args);
  return image;
}

function shell(repository: string, tagPattern: RegExp, sizeMB: number, more: Partial<CatalogueImage> = {}): CatalogueImage {
  return {
    repository,
    tags: tagPattern,
    sizeBytes: Math.round(sizeMB * MB),
    kind: 'shell',
    entrypoint: false,
    ports: [],
    startMs: 5,
    memoryMi: 1,
    ...more,
  };
}

function once(...args: Parameters<typeof shell>): CatalogueImage {
  return { ...shell(...args), kind: 'once' };
}

// Matches 1.0 to 1.31 with any patch level. Excludes 1.161, the deliberate typo in the rollout tutorial.
const NGINX_TAGS =
  /^(?:latest|stable|mainline|(?:stable-|mainline-)?alpine(?:-slim|-perl|-otel)?|perl|1(?:\.(?:\d|[12]\d|3[01])(?:\.\d{1,2})?)?(?:-(?:alpine|perl|bookworm|bullseye|trixie|otel|slim)[\w.-]*)?)$/;
const INDEX = ['/', '/index.html'] as const;

const anyTag = /^[\w.-]+$/;

/** Command-line tools, whose behaviour depends on their arguments. */
const TOOLS = [
  'docker.io/alpine/git',
  'docker.io/alpine/helm',
  'docker.io/alpine/k8s',
  'docker.io/amazon/aws-cli',
  'docker.io/bitnami/kubectl',
  'docker.io/google/cloud-sdk',
  'docker.io/rancher/kubectl',
  'quay.io/argoproj/argoexec',
  'registry.k8s.io/kubectl',
];

const INSTALLED_IMAGES = Object.entries(INSTALLED).flatMap(([prefix, images]) =>
  Object.entries(images).map(([name, [sizeMB, startMs, memoryMi, ...rest]]) => {
    const ports = rest.filter((each) => typeof each === 'number');
    const declared = rest.reduce<Partial<CatalogueImage>>((all, each) => (typeof each === 'number' ? all : { ...all, ...each }), {});
    const entrypoint = !prefix.endsWith('/library/');
    return server(prefix + name, anyTag, sizeMB, ports, startMs, memoryMi, { entrypoint, bringsPrograms: true, ...declared });
  }),
);

export const CATALOGUE: readonly CatalogueImage[] = [
  server('docker.io/library/nginx', NGINX_TAGS, 72, [80], 120, 6, {
    software: 'nginx',
    serverCommands: ['nginx', 'nginx-debug'],
    maxVersion: [1, 31],
    takesNoOptions: true,
    httpPaths: INDEX,
    accessLog: 'nginx',
    stop: { exitCode: 0, afterMs: 120 },
    command: [`/${ENTRYPOINT}`, 'nginx', '-g', 'daemon off;'],
    labels: { maintainer: 'NGINX Docker Maintainers <docker-maint@nginx.com>' },
    isOfficialNginx: true,
  }),
  server('docker.io/nginxinc/nginx-unprivileged', NGINX_TAGS, 72, [8080], 120, 6, {
    software: 'nginx-unprivileged',
    maxVersion: [1, 31],
    httpPaths: INDEX,
    accessLog: 'nginx',
    isOfficialNginx: true,
  }),
  server('registry.k8s.io/nginx-slim', tags('alpine'), 86, [80], 120, 5, {
    software: 'nginx-based',
    writesUnknownFiles: true,
    httpPaths: INDEX,
    accessLog: 'nginx',
  }),
  server('docker.io/bprashanth/nginxhttps', anyTag, 55, [80, 443], 150, 6, {
    software: 'nginx-based',
    writesUnknownFiles: true,
    httpPaths: INDEX,
    accessLog: 'nginx',
  }),
  server('docker.io/library/httpd', tags(DEBIAN), 58, [80], 150, 9, {
    software: 'httpd',
    serverCommands: ['httpd-foreground'],
    maxVersion: [2, 6],
    takesNoOptions: true,
    httpPaths: INDEX,
    accessLog: 'apache',
    command: ['httpd-foreground'],
  }),
  server('docker.io/library/caddy', tags('alpine|builder'), 20, [80, 443], 120, 12, {
    serverCommands: ['caddy'],
    maxVersion: [3],
    isPlaceholder: true,
  }),
  server('docker.io/library/traefik', tags('alpine'), 52, [80], 300, 30, {
    serverCommands: ['traefik'],
    maxVersion: [4],
    hasPrefixedVersions: true,
    entrypoint: true,
    isPlaceholder: true,
  }),
  server('docker.io/library/redis', tags(DEBIAN), 52, [6379], 80, 8, {
    software: 'redis',
    serverCommands: ['redis-server'],
    maxVersion: [9],
    command: [ENTRYPOINT, 'redis-server'],
    volumes: ['/data'],
  }),
  server('docker.io/library/memcached', tags(DEBIAN), 33, [11211], 40, 5, {
    software: 'memcached',
    serverCommands: ['memcached'],
    maxVersion: [1, 7],
    userName: 'memcache',
  }),
  server('docker.io/library/postgres', tags(DEBIAN), 158, [5432], 1800, 40, {
    software: 'postgres',
    serverCommands: ['postgres'],
    maxVersion: [20],
    stop: { exitCode: 0, afterMs: 400 },
    startChecks: POSTGRES_CHECKS,
    command: [ENTRYPOINT, 'postgres'],
    volumes: ['/var/lib/postgresql/data'],
  }),
  server('docker.io/library/mysql', tags('oracle|debian|lts|innovation'), 240, [3306], 7000, 350, {
    software: 'mysql',
    serverCommands: ['mysqld'],
    maxVersion: [27],
    stop: { exitCode: 0, afterMs: 1500 },
    startChecks: MYSQL_CHECKS,
    command: [ENTRYPOINT, 'mysqld'],
    volumes: ['/var/lib/mysql'],
  }),
  server('docker.io/library/mariadb', tags('noble|jammy|lts|ubi'), 118, [3306], 3000, 90, {
    software: 'mariadb',
    serverCommands: ['mariadbd'],
    maxVersion: [14],
    stop: { exitCode: 0, afterMs: 800 },
    startChecks: MARIADB_CHECKS,
    command: [ENTRYPOINT, 'mariadbd'],
    volumes: ['/var/lib/mysql'],
  }),
  server('docker.io/library/mongo', tags('noble|jammy|focal|bionic|xenial'), 270, [27017], 1500, 160, {
    software: 'mongo',
    serverCommands: ['mongod'],
    maxVersion: [9],
    stop: { exitCode: 0, afterMs: 500 },
    startChecks: MONGO_CHECKS,
    command: [ENTRYPOINT, 'mongod'],
    volumes: ['/data/configdb', '/data/db'],
  }),
  server('docker.io/library/rabbitmq', tags('management|alpine'), 105, [5672, 15672], 5000, 130, {
    software: 'rabbitmq',
    serverCommands: ['rabbitmq-server'],
    maxVersion: [5],
    stop: { exitCode: 0, afterMs: 1500 },
    isPlaceholder: true,
  }),
  server('docker.io/library/wordpress', tags('php|apache|fpm'), 220, [80], 900, 60, {
    software: 'php-apache',
    serverCommands: ['apache2-foreground'],
    maxVersion: [8],
    isPlaceholder: true,
  }),
  server('docker.io/library/mongo-express', tags(DEBIAN), 60, [8081], 1200, 60, { software: 'mongo-express', isPlaceholder: true }),
  server('docker.io/library/tomcat', tags('jdk|jre|alpine'), 180, [8080], 1500, 110, {
    software: 'tomcat',
    maxVersion: [12],
    takesNoOptions: true,
    command: ['catalina.sh', 'run'],
    isPlaceholder: true,
  }),
  server('docker.io/library/adminer', tags('standalone|fastcgi'), 40, [8080], 150, 12, { isPlaceholder: true }),
  server('docker.io/library/phpmyadmin', tags('apache|fpm'), 200, [80], 500, 30, { software: 'php-apache', isPlaceholder: true }),
  server('docker.io/library/registry', tags('alpine'), 10, [5000], 100, 12, { maxVersion: [3], isPlaceholder: true }),
  server('registry.k8s.io/ingress-nginx/controller', anyTag, 105, [80, 443, 8443, 10254], 1200, 90, {
    entrypoint: true,
    actor: { kind: 'ingress-nginx' },
  }),
  server('ghcr.io/nginx/nginx-gateway-fabric', anyTag, 40, [8081, 8443, 9113], 1000, 40, {
    software: 'nginx-gateway-fabric',
    entrypoint: true,
    actor: { kind: 'nginx-gateway', listens: true },
  }),
  server('ghcr.io/nginx/nginx-gateway-fabric/nginx', anyTag, 60, [], 300, 12, { software: 'nginx-copy', entrypoint: true }),
  server('ghcr.io/stefanprodan/podinfo', anyTag, 24, [9898, 9797, 9999], 100, 14, { software: 'podinfo', serverCommands: ['podinfo'] }),
  server('gcr.io/kuar-demo/kuard-amd64', anyTag, 8, [8080], 60, 8, { entrypoint: true, isPlaceholder: true }),
  server('docker.io/nginxdemos/hello', tags('plain-text'), 20, [80], 120, 6, { software: 'nginx-demo' }),
  server('docker.io/nginxdemos/nginx-hello', tags('plain-text'), 20, [8080], 120, 6, { software: 'nginx-demo-unprivileged' }),
  server('docker.io/prom/node-exporter', tags('distroless'), 13, [9100], 100, 12, { entrypoint: true, isPlaceholder: true }),
  server('quay.io/fluentd_elasticsearch/fluentd', anyTag, 60, [24224, 24231], 1500, 60, { entrypoint: true, isPlaceholder: true }),
  server('docker.io/fluent/fluentd', anyTag, 88, [24224], 1500, 60, { entrypoint: true, isPlaceholder: true }),
  server('docker.io/fluent/fluent-bit', tags('debug'), 38, [2020], 300, 15, { entrypoint: true, isPlaceholder: true }),
  server('docker.io/traefik/whoami', tags('alpine'), 3, [80], 20, 4, {
    software: 'whoami',
    serverCommands: ['whoami'],
    entrypoint: true,
    bare: true,
    stop: { exitCode: 2, afterMs: 20 },
    portVariable: 'WHOAMI_PORT_NUMBER',
  }),
  server('docker.io/crccheck/hello-world', anyTag, 1.5, [8000], 20, 2, { software: 'hello-world-page', entrypoint: true }),
  server('docker.io/hashicorp/http-echo', tags('alpine'), 4, [5678], 20, 4, { software: 'http-echo', entrypoint: true, bare: true }),
  server('docker.io/kicbase/echo-server', tags('alpine'), 2, [8080], 20, 4, { entrypoint: true, portVariable: 'PORT' }),
  server('docker.io/prom/prometheus', tags('distroless'), 120, [9090], 900, 60, {
    software: 'prometheus',
    serverCommands: ['prometheus'],
    entrypoint: true,
    isPlaceholder: true,
  }),
  server('docker.io/grafana/grafana', tags('ubuntu'), 150, [3000], 2500, 80, {
    serverCommands: ['grafana'],
    entrypoint: true,
    isPlaceholder: true,
  }),
  server('docker.io/stefanprodan/podinfo', tags('alpine'), 24, [9898, 9999], 100, 14, { software: 'podinfo' }),
  server('registry.k8s.io/echoserver', tags('arm'), 43, [8080], 150, 6, { software: 'echoserver', writesUnknownFiles: true }),
  server('registry.k8s.io/kubernetes-zookeeper', anyTag, 180, [2181, 2888, 3888], 2500, 120, { software: 'kubernetes-zookeeper' }),
  server('registry.k8s.io/hpa-example', tags('arm'), 180, [80], 150, 12, {
    software: 'hpa-example',
    writesUnknownFiles: true,
    requestMs: 60,
  }),
  server('registry.k8s.io/e2e-test-images/agnhost', tags('arm'), 53, [80, 8080, 9376], 60, 10, {
    software: 'agnhost',
    serverCommands: ['agnhost'],
    entrypoint: true,
  }),
  server('registry.k8s.io/pause', tags('linux'), 0.32, [], 5, 0.3, {
    software: 'pause',
    serverCommands: ['pause'],
    entrypoint: true,
    bare: true,
    stop: { exitCode: 0, afterMs: 10 },
  }),
  // CoreDNS keeps serving for its 5-second `lameduck` period, for clients that have not seen it leave yet.
  server('registry.k8s.io/coredns/coredns', tags('arm'), 20, [53, 8080, 8181, 9153], 300, 15, {
    software: 'coredns',
    serverCommands: ['coredns'],
    entrypoint: true,
    bare: true,
    actor: { kind: 'coredns', listens: true },
    stop: { exitCode: 0, afterMs: 5_050 },
  }),
  server('registry.k8s.io/kube-proxy', tags('arm'), 28, [10_256, 10_249], 300, 15, {
    software: 'kube-proxy',
    serverCommands: ['kube-proxy'],
    entrypoint: true,
    bare: true,
    actor: { kind: 'kube-proxy', listens: true },
  }),
  server('registry.k8s.io/dra-example-driver/dra-example-driver', tags('arm'), 45, [], 300, 20, {
    serverCommands: ['dra-example-kubeletplugin'],
    actor: { kind: 'dra-example-driver' },
  }),
  server('wheelhouse.dev/fluentd', anyTag, 60, [], 1500, 60, { entrypoint: true, actor: { kind: 'fluentd' } }),
  server('wheelhouse.dev/elasticsearch', anyTag, 90, [9200], 3000, 600, {
    entrypoint: true,
    actor: { kind: 'elasticsearch', listens: true, responds: true },
  }),
  server('wheelhouse.dev/website-operator', anyTag, 15, [], 200, 20, { entrypoint: true, bare: true, actor: { kind: 'website-operator' } }),
  server('gcr.io/google-samples/hello-app', tags('alpine'), 12, [8080], 60, 6, { software: 'hello-app', portVariable: 'PORT' }),
  server('gcr.io/google-samples/hello-frontend', tags('arm'), 45, [80], 120, 6, {
    writesUnknownFiles: true,
    accessLog: 'nginx',
    passesTo: 'hello:80',
  }),
  nodeServer('gcr.io/google-samples/node-hello', tags('alpine'), 260, [8080], 300, 30, { software: 'node-hello' }),
  server('gcr.io/google-samples/gb-frontend', tags('arm'), 330, [80], 600, 30, { software: 'guestbook' }),
  // Excludes v10, which a tutorial uses to show a failed rollout.
  nodeServer('gcr.io/google-samples/kubernetes-bootcamp', /^(?:latest|v[12])$/, 84, [8080], 300, 30, {
    software: 'kubernetes-bootcamp',
    hasOnlyListedTags: true,
  }),
  shell('docker.io/polinux/stress', tags('arm'), 4, { opensNoShell: true, memoryMi: 2 }),
  shell('docker.io/vish/stress', tags('arm'), 1.5, { opensNoShell: true, entrypoint: true, program: 'stress' }),
  shell('docker.io/library/centos', tags('centos'), 76, { maxVersion: [8], command: ['/bin/bash'] }),
  shell('docker.io/library/busybox', tags('glibc|musl|uclibc|stable|unstable'), 2.2, { software: 'busybox', maxVersion: [1, 39] }),
  shell('docker.io/library/alpine', tags('edge'), 3.8, { software: 'alpine', maxVersion: [3, 26], command: ['/bin/sh'] }),
  shell('docker.io/library/debian', tags(`${DEBIAN}|stable|testing|unstable|sid`), 49, {
    software: 'debian',
    maxVersion: [14],
    command: ['bash'],
  }),
  shell('registry.k8s.io/build-image/debian-base', tags('bookworm'), 31),
  shell('docker.io/library/ubuntu', tags('noble|jammy|focal|bionic|xenial|trusty|rolling|devel'), 30, {
    software: 'debian',
    maxVersion: [27],
    command: ['/bin/bash'],
  }),
  shell('docker.io/library/fedora', tags('rawhide'), 62, { command: ['/bin/bash'] }),
  shell('docker.io/library/bash', tags('alpine|devel'), 6, { optionsProgram: 'bash' }),
  shell('docker.io/library/python', tags(DEBIAN), 360, {
    software: 'python',
    maxVersion: [3, 16],
    command: ['python3'],
    opensNoShell: true,
  }),
  shell('docker.io/library/node', tags(`${DEBIAN}|lts|current`), 390, {
    maxVersion: [28],
    optionsProgram: 'node',
    command: [ENTRYPOINT, 'node'],
    opensNoShell: true,
  }),
  shell('docker.io/library/golang', tags(DEBIAN), 300, { maxVersion: [1, 29] }),
  shell('docker.io/library/perl', tags(`${DEBIAN}|threaded|stable`), 340, { maxVersion: [5, 46], opensNoShell: true }),
  shell('docker.io/library/ruby', tags(DEBIAN), 360, { maxVersion: [4], opensNoShell: true }),
  shell('docker.io/library/openjdk', tags(`${DEBIAN}|jdk|jre|oracle|oraclelinux`), 240),
  shell('docker.io/library/eclipse-temurin', tags(`${DEBIAN}|jdk|jre|ubi|noble|jammy`), 230),
  ...['maven', 'gradle', 'amazoncorretto'].map((name) => shell(`docker.io/library/${name}`, anyTag, 250)),
  ...['rockylinux', 'almalinux', 'archlinux', 'oraclelinux'].map((name) => shell(`docker.io/library/${name}`, anyTag, 70)),
  ...TOOLS.map((name) => once(name, anyTag, 60, { entrypoint: true })),
  shell('docker.io/radial/busyboxplus', anyTag, 5),
  shell('docker.io/curlimages/curl', tags('arm'), 9),
  shell('registry.k8s.io/busybox', tags('glibc'), 1.1, { software: 'busybox' }),
  shell('registry.k8s.io/e2e-test-images/busybox', tags('arm'), 1.2, { software: 'busybox' }),
  shell('registry.k8s.io/e2e-test-images/jessie-dnsutils', tags('arm'), 75),
  shell('docker.io/nicolaka/netshoot', tags('arm'), 200),
  once('docker.io/library/hello-world', tags('linux|nanoserver'), 0.0031, { software: 'hello-world', command: ['/hello'], startMs: 10 }),
  once('registry.k8s.io/ingress-nginx/kube-webhook-certgen', anyTag, 20, {
    software: 'kube-webhook-certgen',
    entrypoint: true,
    startMs: 400,
    memoryMi: 10,
  }),
  once('docker.io/docker/whalesay', tags('arm'), 85, { startMs: 60, memoryMi: 2 }),
  ...INSTALLED_IMAGES,
];

/** The commands that run a server in the foreground. It listens on its image's ports. */
export const SERVER_COMMANDS: ReadonlySet<string> = new Set([
  ENTRYPOINT,
  ...CATALOGUE.flatMap(({ serverCommands = [] }) => serverCommands),
]);
