// Finds the addresses in the value of a setting: URLs, connection strings, `host:port` and bare names.
import type { Entry } from './entry.ts';

export type Engine = 'mysql' | 'postgres' | 'mongo' | 'redis';

export interface Login {
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  readonly database?: string | undefined;
  /** The database in which MongoDB looks the user up. */
  readonly authSource?: string | undefined;
}

export interface Address extends Login {
  readonly host: string;
  /** Undefined unless the value has one. */
  readonly port: number | undefined;
  /** In lower case and without a driver, so `jdbc:mysql` and `mysql+pymysql` are both `mysql`. Empty if the value is no URL. */
  readonly scheme: string;
  /** The path of a URL, such as `/api`. */
  readonly path?: string;
  /** The program almost certainly calls the address. Otherwise the value only looks like one. */
  readonly isCertain: boolean;
}

/** Spring's `lb://orders` names a program in a registry, such as Nacos or Eureka, and not in DNS. */
export const REGISTRY_SCHEME = 'lb';

export const SCHEME_PORTS: Readonly<Record<string, number>> = {
  http: 80,
  ws: 80,
  https: 443,
  wss: 443,
  mysql: 3306,
  mariadb: 3306,
  postgres: 5432,
  postgresql: 5432,
  mongodb: 27_017,
  redis: 6379,
  amqp: 5672,
};

/** Settings about the program's own address, or about who may call it. */
const NOT_CALLED =
  /\b(?:cors|origins?|allowed|trusted|whitelist|redirect|callback|listen|listeners?|bind|advertised?|no proxy|virtual|domain|image|issuer|character set|collation|certs?|certificates?|sans?|dns names?|common name)\b|\b(?:frontend|front|client|site|root) ur[li]$/;
/** The variables that a front end's build puts into its pages, except those for its development server's proxy. */
const FOR_BROWSER = /^(?:react app|vue app|vite|ng app|(?:next|nuxt|expo) public)\b(?!.*\b(?:proxy|target|internal)\b)/;
/** Settings that a browser may use in place of the program. */
const MAY_BE_FOR_BROWSER = /\b(?:public|external|browser)\b/;
const CREDENTIAL = /(?:password|passwd|pass|pwd|secret|token|key|user|username)$/;
const NAMES_ADDRESS =
  /(?:hosts?|host ?name|addrs?|address(?:es)?|ur[li]s?|endpoints?|dsn|\bservers?|\bbrokers?|\bnodes|\bseeds|\bupstream|\btargets|\bconnection ?string)(?: \d+)?$/;
const MAY_NAME_HOST = /\b(?:service|svc|service name|backend|api|ip|connect|replicaof|slaveof)$/;

/** Settings that name something other than a server, although a Service may have the same name. */
const NAMES_OTHER_THING =
  /\b(?:name|id|app|application|role|tier|component|mode|env|environment|profiles?|active|schema|namespace|queue|topic|exchange|group|bucket|index|table|collection|prefix|label|tag|title|dir|path)$/;

const HOST_AND_PORT = /^([a-z\d](?:[\w.-]*[a-z\d.])?)(?::(\d{1,5}))?$/i;
/** `jdbc:mysql://user:password@a:3306,b:3306/shop?useSSL=false` */
const URL_PARTS =
  /\b([a-z][a-z\d]*)(?:\+\w+)?:\/\/\/?(?:([^\s/:@]*)(?::(?!\d+[/;,])([^\s?]*))?@)?([^\s/?;"'<>@]+)(?:\/([^\s?;,"']*))?([?;][^\s"']*)?/gi;
/** Go's `user:password@tcp(db:3306)/shop` */
const GO_DSN = /^([^:@\s]*)(?::(.*))?@(?:tcp)?\(([^)]+)\)\/([^?]*)/;
/** One pair of `Server=db;Database=shop`, of `host=db dbname=shop`, or of a URL's query. */
const KEYWORD = /(?:^|[;?&\s:])(user id|data source|initial catalog|\w+) ?= ?([^;&\s]*)/gi;

/** Splits a name into words in lower case: `DB_HOST`, `db.host` and `dbHost` all become `db host`. */
export function wordsOfName(name: string): string {
  return name
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .replaceAll(/[^a-z\d]+/gi, ' ')
    .trim()
    .toLowerCase();
}

export const isForBrowser = (name: string): boolean => /^[A-Z\d_]+$/.test(name) && FOR_BROWSER.test(wordsOfName(name));

