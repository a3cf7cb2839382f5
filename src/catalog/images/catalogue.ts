// The catalogue of simulated images. Sizes are compressed sizes, as a registry serves them. Times and memory are rough estimates. lookup.ts
// handles images that are not listed.
import { INSTALLED } from './installed.ts';

export interface CatalogueImage {
  readonly repository: string;
  /** The tags known to exist. If stand-ins are enabled, tags.ts decides on the others. */
  readonly tags: RegExp;
  /** No other tag exists. */
  readonly hasOnlyListedTags?: boolean;
  /** The entry was generated for an image that is not in the catalogue. */
  readonly isStandIn?: boolean;
  readonly sizeBytes: number;
  /** `server` listens until stopped, `shell` exits immediately without a terminal, and `once` prints and exits. */
  readonly kind: 'server' | 'shell' | 'once';
  /** Whether args are passed to the image's program. Otherwise they replace it, as with CMD or docker-entrypoint scripts. */
  readonly entrypoint: boolean;
  readonly ports: readonly number[];
  /** The environment variable that overrides the port. */
  readonly portVariable?: string;
  /** The time from process start until a server listens or a `once` program exits. */
  readonly startMs: number;
  readonly memoryMi: number;
  /** The exit code and delay after the stop signal. If absent, the process ignores SIGTERM, like a PID 1 without a handler. */
  readonly stop?: { readonly exitCode: number; readonly afterMs: number };
  /** The HTTP paths that return 200. Others return 404. If absent, every path returns 200. */
  readonly httpPaths?: readonly string[];
  /** The CPU time of one request. Negligible if absent. */
  readonly requestMs?: number;
  /** The format of its access log, if it has one. */
  readonly accessLog?: 'nginx' | 'apache';
  /** The upstream to which it proxies every request. */
  readonly passesTo?: string;
  /** The image contains only the program: no shell, no tar. */
  readonly bare?: boolean;
  /** The image's contents are unknown, so any unknown program is assumed to exist and to be its server. */
  readonly bringsPrograms?: boolean;
  /** Its entrypoint, if the simulated shell implements that program. */
  readonly program?: string;
  /** The actor that runs in its containers. With `listens`, the actor reports its own ports. */
  readonly actor?: {
    readonly kind:
      | 'coredns'
      | 'dra-example-driver'
      | 'elasticsearch'
      | 'fluentd'
      | 'ingress-nginx'
      | 'kube-proxy'
      | 'nginx-gateway'
      | 'website-operator';
    readonly listens?: boolean;
    /** The actor computes the responses to HTTP requests. */
    readonly responds?: boolean;
  };
  /** The program exits with 1 unless one of these variables is set. */
  readonly requiresEnv?: readonly string[];
  /** The command, volumes and labels in the image's configuration, as Docker shows them. */
  readonly command?: readonly string[];
  readonly volumes?: readonly string[];
  readonly labels?: Readonly<Record<string, string>>;
  /** Its server listens, but does none of the real program's work. */
  readonly isPlaceholder?: boolean;
  /** Its configuration files are simulated. Those of other images that are based on nginx are unknown. */
  readonly isOfficialNginx?: boolean;
  /** Its default command is another program than a shell, although its kind is `shell`. */
  readonly opensNoShell?: boolean;
}

const ENTRYPOINT = 'docker-entrypoint.sh';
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

// Matches 1.0 to 1.31 with any patch level. Excludes 1.161, the deliberate typo in the rollout tutorial.
const NGINX_TAGS =
  /^(?:latest|stable|mainline|(?:stable-|mainline-)?alpine(?:-slim|-perl|-otel)?|perl|1(?:\.(?:\d|[12]\d|3[01])(?:\.\d{1,2})?)?(?:-(?:alpine|perl|bookworm|bullseye|trixie|otel|slim)[\w.-]*)?)$/;
const INDEX = ['/', '/index.html'] as const;

const POSTGRES_PASSWORD = ['POSTGRES_PASSWORD', 'POSTGRES_HOST_AUTH_METHOD', 'POSTGRES_PASSWORD_FILE'];
const BITNAMI_ANY = 'ALLOW_EMPTY_PASSWORD';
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

