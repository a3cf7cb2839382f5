// The contents of well-known base images. Builds and containers see exactly these programs and paths.
import { memoize } from '#lib/base/memoize.ts';
import { parseImage } from '#lib/catalog/images/reference.ts';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import { PROCPS, SYSTEMS, within, wordsOf } from './systems.ts';
import type { Contents, Family } from './systems.ts';

interface Entry extends Contents {
  /** The distribution, unless the tag names another. Defaults to Debian. */
  readonly family?: Family;
  /** Without `slim` or `alpine` in the tag, the image has compilers, git and download tools. */
  readonly hasBuildTools?: boolean;
  /** Further contents, by tag. */
  readonly variants?: readonly (readonly [RegExp, Contents])[];
  /** `NAME=VALUE` words. The directories in PATH come before the usual ones. */
  readonly env?: string;
  readonly workingDir?: string;
  readonly entrypoint?: string;
  /** The interactive program that it runs by default, if that is not sh. */
  readonly prompt?: string;
}

export interface BaseImage extends Pick<Entry, 'workingDir' | 'prompt'> {
  /** The repository, without `docker.io/library/`. */
  readonly name: string;
  readonly tag: string;
  readonly family: Family;
  readonly programs: ReadonlySet<string>;
  readonly paths: readonly string[];
  readonly users: readonly string[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
  readonly entrypoint: readonly string[];
}

export const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

const NOT_ALPINE = /^(?!.*alpine)/;
const CERTIFICATES = 'openssl update-ca-certificates';
const DOWNLOADERS = `${CERTIFICATES} curl gpg wget`;
const BUILD_TOOLS = `${DOWNLOADERS} ${PROCPS} ar autoconf automake bzip2 c++ cc file g++ gcc git hg ld make patch pkg-config python3 scp ssh
  ssh-keygen ssh-keyscan strip svn unzip xz`;
const JDK = 'jar jarsigner javac javadoc jcmd jdeps jlink jmap jps jshell jstack';
const ENTRYPOINT = 'docker-entrypoint.sh gosu';
const DATABASE_PATHS = 'docker-entrypoint-initdb.d/ entrypoint.sh';
/** For images whose system directories are not listed in detail. */
const UNLISTED = 'etc/* opt/* usr/local/* usr/src/* var/* var/lib/* var/log/* docker-entrypoint.sh entrypoint.sh';

const RED_HAT: Entry = { family: 'redhat', prompt: 'bash', programs: `${PROCPS} less ping python python3 systemctl vi xz` };
const JAVA: Entry = {
  programs: `${CERTIFICATES} java keytool`,
  paths: 'opt/java/* usr/java/* usr/local/openjdk-8/* usr/local/openjdk-11/*',
  variants: [
    [/^(?!.*jre)/, { programs: JDK }],
    [/^(?!.*(?:alpine|slim))/, { programs: `${DOWNLOADERS} ${PROCPS} unzip` }],
  ],
  env: 'JAVA_HOME=/opt/java/openjdk',
};
const NGINX: Entry = {
  programs: `${CERTIFICATES} curl envsubst nginx nginx-debug`,
  paths: `docker-entrypoint.sh docker-entrypoint.d/* usr/share/nginx/html/50x.html var/cache/nginx/ var/log/nginx/access.log
    var/log/nginx/error.log ${within('etc/nginx', 'conf.d/ fastcgi_params mime.types modules/* scgi_params uwsgi_params')}`,
  users: 'nginx:101:/nonexistent',
  variants: [
    [/perl/, { programs: 'perl' }],
    [/alpine/, { paths: 'etc/nginx/fastcgi.conf' }],
  ],
};
const PHP: Entry = {
  programs: `${CERTIFICATES} curl docker-php-entrypoint docker-php-ext-configure docker-php-ext-enable docker-php-ext-install docker-php-source
    pear pecl php php-config phpize xz`,
  paths: 'usr/src/* var/www/html/',
  users: 'www-data:33:/var/www',
  env: 'PHP_INI_DIR=/usr/local/etc/php',
  variants: [
    [NOT_ALPINE, { programs: 'autoconf g++ gcc make' }],
    [/fpm/, { programs: 'php-fpm' }],
    [
      /apache/,
      { programs: `${PROCPS} a2dissite a2enconf a2enmod a2ensite apache2 apache2-foreground apache2ctl apachectl`, paths: 'etc/apache2/*' },
    ],
  ],
};
const PHP_SITE: Entry = {
  programs: `${PHP.programs} ${PROCPS} ${ENTRYPOINT} a2enmod apache2-foreground apache2ctl php-fpm`,
  paths: UNLISTED,
};
const MYSQL: Entry = {
  programs: `${ENTRYPOINT} openssl mysql mysql_upgrade mysqladmin mysqlbinlog mysqlcheck mysqld mysqld_safe mysqldump mysqlsh mysqlslap`,
  paths: `${DATABASE_PATHS} etc/my.cnf etc/my.cnf.d/ etc/mysql/* var/lib/mysql/* var/run/mysqld/*`,
  users: 'mysql:999:/var/lib/mysql',
};
const DOTNET: Entry = { programs: `${CERTIFICATES} dotnet`, users: 'app:1654:/home/app', env: 'APP_UID=1654' };
const DISTROLESS: Entry = {
  family: 'empty',
  paths: 'etc/ssl/* lib/* tmp/ usr/lib/* usr/share/* var/*',
  users: 'nobody:65534:/nonexistent nonroot:65532:/home/nonroot',
  variants: [[/^debug/, { paths: 'busybox/*' }]],
};

const IMAGES: Readonly<Record<string, Entry>> = {
  scratch: { family: 'empty' },
  busybox: { family: 'busybox' },
  alpine: { family: 'alpine' },
  debian: { prompt: 'bash' },
  ubuntu: {
    prompt: 'bash',
    programs: PROCPS,
    paths: 'etc/lsb-release',
    variants: [[/^(?:latest|noble|rolling|2[3-9])/, { users: 'ubuntu:1000:/home/ubuntu' }]],
  },
  ...Object.fromEntries(wordsOf('centos fedora rockylinux almalinux oraclelinux amazonlinux').map((name) => [name, RED_HAT])),
  bash: { family: 'alpine', prompt: 'bash', programs: 'bash' },
  'curlimages/curl': { family: 'alpine', programs: 'curl', paths: 'entrypoint.sh', users: 'curl_user:100:/home/curl_user' },
  'buildpack-deps': { hasBuildTools: true, prompt: 'bash' },
  gcc: { hasBuildTools: true, prompt: 'bash' },
  python: { hasBuildTools: true, prompt: 'python3', programs: `${CERTIFICATES} idle pip pip3 pydoc python python3` },
  node: {
    hasBuildTools: true,
    prompt: 'node',
    programs: 'corepack docker-entrypoint.sh node nodejs npm npx yarn yarnpkg',
    users: 'node:1000:/home/node',
  },
  golang: {
    hasBuildTools: true,
    programs: `${CERTIFICATES} go gofmt`,
    paths: 'go/bin/ go/src/ usr/local/go/*',
    env: 'PATH=/go/bin:/usr/local/go/bin GOPATH=/go',
    workingDir: '/go',
  },
  rust: { hasBuildTools: true, programs: 'cargo cc gcc rustc rustup', paths: 'usr/local/cargo/* usr/local/rustup/*' },
  ruby: {
    hasBuildTools: true,
    prompt: 'irb',
    programs: `${CERTIFICATES} bundle bundler erb gem irb rake ruby`,
    paths: 'usr/local/bundle/*',
  },
  perl: { hasBuildTools: true, prompt: 'perl', programs: 'cpan cpanm make perl' },
  php: PHP,
  java: JAVA,
  openjdk: JAVA,
  'eclipse-temurin': JAVA,
  amazoncorretto: { ...JAVA, family: 'redhat' },
  maven: { ...JAVA, programs: `${JAVA.programs} bash curl git mvn` },
  gradle: { ...JAVA, programs: `${JAVA.programs} git gradle`, users: 'gradle:1000:/home/gradle', workingDir: '/home/gradle' },
  tomcat: {
    ...JAVA,
    programs: `${JAVA.programs} catalina.sh shutdown.sh startup.sh`,
    paths: `${JAVA.paths} usr/local/tomcat/* usr/local/tomcat/webapps/*`,
    env: `${JAVA.env} CATALINA_HOME=/usr/local/tomcat`,
    workingDir: '/usr/local/tomcat',
  },
  'mcr.microsoft.com/dotnet/sdk': { ...DOTNET, programs: `${DOTNET.programs} curl git wget` },
  'mcr.microsoft.com/dotnet/aspnet': DOTNET,
  'mcr.microsoft.com/dotnet/runtime': DOTNET,
  distroless: DISTROLESS,
  'distroless/java': { ...DISTROLESS, programs: 'java', entrypoint: 'java -jar' },
  'distroless/nodejs': { ...DISTROLESS, programs: 'node', paths: `${DISTROLESS.paths} nodejs/bin/node`, entrypoint: 'node' },
  'distroless/python': { ...DISTROLESS, programs: 'python python3', entrypoint: 'python3' },
  nginx: NGINX,
  'nginxinc/nginx-unprivileged': NGINX,
  httpd: {
    programs: `${CERTIFICATES} ab apachectl htpasswd httpd httpd-foreground`,
    paths: within('usr/local/apache2', 'bin/* cgi-bin/* conf/* htdocs/ logs/* modules/*'),
    users: 'www-data:33:/var/www',
    workingDir: '/usr/local/apache2',
  },
  redis: {
    programs: `${ENTRYPOINT} redis-benchmark redis-check-aof redis-check-rdb redis-cli redis-sentinel redis-server`,
    paths: 'data/',
    users: 'redis:999:/data',
    workingDir: '/data',
  },
  postgres: {
    programs: `${ENTRYPOINT} bash createdb createuser dropdb dropuser initdb less openssl pg_basebackup pg_ctl pg_dump pg_dumpall pg_isready
      pg_restore pgbench postgres psql vacuumdb`,
    paths: `${DATABASE_PATHS} var/lib/postgresql/* var/run/postgresql/*`,
    users: 'postgres:999:/var/lib/postgresql',
  },
  mysql: { ...MYSQL, family: 'redhat' },
  mariadb: { ...MYSQL, programs: `${MYSQL.programs} ${PROCPS} healthcheck.sh mariadb mariadb-admin mariadb-backup mariadb-dump mariadbd` },
  mongo: {
    programs: `${ENTRYPOINT} ${PROCPS} jq mongo mongod mongodump mongoexport mongoimport mongorestore mongos mongosh mongostat`,
    paths: `${DATABASE_PATHS} data/configdb/* data/db/*`,
    users: 'mongodb:999:/data/db',
  },
  memcached: { programs: 'docker-entrypoint.sh memcached', users: 'memcache:11211:/home/memcache' },
  rabbitmq: {
    programs: `${ENTRYPOINT} ${PROCPS} erl rabbitmq-diagnostics rabbitmq-plugins rabbitmq-queues rabbitmq-server rabbitmqadmin rabbitmqctl`,
    paths: UNLISTED,
    users: 'rabbitmq:999:/var/lib/rabbitmq',
  },
  wordpress: PHP_SITE,
  phpmyadmin: PHP_SITE,
};

/** The programs that some image is known to have. Every image that has one of them lists it. */
export const LISTED_PROGRAMS: ReadonlySet<string> = new Set(
  [...Object.values(SYSTEMS), ...Object.values(IMAGES), { programs: BUILD_TOOLS }].flatMap(({ programs }) => wordsOf(programs)),
);

function nameOf(repository: string): string {
  const [, language] = /\/distroless\/(?:(java|nodejs|python)|static|base|cc)/.exec(repository) ?? [];
  if (repository.includes('/distroless/')) return language === undefined ? 'distroless' : `distroless/${language}`;
  return repository.replace(/^docker\.io\/(?:library\/)?|^registry\.k8s\.io\/(?:e2e-test-images\/)?(?=busybox$)/, '');
}

function familyOf(name: string, tag: string, { family = 'debian' }: Entry): Family {
  if (family === 'empty') return tag.startsWith('debug') ? 'busybox' : family;
  if (tag.includes('alpine')) return 'alpine';
  if (/slim|debian|stretch|buster|bullseye|bookworm|trixie/.test(tag) && name !== 'oraclelinux') return 'debian';
  if (name === 'mysql' && /^5\.(?:[56]|7\.[123]?\d$)/.test(tag)) return 'debian';
  const isOracleJava = name === 'openjdk' && !/^(?:[7-9]|1[01])(?!\d)/.test(tag);
  return isOracleJava || /ubi|oracle|corretto/.test(tag) ? 'redhat' : family;
}

function describe(name: string, tag: string, entry: Entry): BaseImage {
  const family = familyOf(name, tag, entry);
  const parts: readonly Contents[] = [
    SYSTEMS[family],
    entry,
    ...(entry.variants ?? []).flatMap(([tags, contents]) => (tags.test(tag) ? [contents] : [])),
    ...(entry.hasBuildTools && !/slim|alpine/.test(tag) ? [{ programs: BUILD_TOOLS, paths: 'etc/ssh/*' }] : []),
  ];
  const all = (field: keyof Contents): readonly string[] => parts.flatMap((part) => wordsOf(part[field]));
  const env = wordsOf(entry.env).map((word) => {
    const [variable = '', value = ''] = word.split('=');
    return { name: variable, value: variable === 'PATH' ? `${value}:${DEFAULT_PATH}` : value };
  });
  const workingDir = name === 'php' && /apache|fpm/.test(tag) ? '/var/www/html' : entry.workingDir;
  return {
    name,
    tag,
    family,
    programs: new Set(all('programs')),
    paths: all('paths'),
    users: all('users'),
    env,
    entrypoint: wordsOf(entry.entrypoint),
    ...(workingDir !== undefined && { workingDir }),
    ...(entry.prompt !== undefined && { prompt: entry.prompt }),
  };
}

const lookUp = memoize((image: string): { readonly base?: BaseImage } => {
  const reference = parseImage(image);
  // A digest alone does not tell the variant.
  if (typeof reference === 'string' || (reference.tag === '' && reference.digest !== '')) return {};
  const name = image === 'scratch' ? image : nameOf(pulledImage(image).repository);
  const entry = Object.hasOwn(IMAGES, name) ? IMAGES[name] : undefined;
  return entry ? { base: describe(name, reference.tag || 'latest', entry) } : {};
});

/** Returns undefined for an image whose contents are not known. */
export const baseImageOf = (image: string): BaseImage | undefined => lookUp(image).base;