/** Whether a variable may hold a host although its name does not say so. `REDIS` may, and `APP_NAME` or `DB_USER` may not. */
export function mayHoldHost(name: string): boolean {
  const words = wordsOfName(name);
  return ![NOT_CALLED, CREDENTIAL, NAMES_OTHER_THING].some((pattern) => pattern.test(words));
}

function keywordsIn(text: string): (...names: readonly string[]) => string | undefined {
  const pairs = [...text.matchAll(KEYWORD)];
  return (...names) => pairs.find(([, name = '']) => names.includes(name.toLowerCase()))?.[2];
}

function loginIn(text: string): Login {
  const valueOf = keywordsIn(text);
  return {
    user: valueOf('user', 'username', 'uid', 'user id'),
    password: valueOf('password', 'pwd'),
    database: valueOf('database', 'dbname', 'initial catalog'),
  };
}

function hostsIn(list: string, rest: Omit<Address, 'host' | 'port'>): readonly Address[] {
  return list.split(',').flatMap((text) => {
    const [, host, port] = HOST_AND_PORT.exec(text) ?? [];
    // A number or a version is no host.
    const isHost = host !== undefined && (/[a-z]/i.test(host) || host.split('.').length === 4);
    return isHost ? { ...rest, host, port: port === undefined ? undefined : Number(port) } : [];
  });
}

function urlsIn(value: string, isCertain: boolean): readonly Address[] {
  // In a list of URLs, a comma also separates the hosts of one URL.
  const separated = value.replaceAll(/,(?=[a-z]+:\/\/)/gi, ' ');
  return [...separated.matchAll(URL_PARTS)].flatMap(([, protocol = '', user, password, hosts = '', path, query = '']) => {
    const scheme = protocol.toLowerCase();
    if (['file', 'unix', 'sqlite', 's3', 'gs', 'classpath'].includes(scheme)) return [];

    const given = loginIn(query);
    const database = /createDatabaseIfNotExist=true/i.test(query) ? '' : path || given.database;
    // A MongoDB URL's user belongs to the database in its path, unless an option names another.
    const authSource = scheme === 'mongodb' && user ? (keywordsIn(query)('authsource') ?? (path || undefined)) : undefined;
    const login = { user: user || given.user, password: password ?? given.password, database, ...(authSource && { authSource }) };
    // nginx appends its own variables, as in `http://api:8080$request_uri`.
    return hostsIn(hosts.replace(/(?<=\w)\$[a-z_]+$|[)\]},]+$/, ''), {
      ...login,
      scheme,
      isCertain: isCertain && scheme !== REGISTRY_SCHEME,
      path: `/${path ?? ''}`,
    });
  });
}

function connectionStringIn(value: string, isCertain: boolean): readonly Address[] {
  const [, user, password, hosts, database] = GO_DSN.exec(value) ?? [];
  if (hosts) return hostsIn(hosts, { user, password, database, scheme: 'mysql', isCertain });

  const valueOf = keywordsIn(value);
  // SQL Server writes `Server=tcp:db,1433`.
  const [host, port = valueOf('port')] = valueOf('host', 'server', 'data source')?.replace(/^tcp:/, '').split(',') ?? [];
  return host ? hostsIn(port ? `${host}:${port}` : host, { ...loginIn(value), scheme: '', isCertain }) : [];
}

export function addressesIn({ name, value, role }: Pick<Entry, 'name' | 'value' | 'role'>): readonly Address[] {
  const words = wordsOfName(name);
  if (role !== 'address' && (NOT_CALLED.test(words) || CREDENTIAL.test(words))) return [];

  const isUsed = role !== 'mention' && !MAY_BE_FOR_BROWSER.test(words);
  const namesAddress = role === 'address' || NAMES_ADDRESS.test(words);
  const text = value.trim();
  if (text.includes('://')) return urlsIn(text, isUsed && (namesAddress || /^\S+$/.test(text)));
  if (/=|@(?:tcp)?\(/.test(text)) {
    const addresses = connectionStringIn(text, isUsed);
    if (addresses.length > 0) return addresses;
  }

  const items = text.split(/[\s,;"'[\]]+/).filter(Boolean);
  const isList = items.length === 1 || text.includes(',');
  return items
    .flatMap((item) => hostsIn(item.replace(/(?<=\w)\/.*/, ''), { scheme: '', isCertain: isUsed && namesAddress && isList }))
    .filter(({ port }) => port !== undefined || (isList && (namesAddress || MAY_NAME_HOST.test(words))));
}
