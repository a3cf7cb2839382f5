// apt, apk and yum in a container. Only the programs of the packages are recorded.
import { readArgs } from '../../../shell/programs/args.ts';
import type { Args } from '../../../shell/programs/args.ts';
import { INSTALLED_IN } from '../../linux/files.ts';
import { addPackagePrograms, assumeSuccess, markProgramsUnknown, markSystemUnknown } from './assumptions.ts';
import { failWith } from './image-shell.ts';
import type { ImageProgram, ImageShell } from './image-shell.ts';
import { baseOf } from './locate.ts';
import { PROCPS, wordsOf } from './systems.ts';

type Manager = 'apt' | 'apk' | 'yum';

const LISTS = '/var/lib/apt/lists/packages';
const READING = 'Reading package lists...\nBuilding dependency tree...\nReading state information...\n';
const UPDATE_US = 2_000_000;
const INSTALL_US = 3_000_000;
const APT_FAILED = 100;
const COMPILERS = 'gcc g++ cc make patch';

/** Packages that are named after their only well-known program. */
const PLAIN = new Set(
  wordsOf(
    'bash curl wget git jq make nano nginx sudo telnet tree unzip zip zsh less htop tini dumb-init gosu stress tcpdump traceroute go php',
  ),
);
/** The programs of other well-known packages. */
const PROGRAMS: readonly (readonly [RegExp, string])[] = [
  [/^procps(?:-ng)?$/, PROCPS],
  [/^iputils(?:-ping)?$/, 'ping'],
  [/^(?:(?:bind9-)?dnsutils|bind-(?:utils|tools))$/, 'nslookup dig host'],
  [/^net-tools$/, 'netstat ifconfig route arp'],
  [/^iproute2?$/, 'ip ss tc'],
  [/^(?:netcat(?:-openbsd|-traditional)?|nmap-ncat|nc)$/, 'nc'],
  [/^vim(?:-tiny|-enhanced)?$/, 'vi vim'],
  [/^busybox-extras$/, 'httpd telnet'],
  [/^shadow(?:-utils)?$/, 'useradd groupadd usermod groupmod'],
  [/^gettext(?:-base)?$/, 'envsubst'],
  [/^(?:build-essential|build-base|g\+\+|gcc-c\+\+)$/, COMPILERS],
  [/^gcc$/, 'gcc cc'],
  [/^python3(?:-dev|-venv)?$/, 'python3'],
  [/^py(?:thon)?3-pip$/, `python3 pip pip3 ${COMPILERS}`],
  [/^python-is-python3$/, 'python python3'],
  [/^nodejs$/, 'node'],
  [/^npm$/, 'node npm npx'],
  [/^postgresql-client$/, 'psql pg_isready'],
  [/^(?:default-mysql|mysql|mariadb)-client$/, 'mysql mysqladmin'],
  [/^redis-tools$/, 'redis-cli'],
  [/^(?:ca-certificates|tzdata|locales|openssl|gnupg2?|apt-transport-https|epel-release|linux-headers|musl-dev|lib.*|fonts?-.*)$/, ''],
];
/** Names that belong to another distribution. */
const FOREIGN: Readonly<Record<Manager, RegExp>> = {
  apt: /^(?:build-base|py3-.*|bind-(?:tools|utils)|gcc-c\+\+|epel-release|.*-devel)$/,
  apk: /^(?:build-essential|python3-(?:pip|venv)|python-is-python3|dnsutils|apt-transport-https|lib(?:ssl|sqlite3)-dev|.*-devel)$/,
  yum: /^(?:build-essential|build-base|py3-.*|dnsutils|iputils-ping|apache2|.*-dev)$/,
};
/** apt asks before it installs a package's dependencies. These packages have some in every small image. */
const HAS_DEPENDENCIES =
  /^(?:curl|wget|git|vim|nginx|apache2|gcc|g\+\+|build-essential|python3.*|nodejs|npm|jq|dnsutils|.*j(?:dk|re).*|php.*)$/;

/** Returns undefined for a package that is not known. */
function programsOf(name: string, manager: Manager): readonly string[] | undefined {
  if (PLAIN.has(name)) return [name];
  const programs = PROGRAMS.find(([names]) => names.test(name))?.[1];
  if (programs === undefined) return undefined;
  // Alpine's Python also answers to `python`, and Red Hat's Node.js includes npm.
  const more = manager === 'apk' && programs.startsWith('python3') ? 'python' : manager === 'yum' && name === 'nodejs' ? 'npm npx' : '';
  return wordsOf(`${programs} ${more}`);
}

function missingError(manager: Manager, names: readonly string[]): readonly [number, string] {
  if (manager === 'apt') return [APT_FAILED, READING + names.map((name) => `E: Unable to locate package ${name}`).join('\n')];
  if (manager === 'yum') return [1, `Error: Unable to find a match: ${names.join(' ')}`];
  const lines = names.map((name) => `  ${name} (no such package):\n    required by: world[${name}]`);
  return [names.length, `ERROR: unable to select packages:\n${lines.join('\n')}`];
}

