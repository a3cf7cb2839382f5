// A program that is not simulated is refused, or assumed to succeed and to leave unknown files.
import { ASSUMES_SUCCESS, DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { fail } from '#lib/shell/program.ts';
import { INSTALLED_IN, absolute } from '../../linux/files.ts';
import type { ImageShell } from './image-shell.ts';
import { PACKAGES_MARK, baseOf } from './locate.ts';
import { isUtility } from './systems.ts';

const NOT_SIMULATED = 127;
const ASSUMED_US = 50_000;

/** Simulated commands that do a similar job. */
const ALTERNATIVES: readonly (readonly [RegExp, string])[] = [
  [/^(?:vim?|nano|ed|patch)$/, 'sed -i, cat > FILE or kubectl cp'],
  [/^(?:less|more|zcat|strings|hexdump|od|xxd)$/, 'cat'],
  [/^(?:dig|host)$/, 'nslookup'],
  [/^(?:telnet|netstat|ss|lsof|nmap|mongosh|mongo)$/, 'nc -zv HOST PORT'],
  [/^(?:ifconfig|route|arp|traceroute)$/, 'ip addr, ip route'],
  [/^(?:htop|vmstat|pstree)$/, 'top, ps'],
  [/^(?:md5sum|sha1sum|sha512sum|cksum|diff|cmp)$/, 'sha256sum'],
  [/^(?:ln|install|rsync)$/, 'cp'],
  [/^tree$/, 'ls -R'],
  [/^jq$/, 'grep'],
  [/^psql$/, 'pg_isready'],
  [/^(?:chroot|iptables|iptables-save|nft|ipvsadm|dmesg|lsns|sysctl)$/, 'ssh NODE'],
];
/** Utilities that create files in the working directory. */
const UNPACKERS = /^(?:tar|unzip|g(?:un)?zip|b(?:un)?zip2|(?:un)?xz|cpio|split|patch)$/;
/** Programs that may add any other program. */
const INSTALLERS = /^(?:tar|unzip|install|make|cmake|dpkg|rpm|(?:update-)?alternatives|corepack|conda|rustup|cpanm?)$/;
/** Utilities that run another program or a script, and that end only when that does. */
const LAUNCHERS =
  /^(?:su|runuser|setpriv|chroot|nsenter|unshare|nice|ionice|taskset|stdbuf|flock|script|run-parts|start-stop-daemon|service|perl)$/;
/** Utilities that can serve, or report, until they are stopped. */
const DAEMONS = /^(?:init|inetd|dnsd|ftpd|ntpd|telnetd|udhcpc|sendmail|openssl|logread|dmesg|iostat|mpstat|vmstat)$/;
/** Programs that change only the system's settings. */
const SETTINGS = /^(?:update-|docker-php-|a2(?:en|dis)|locale-gen$|pecl$|add-apt-repository$)/;

export const isVersionQuery = (args: readonly string[]): boolean =>
  args.length === 1 && /^(?:-[vVh]|--?(?:version|help)|version)$/.test(args[0] ?? '');

/** Tells a waiting user that a program cannot run, and what to do instead. */
export function refuse(name: string, shell: ImageShell, isInstalled = true): number {
  const other = ALTERNATIVES.find(([names]) => names.test(name))?.[1];
  const text = !isInstalled
    ? 'Wheelhouse does not know whether this image has this program, and does not simulate it; try it on a real cluster.'
    : other === undefined
      ? `${DOES_NOT_SIMULATE} this program; try it with real Docker or on a real cluster.`
      : `${DOES_NOT_SIMULATE} this program; use ${other} instead.`;
  return fail(shell, `${name}: ${text}`, NOT_SIMULATED);
}

/** The programs of an unknown image are its stand-in's business, which has a log line of its own. */
function explain(text: string, shell: ImageShell): void {
  const { userland, isBuild, isWatched } = shell;
  if (isBuild || isWatched || baseOf(userland) || !userland.image.bringsPrograms) shell.emit(`${text}\n`, 'err');
  shell.advanceTime(ASSUMED_US);
}

/** Says that a program is assumed to succeed, and returns its exit code. */
export function assumeSuccess(name: string, shell: ImageShell): 0 {
  if (!shell.unsimulated.some((note) => note.name === name)) shell.unsimulated.push({ kind: 'command', name });
  explain(`${name}: ${DOES_NOT_SIMULATE} ${ASSUMES_SUCCESS}.`, shell);
  return 0;
}

/** Lets a directory hold any file from now on. Does nothing where the process could not write. */
export function markUnknown(name: string, { files, folder, nowUs }: ImageShell): void {
  const path = absolute(name, folder);
  if (files.isMounted(path)) return files.markUnknownContent(path, nowUs);
  const inner = path === '/' ? [] : files.below(path, nowUs);
  const filled = inner.filter((each) => !files.isMounted(each) && files.isFolder(each, nowUs) && files.contentOf(each, nowUs) === '');
  for (const each of [path, ...filled]) files.assumeFolder(each, nowUs);
}

/** Lets the system's directories hold any settings and data from now on. */
export function markSystemUnknown({ files, nowUs }: ImageShell): void {
  for (const path of ['/etc', '/var', '/opt', '/run', '/usr/share']) files.assumeFolder(path, nowUs);
}

/** Lets any program exist from now on. */
export function markProgramsUnknown(shell: ImageShell): void {
  shell.files.assumeFolder(INSTALLED_IN, shell.nowUs);
}

/** Records a program, whose content is unknown. */
export function addProgram(path: string, { files, nowUs }: ImageShell): void {
  files.write(path, undefined, nowUs);
  files.change(path, { mode: 0o755 }, nowUs);
}

/** Records the programs of packages in a directory. */
export function addPackagePrograms(folder: string, names: readonly string[], shell: ImageShell): void {
  const { files, nowUs } = shell;
  if (!files.isKnown(`${folder}/${PACKAGES_MARK}`, nowUs)) files.write(`${folder}/${PACKAGES_MARK}`, '', nowUs);
  for (const name of new Set(names)) addProgram(`${folder}/${name}`, shell);
}

/** A program may have written to the absolute paths that its arguments name. */
export function markArguments(args: readonly string[], shell: ImageShell): void {
  const { files, nowUs } = shell;
  for (const path of args.flatMap((word) => /^(?:-[\w-]+=)?(\/(?!dev\/|proc\/|sys\/).*)/.exec(word)?.slice(1) ?? [])) {
    const place = absolute(path, '/');
    if (files.isFolder(place, nowUs) || files.isMounted(place)) markUnknown(place, shell);
    else if (!files.exists(place, nowUs)) markUnknown(absolute('..', place), shell);
  }
}

/** Stands for a user's code or binary. If it is the container's last command, the container becomes a stand-in server. */
export function assumeCode(name: string, path: string, args: readonly string[], shell: ImageShell): number {
  if (shell.isWatched) return refuse(name, shell);
  shell.unsimulated.push({ kind: 'code', name: path });
  explain(`Wheelhouse does not run the code in ${path}.`, shell);
  if (shell.isBackground && !shell.isBuild) shell.serve([]);
  if (shell.isBuild || shell.files.isMounted(shell.folder)) markUnknown('.', shell);
  markArguments(args, shell);
  shell.guessProgram(path.slice(path.lastIndexOf('/') + 1) || name, args, true);
  shell.guessed = { untilUs: shell.nowUs, args };
  return 0;
}

/** Stands for a short program that may do anything, such as `python -c CODE`. */
export function assumeScript(name: string, shell: ImageShell): number {
  if (shell.isWatched) return refuse(name, shell);
  assumeSuccess(name, shell);
  shell.guessProgram(name, [], true);
  return 0;
}

/** Stands for any other program. `isInstalled` is false if it is not known to exist. */
export function assumeProgram(name: string, args: readonly string[], shell: ImageShell, isInstalled: boolean): number {
  if (shell.isWatched) return refuse(name, shell, isInstalled);
  assumeSuccess(name, shell);
  if (isVersionQuery(args)) return 0;
  if (SETTINGS.test(name)) markSystemUnknown(shell);
  if (INSTALLERS.test(name) || (shell.isBuild && !isInstalled)) markProgramsUnknown(shell);
  const isApplication = !isUtility(name.replace(/ .*/, '')) && !SETTINGS.test(name);
  if (UNPACKERS.test(name) || (isApplication && (shell.isBuild || shell.files.isMounted(shell.folder)))) markUnknown('.', shell);
  if (isApplication || UNPACKERS.test(name) || INSTALLERS.test(name) || name === 'openssl' || name === 'gpg') markArguments(args, shell);
  shell.guessProgram(name, args, isApplication || LAUNCHERS.test(name) || DAEMONS.test(name));
  if (isApplication) shell.guessed = { untilUs: shell.nowUs, args };
  // A daemon such as crond stays in the foreground.
  else if (name.endsWith('d') && args.some((word) => /^-[fn]$/.test(word))) shell.runForever();
  return 0;
}