/** Images that need at least one of these environment variables to start. */
const REQUIRED: readonly (readonly [RegExp, readonly string[]])[] = [
  [/\/(?:postgis|pgvector|timescaledb)$/, POSTGRES_PASSWORD],
  [/\/bitnami\w*\/redis$/, ['REDIS_PASSWORD', BITNAMI_ANY]],
  [/\/bitnami\w*\/postgresql$/, ['POSTGRESQL_PASSWORD', 'POSTGRES_PASSWORD', BITNAMI_ANY]],
  [/\/bitnami\w*\/mysql$/, ['MYSQL_ROOT_PASSWORD', BITNAMI_ANY]],
  [/\/bitnami\w*\/mariadb$/, ['MARIADB_ROOT_PASSWORD', BITNAMI_ANY]],
];
/** Bitnami keeps only the newest version of its images here. It moved all others to `bitnamilegacy`. */
const NEWEST_ONLY = /^docker\.io\/bitnami\//;
/** These repositories have no `latest` tag. */
const VERSIONS_ONLY = /^docker\.elastic\.co\/|\/library\/(?:consul|vault)$/;

const installedTags = (repository: string): RegExp =>
  NEWEST_ONLY.test(repository) ? /^latest$/ : VERSIONS_ONLY.test(repository) ? /^\d[\w.-]*$/ : anyTag;

const INSTALLED_IMAGES = Object.entries(INSTALLED).flatMap(([prefix, images]) =>
  Object.entries(images).map(([name, [sizeMB, startMs, memoryMi, ...ports]]) => {
    const repository = prefix + name;
    const requiresEnv = REQUIRED.find(([pattern]) => pattern.test(repository))?.[1];
    return server(repository, installedTags(repository), sizeMB, ports, startMs, memoryMi, {
      entrypoint: !prefix.endsWith('/library/'),
      bringsPrograms: true,
      hasOnlyListedTags: VERSIONS_ONLY.test(repository),
      ...(requiresEnv && { requiresEnv }),
    });
  }),
);