/** Returns the error of a package manager that asks for confirmation and gets no answer. */
function confirmationError(manager: Manager, args: Args, names: readonly string[], shell: ImageShell): string | undefined {
  const isConfirmed = ['y', 'yes', 'assume-yes', 'assumeyes'].some((option) => args.has(option)) || args.all('q').length > 1;
  if (manager === 'apk' || isConfirmed || shell.isTyped) return undefined;
  if (manager === 'yum') return 'Is this ok [y/N]: Operation aborted.';
  const base = baseOf(shell.userland);
  const asks = base && names.some((name) => HAS_DEPENDENCIES.test(name) && !base.programs.has(name));
  return asks ? `${READING}Do you want to continue? [Y/n] Abort.` : undefined;
}

function install(manager: Manager, program: string, args: Args, shell: ImageShell): number {
  const { files, nowUs } = shell;
  const names = args.words.slice(1).map((word) => word.replace(/[=<>~].*/, ''));
  // Images ship without apt's package lists.
  const hasLists = manager !== 'apt' || files.isKnown(LISTS, nowUs) || args.has('U', 'update');
  const missing = names.filter((name) => (!hasLists && !name.includes('/') && !shell.hasProgram(name)) || FOREIGN[manager].test(name));
  if (missing.length > 0) return failWith(shell, ...missingError(manager, missing));
  const unconfirmed = program === 'microdnf' ? undefined : confirmationError(manager, args, names, shell);
  if (unconfirmed !== undefined) return failWith(shell, 1, unconfirmed);
  shell.advanceTime(INSTALL_US);
  if (shell.over) return 0;
  const programs = names.map((name) => programsOf(name, manager));
  const unknown = names.filter((_, i) => programs[i] === undefined);
  addPackagePrograms(
    INSTALLED_IN,
    [...programs.flatMap((each) => each ?? []), ...unknown.filter((name) => /^[\w.+-]+$/.test(name))],
    shell,
  );
  markSystemUnknown(shell);
  if (manager === 'apt') shell.emit(READING);
  for (const [i, name] of names.entries())
    shell.emit(manager === 'apt' ? `Setting up ${name} ...\n` : `(${i + 1}/${names.length}) Installing ${name}\n`);
  if (args.words.some((word) => /[=<>~]/.test(word)))
    shell.emit(`${program}: Wheelhouse does not check the versions of packages.\n`, 'err');
  if (unknown.length === 0) return 0;
  markProgramsUnknown(shell);
  return failWith(shell, 0, `${program}: Wheelhouse does not know these packages, and assumes that they exist: ${unknown.join(' ')}`);
}

function remove(manager: Manager, { words }: Args, { files, nowUs }: ImageShell): number {
  for (const name of words.slice(1))
    for (const path of (programsOf(name, manager) ?? [name]).map((program) => `${INSTALLED_IN}/${program}`))
      if (files.isKnown(path, nowUs)) files.remove(path, nowUs);
  return 0;
}

const NOT_ROOT: Readonly<Record<Manager, readonly [number, string]>> = {
  apt: [APT_FAILED, 'E: Could not open lock file /var/lib/apt/lists/lock - open (13: Permission denied)'],
  apk: [99, 'ERROR: Unable to lock database: Permission denied'],
  yum: [1, 'Error: This command has to be run with superuser privileges (under the root user on most systems).'],
};

const managePackages: ImageProgram = (words, shell, program) => {
  const manager = program === 'apk' ? 'apk' : program.startsWith('apt') ? 'apt' : 'yum';
  const args = readArgs(words, 'otX', ['virtual', 'repository', 'option', 'enablerepo', 'disablerepo']);
  const [verb = ''] = args.words;
  if (manager === 'apk' && verb === 'install') return failWith(shell, 1, "ERROR: 'install' is not an apk command. See 'apk --help'.");
  if (manager === 'apt' && verb === 'add') return failWith(shell, APT_FAILED, 'E: Invalid operation add');
  if (!/^(?:add|install|del|remove|purge|update|makecache|(?:dist-|full-)?upgrade|(?:auto)?clean|autoremove|cache)$/.test(verb)) {
    if (verb.endsWith('install') || verb === 'build-dep') markProgramsUnknown(shell);
    return undefined;
  }
  if (shell.user.uid !== 0) return failWith(shell, ...NOT_ROOT[manager]);
  if (verb === 'add' || verb === 'install') return install(manager, program, args, shell);
  if (/^(?:del|remove|purge)$/.test(verb)) return remove(manager, args, shell);
  if (verb !== 'update') return verb.endsWith('upgrade') ? assumeSuccess(program, shell) : 0;
  shell.advanceTime(UPDATE_US);
  if (shell.over) return 0;
  if (manager === 'apt') shell.files.write(LISTS, '', shell.nowUs);
  shell.emit(manager === 'apt' ? 'Reading package lists...\n' : 'OK\n');
  return 0;
};

export const PACKAGE_MANAGERS: Readonly<Record<string, ImageProgram>> = Object.fromEntries(
  wordsOf('apt apt-get apk yum dnf microdnf').map((name) => [name, managePackages]),
);
