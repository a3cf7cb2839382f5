// The checks that the entrypoint scripts of database images make on their variables, with the errors that they log.
import type { StartCheck } from './entry.ts';

const listed = (names: readonly string[]): readonly string[] => names.map((name) => `    - ${name}`);
const withFiles = (...names: readonly string[]): readonly string[] => names.flatMap((name) => [name, `${name}_FILE`]);

const MYSQL_ERROR = '{timestamp} [ERROR] [Entrypoint]:';

function missingRootPassword(accepted: readonly string[], suggested: readonly string[]): StartCheck {
  return {
    unset: accepted,
    isOfSetUp: true,
    lines: [
      `${MYSQL_ERROR} Database is uninitialized and password option is not specified`,
      '    You need to specify one of the following as an environment variable:',
      ...listed(suggested),
    ],
  };
}

const mysqlValueAndFile = (name: string): StartCheck => ({
  set: withFiles(name),
  lines: [`${MYSQL_ERROR} Both ${name} and ${name}_FILE are set (but are exclusive)`],
});

const valueAndFile = (name: string): StartCheck => ({
  set: withFiles(name),
  lines: [`error: both ${name} and ${name}_FILE are set (but are exclusive)`],
});

const MYSQL_ROOT_OPTIONS = ['MYSQL_ROOT_PASSWORD', 'MYSQL_ALLOW_EMPTY_PASSWORD', 'MYSQL_RANDOM_ROOT_PASSWORD'];

export const MYSQL_CHECKS: readonly StartCheck[] = [
  mysqlValueAndFile('MYSQL_ROOT_PASSWORD'),
  missingRootPassword([...MYSQL_ROOT_OPTIONS, 'MYSQL_ROOT_PASSWORD_FILE'], MYSQL_ROOT_OPTIONS),
  {
    values: { MYSQL_USER: /^root$/ },
    isOfSetUp: true,
    needsEntrypoint: true,
    lines: [
      `${MYSQL_ERROR} MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user`,
      '    Remove MYSQL_USER="root" and use one of the following to control the root user password:',
      ...listed(MYSQL_ROOT_OPTIONS),
    ],
  },
];

const MARIADB_ROOT_OPTIONS = [
  'MARIADB_ROOT_PASSWORD',
  'MARIADB_ROOT_PASSWORD_HASH',
  'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD',
  'MARIADB_RANDOM_ROOT_PASSWORD',
];
const MARIADB_ROOT_FILES = ['MARIADB_ROOT_PASSWORD_FILE', 'MARIADB_ROOT_PASSWORD_HASH_FILE', 'MYSQL_ROOT_PASSWORD_FILE'];

/** MariaDB does not check the name, so it fails later, when it creates the user. It takes each variable with either prefix. */
const mariadbRootUser = (user: string, password: string): StartCheck => ({
  values: { [user]: /^root$/ },
  set: [password],
  needsEntrypoint: true,
  isOfSetUp: true,
  leavesData: true,
  lines: ["ERROR 1396 (HY000) at line 1: Operation CREATE USER failed for 'root'@'%'"],
});

export const MARIADB_CHECKS: readonly StartCheck[] = [
  mysqlValueAndFile('MARIADB_ROOT_PASSWORD'),
  missingRootPassword([...MARIADB_ROOT_OPTIONS, ...MYSQL_ROOT_OPTIONS, ...MARIADB_ROOT_FILES], MARIADB_ROOT_OPTIONS),
  ...['MARIADB_USER', 'MYSQL_USER'].flatMap((user) => ['MARIADB_PASSWORD', 'MYSQL_PASSWORD'].map((name) => mariadbRootUser(user, name))),
];

const POSTGRES_PASSWORD_ERROR = [
  'Error: Database is uninitialized and superuser password is not specified.',
  '       You must specify POSTGRES_PASSWORD to a non-empty value for the',
  '       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".',
];

/** The check for a password came with 9.4.26, 9.5.21, 9.6.17, 10.12, 11.7 and 12.2. A tag such as `10` has moved on since. */
const EARLY_POSTGRES =
  /(?:^|\/)postgres:(?:9\.[0-3](?:\.\d+)?|9\.4\.(?:1?\d|2[0-5])|9\.5\.(?:1?\d|20)|9\.6\.(?:\d|1[0-6])|10\.(?:\d|1[01])|11\.[0-6]|12\.[01])(?:[-@]|$)/;

export const POSTGRES_CHECKS: readonly StartCheck[] = [
  valueAndFile('POSTGRES_PASSWORD'),
  // Only the method `trust` needs no password.
  {
    unset: withFiles('POSTGRES_PASSWORD'),
    values: { POSTGRES_HOST_AUTH_METHOD: /^(?!trust$)/ },
    isOfSetUp: true,
    exceptIn: EARLY_POSTGRES,
    lines: POSTGRES_PASSWORD_ERROR,
  },
];

const MONGO_USER = 'MONGO_INITDB_ROOT_USERNAME';
const MONGO_PASSWORD = 'MONGO_INITDB_ROOT_PASSWORD';

const halfOfMongoRoot = (given: string, missing: string): readonly StartCheck[] =>
  withFiles(given).map((name) => ({
    set: [name],
    unset: withFiles(missing),
    needsEntrypoint: true,
    lines: [`error: missing '${MONGO_USER}' or '${MONGO_PASSWORD}'`, '       both must be specified for a user to be created'],
  }));

export const MONGO_CHECKS: readonly StartCheck[] = [
  { ...valueAndFile(MONGO_PASSWORD), needsEntrypoint: true },
  ...halfOfMongoRoot(MONGO_USER, MONGO_PASSWORD),
  ...halfOfMongoRoot(MONGO_PASSWORD, MONGO_USER),
];

/** Bitnami's images need a password, or the permission to have none. `program` begins their log lines. */
export function bitnamiChecks(program: string, password: string, ...aliases: readonly string[]): readonly StartCheck[] {
  const error = `The ${password} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development.`;
  return [{ unset: [...withFiles(password, ...aliases), 'ALLOW_EMPTY_PASSWORD'], lines: [`${program} {time}.00 ERROR ==> ${error}`] }];
}