export const CATALOGUE: readonly CatalogueImage[] = [
  server('docker.io/library/nginx', NGINX_TAGS, 72, [80], 120, 6, {
    httpPaths: INDEX,
    accessLog: 'nginx',
    stop: { exitCode: 0, afterMs: 120 },
    command: [`/${ENTRYPOINT}`, 'nginx', '-g', 'daemon off;'],
    labels: { maintainer: 'NGINX Docker Maintainers <docker-maint@nginx.com>' },
    isOfficialNginx: true,
  }),
  server('docker.io/nginxinc/nginx-unprivileged', NGINX_TAGS, 72, [8080], 120, 6, {
    httpPaths: INDEX,
    accessLog: 'nginx',
    isOfficialNginx: true,
  }),
  server('registry.k8s.io/nginx-slim', tags('alpine'), 86, [80], 120, 5, { httpPaths: INDEX, accessLog: 'nginx' }),
  server('docker.io/bprashanth/nginxhttps', anyTag, 55, [80, 443], 150, 6, { httpPaths: INDEX, accessLog: 'nginx' }),
  server('docker.io/library/httpd', tags(DEBIAN), 58, [80], 150, 9, {
    httpPaths: INDEX,
    accessLog: 'apache',
    command: ['httpd-foreground'],
  }),
  server('docker.io/library/caddy', tags('alpine|builder'), 20, [80, 443], 120, 12, { isPlaceholder: true }),
  server('docker.io/library/traefik', tags('alpine'), 52, [80], 300, 30, { entrypoint: true, isPlaceholder: true }),
  server('docker.io/library/redis', tags(DEBIAN), 52, [6379], 80, 8, { command: [ENTRYPOINT, 'redis-server'], volumes: ['/data'] }),
  server('docker.io/library/memcached', tags(DEBIAN), 33, [11211], 40, 5),
  server('docker.io/library/postgres', tags(DEBIAN), 158, [5432], 1800, 40, {
    stop: { exitCode: 0, afterMs: 400 },
    requiresEnv: POSTGRES_PASSWORD,
    command: [ENTRYPOINT, 'postgres'],
    volumes: ['/var/lib/postgresql/data'],
  }),
  server('docker.io/library/mysql', tags('oracle|debian|lts|innovation'), 240, [3306], 7000, 350, {
    stop: { exitCode: 0, afterMs: 1500 },
    requiresEnv: ['MYSQL_ROOT_PASSWORD', 'MYSQL_ALLOW_EMPTY_PASSWORD', 'MYSQL_RANDOM_ROOT_PASSWORD', 'MYSQL_ROOT_PASSWORD_FILE'],
    command: [ENTRYPOINT, 'mysqld'],
    volumes: ['/var/lib/mysql'],
  }),
  server('docker.io/library/mariadb', tags('noble|jammy|lts|ubi'), 118, [3306], 3000, 90, {
    stop: { exitCode: 0, afterMs: 800 },
    requiresEnv: ['MARIADB_ROOT_PASSWORD', 'MYSQL_ROOT_PASSWORD', 'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD', 'MARIADB_RANDOM_ROOT_PASSWORD'],
    command: [ENTRYPOINT, 'mariadbd'],
    volumes: ['/var/lib/mysql'],
  }),
  server('docker.io/library/mongo', tags('noble|jammy|focal|bionic|xenial'), 270, [27017], 1500, 160, {
    stop: { exitCode: 0, afterMs: 500 },
    command: [ENTRYPOINT, 'mongod'],
    volumes: ['/data/configdb', '/data/db'],
  }),
  server('docker.io/library/rabbitmq', tags('management|alpine'), 105, [5672, 15672], 5000, 130, {
    stop: { exitCode: 0, afterMs: 1500 },
    isPlaceholder: true,
  }),
  server('docker.io/library/wordpress', tags('php|apache|fpm'), 220, [80], 900, 60, { isPlaceholder: true }),
  server('docker.io/library/mongo-express', tags(DEBIAN), 60, [8081], 1200, 60, { isPlaceholder: true }),
  server('docker.io/library/tomcat', tags('jdk|jre|alpine'), 180, [8080], 1500, 110, {
    command: ['catalina.sh', 'run'],
    isPlaceholder: true,
  }),
  server('docker.io/library/adminer', tags('standalone|fastcgi'), 40, [8080], 150, 12, { isPlaceholder: true }),
  server('docker.io/library/phpmyadmin', tags('apache|fpm'), 200, [80], 500, 30, { isPlaceholder: true }),
  server('docker.io/library/registry', tags('alpine'), 10, [5000], 100, 12, { isPlaceholder: true }),
  server('registry.k8s.io/ingress-nginx/controller', anyTag, 105, [80, 443, 8443, 10254], 1200, 90, {
    entrypoint: true,
    actor: { kind: 'ingress-nginx' },
  }),
  server('ghcr.io/nginx/nginx-gateway-fabric', anyTag, 40, [8081, 8443, 9113], 1000, 40, {
    entrypoint: true,
    actor: { kind: 'nginx-gateway', listens: true },
  }),
  server('ghcr.io/nginx/nginx-gateway-fabric/nginx', anyTag, 60, [], 300, 12, { entrypoint: true }),
  server('ghcr.io/stefanprodan/podinfo', anyTag, 24, [9898, 9797, 9999], 100, 14),
  server('gcr.io/kuar-demo/kuard-amd64', anyTag, 8, [8080], 60, 8, { entrypoint: true, isPlaceholder: true }),
  server('docker.io/nginxdemos/hello', tags('plain-text'), 20, [80], 120, 6),
  server('docker.io/nginxdemos/nginx-hello', tags('plain-text'), 20, [8080], 120, 6),
  server('docker.io/prom/node-exporter', tags('distroless'), 13, [9100], 100, 12, { entrypoint: true, isPlaceholder: true }),
  server('quay.io/fluentd_elasticsearch/fluentd', anyTag, 60, [24224, 24231], 1500, 60, { entrypoint: true, isPlaceholder: true }),
  server('docker.io/fluent/fluentd', anyTag, 88, [24224], 1500, 60, { entrypoint: true, isPlaceholder: true }),
  server('docker.io/fluent/fluent-bit', tags('debug'), 38, [2020], 300, 15, { entrypoint: true, isPlaceholder: true }),
  server('docker.io/traefik/whoami', tags('alpine'), 3, [80], 20, 4, {
    entrypoint: true,
    bare: true,
    stop: { exitCode: 2, afterMs: 20 },
    portVariable: 'WHOAMI_PORT_NUMBER',
  }),
  server('docker.io/crccheck/hello-world', anyTag, 1.5, [8000], 20, 2, { entrypoint: true }),
  server('docker.io/hashicorp/http-echo', tags('alpine'), 4, [5678], 20, 4, { entrypoint: true, bare: true }),
  server('docker.io/kicbase/echo-server', tags('alpine'), 2, [8080], 20, 4, { entrypoint: true, portVariable: 'PORT' }),
  server('docker.io/prom/prometheus', tags('distroless'), 120, [9090], 900, 60, { entrypoint: true, isPlaceholder: true }),
  server('docker.io/grafana/grafana', tags('ubuntu'), 150, [3000], 2500, 80, { entrypoint: true, isPlaceholder: true }),
  server('docker.io/stefanprodan/podinfo', tags('alpine'), 24, [9898, 9999], 100, 14),
  server('registry.k8s.io/echoserver', tags('arm'), 43, [8080], 150, 6),
  server('registry.k8s.io/kubernetes-zookeeper', anyTag, 180, [2181, 2888, 3888], 2500, 120),
  server('registry.k8s.io/hpa-example', tags('arm'), 180, [80], 150, 12, { requestMs: 60 }),
  server('registry.k8s.io/e2e-test-images/agnhost', tags('arm'), 53, [80, 8080, 9376], 60, 10, { entrypoint: true }),
  server('registry.k8s.io/pause', tags('linux'), 0.32, [], 5, 0.3, { entrypoint: true, bare: true, stop: { exitCode: 0, afterMs: 10 } }),
  // CoreDNS keeps serving for its 5-second `lameduck` period, for clients that have not seen it leave yet.
  server('registry.k8s.io/coredns/coredns', tags('arm'), 20, [53, 8080, 8181, 9153], 300, 15, {
    entrypoint: true,
    bare: true,
    actor: { kind: 'coredns', listens: true },
    stop: { exitCode: 0, afterMs: 5_050 },
  }),
  server('registry.k8s.io/kube-proxy', tags('arm'), 28, [10_256, 10_249], 300, 15, {
    entrypoint: true,
    bare: true,
    actor: { kind: 'kube-proxy', listens: true },
  }),
  server('registry.k8s.io/dra-example-driver/dra-example-driver', tags('arm'), 45, [], 300, 20, { actor: { kind: 'dra-example-driver' } }),
  server('wheelhouse.dev/fluentd', anyTag, 60, [], 1500, 60, { entrypoint: true, actor: { kind: 'fluentd' } }),
  server('wheelhouse.dev/elasticsearch', anyTag, 90, [9200], 3000, 600, {
    entrypoint: true,
    actor: { kind: 'elasticsearch', listens: true, responds: true },
  }),
  server('wheelhouse.dev/website-operator', anyTag, 15, [], 200, 20, { entrypoint: true, bare: true, actor: { kind: 'website-operator' } }),
  server('gcr.io/google-samples/hello-app', tags('alpine'), 12, [8080], 60, 6, { portVariable: 'PORT' }),
  server('gcr.io/google-samples/hello-frontend', tags('arm'), 45, [80], 120, 6, { accessLog: 'nginx', passesTo: 'hello:80' }),
  nodeServer('gcr.io/google-samples/node-hello', tags('alpine'), 260, [8080], 300, 30),
  server('gcr.io/google-samples/gb-frontend', tags('arm'), 330, [80], 600, 30),
  // Excludes v10, which a tutorial uses to show a failed rollout.
  nodeServer('gcr.io/google-samples/kubernetes-bootcamp', /^(?:latest|v[12])$/, 84, [8080], 300, 30, { hasOnlyListedTags: true }),
  {
    repository: 'docker.io/polinux/stress',
    opensNoShell: true,
    tags: tags('arm'),
    sizeBytes: 4_000_000,
    kind: 'shell',
    entrypoint: false,
    ports: [],
    startMs: 5,
    memoryMi: 2,
  },
  { ...shell('docker.io/vish/stress', tags('arm'), 1.5, { opensNoShell: true }), entrypoint: true, program: 'stress' },
  shell('docker.io/library/centos', tags('centos'), 76, { command: ['/bin/bash'] }),
  shell('docker.io/library/busybox', tags('glibc|musl|uclibc|stable|unstable'), 2.2),
  shell('docker.io/library/alpine', tags('edge'), 3.8, { command: ['/bin/sh'] }),
  shell('docker.io/library/debian', tags(`${DEBIAN}|stable|testing|unstable|sid`), 49, { command: ['bash'] }),
  shell('registry.k8s.io/build-image/debian-base', tags('bookworm'), 31),
  shell('docker.io/library/ubuntu', tags('noble|jammy|focal|bionic|xenial|trusty|rolling|devel'), 30, { command: ['/bin/bash'] }),
  shell('docker.io/library/fedora', tags('rawhide'), 62, { command: ['/bin/bash'] }),
  shell('docker.io/library/bash', tags('alpine|devel'), 6),
  shell('docker.io/library/python', tags(DEBIAN), 360, { command: ['python3'], opensNoShell: true }),
  shell('docker.io/library/node', tags(`${DEBIAN}|lts|current`), 390, { command: [ENTRYPOINT, 'node'], opensNoShell: true }),
  shell('docker.io/library/golang', tags(DEBIAN), 300),
  shell('docker.io/library/perl', tags(`${DEBIAN}|threaded|stable`), 340, { opensNoShell: true }),
  shell('docker.io/library/ruby', tags(DEBIAN), 360, { opensNoShell: true }),
  shell('docker.io/library/openjdk', tags(`${DEBIAN}|jdk|jre|oracle|oraclelinux`), 240),
  shell('docker.io/library/eclipse-temurin', tags(`${DEBIAN}|jdk|jre|ubi|noble|jammy`), 230),
  ...['maven', 'gradle', 'amazoncorretto'].map((name) => shell(`docker.io/library/${name}`, anyTag, 250)),
  ...['rockylinux', 'almalinux', 'archlinux', 'oraclelinux'].map((name) => shell(`docker.io/library/${name}`, anyTag, 70)),
  ...TOOLS.map((name): CatalogueImage => ({ ...shell(name, anyTag, 60), kind: 'once', entrypoint: true })),
  shell('docker.io/radial/busyboxplus', anyTag, 5),
  shell('docker.io/curlimages/curl', tags('arm'), 9),
  shell('registry.k8s.io/busybox', tags('glibc'), 1.1),
  shell('registry.k8s.io/e2e-test-images/busybox', tags('arm'), 1.2),
  shell('registry.k8s.io/e2e-test-images/jessie-dnsutils', tags('arm'), 75),
  shell('docker.io/nicolaka/netshoot', tags('arm'), 200),
  {
    repository: 'docker.io/library/hello-world',
    command: ['/hello'],
    tags: tags('linux|nanoserver'),
    sizeBytes: 3_100,
    kind: 'once',
    entrypoint: false,
    ports: [],
    startMs: 10,
    memoryMi: 1,
  },
  {
    repository: 'registry.k8s.io/ingress-nginx/kube-webhook-certgen',
    tags: anyTag,
    sizeBytes: 20_000_000,
    kind: 'once',
    entrypoint: true,
    ports: [],
    startMs: 400,
    memoryMi: 10,
  },
  {
    repository: 'docker.io/docker/whalesay',
    tags: tags('arm'),
    sizeBytes: 85_000_000,
    kind: 'once',
    entrypoint: false,
    ports: [],
    startMs: 60,
    memoryMi: 2,
  },
  ...INSTALLED_IMAGES,
];
