// lsns, unshare and nsenter, with util-linux's options and output, and other commands whose output depends on a namespace.
import { readArgs } from '../../../shell/programs/args.ts';
import { NAMESPACE_TYPES } from '../../wire/kernel.ts';
import type { NamespaceType } from '../../wire/kernel.ts';
import { netnsPath } from '../../linux/namespaces.ts';
import { nameOf } from '../shell/system.ts';
import type { KernelView, LinuxProcess } from '../../linux/model.ts';
import { FIRST_PROCESS_NAMESPACE, HOST_NAMESPACES, SHARED_NAMESPACES, pidIn } from '../../linux/names.ts';
import { fail, printLines } from './shell.ts';
import type { LinuxShell, LinuxTool } from './shell.ts';

const NOT_FOUND = 127;
const FLAGS: Readonly<Record<NamespaceType, readonly [string, string]>> = {
  ipc: ['i', 'ipc'],
  mnt: ['m', 'mount'],
  net: ['n', 'net'],
  pid: ['p', 'pid'],
  uts: ['u', 'uts'],
};

const LSNS_COLUMNS = ['NS', 'TYPE', 'NPROCS', 'PID', 'PPID', 'UID', 'USER', 'NETNSID', 'NSFS', 'COMMAND'];
const RIGHT_ALIGNED = new Set(['NS', 'NPROCS', 'PID', 'PPID', 'UID', 'NETNSID']);

/** Lays out a table as lsns does. The first line holds the titles. */
export function lsnsTable(titles: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  const widths = titles.map((title, i) => Math.max(title.length, ...rows.map((row) => row[i]?.length ?? 0)));
  const pad = (cell: string, i: number): string =>
    RIGHT_ALIGNED.has(titles[i] ?? '') ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0);
  return [titles, ...rows].map((row) => row.map(pad).join(' ').trimEnd());
}

function lsnsRows({ snapshot, self }: KernelView, types: readonly string[], task: string | undefined): Record<string, string>[] {
  const visiblePid = (process: LinuxProcess | undefined): number | undefined => process && pidIn(self.procNamespace, process);
  const visible = snapshot.processes.filter((process) => visiblePid(process) !== undefined && process.state !== 'Z');
  const shared = Object.entries(SHARED_NAMESPACES).map(([type, inode]) => ({ type, inode, pids: visible.map(({ pid }) => pid) }));
  const podNetworks = [
    ...new Set(snapshot.processes.filter(({ role }) => role === 'pause').map(({ namespaces }) => namespaces.net)),
  ].filter((inode) => inode !== HOST_NAMESPACES.net);
  return [...shared, ...snapshot.namespaces]
    .toSorted((a, b) => a.inode - b.inode)
    .flatMap(({ type, inode, pids }) => {
      const members = visible.filter(({ pid }) => pids.includes(pid));
      const [first] = members;
      const isWanted = types.length === 0 || types.includes(type);
      if (!first || !isWanted || (task !== undefined && !members.some((each) => String(visiblePid(each)) === task))) return [];
      const isPodNetwork = podNetworks.includes(inode);
      return {
        NS: String(inode),
        TYPE: type,
        NPROCS: String(members.length),
        PID: String(visiblePid(first)),
        PPID: String(visiblePid(visible.find(({ pid }) => pid === first.parent)) ?? 0),
        UID: String(first.uid),
        USER: nameOf(first.uid),
        NETNSID: isPodNetwork ? String(podNetworks.indexOf(inode)) : type === 'net' ? 'unassigned' : '',
        NSFS: isPodNetwork ? netnsPath(first.sandboxId).replace('/var', '') : '',
        COMMAND: first.command,
      };
    });
}

export const lsns: LinuxTool = (words, shell) => {
  const { kernel } = shell;
  const unknown = unknownOption('lsns', words, 'tpolnu', ['type', 'task', 'output', 'list', 'noheadings', 'notruncate'], 'tpo');
  if (unknown) return fail(shell, unknown);
  const args = readArgs(words, 'tpo', ['type', 'task', 'output']);
  const types = args.all('t', 'type');
  const wrongType = types.find((type) => !Object.hasOwn(FLAGS, type) && !Object.hasOwn(SHARED_NAMESPACES, type));
  if (wrongType !== undefined) return fail(shell, `lsns: unknown namespace type: ${wrongType}`);
  const usual = ['NS', 'TYPE', 'NPROCS', 'PID', 'USER', ...(types.join(',') === 'net' ? ['NETNSID', 'NSFS'] : []), 'COMMAND'];
  const titles = args.value('o', 'output')?.toUpperCase().split(',') ?? usual;
  const wrongTitle = titles.find((title) => !LSNS_COLUMNS.includes(title));
  if (wrongTitle !== undefined) return fail(shell, `lsns: unknown column: ${wrongTitle}`);
  const rows = lsnsRows(kernel, types, args.value('p', 'task')).filter(
    (row) => args.words.length === 0 || args.words.includes(row['NS'] ?? ''),
  );
  const lines = lsnsTable(
    titles,
    rows.map((row) => titles.map((title) => row[title] ?? '')),
  );
  return printLines(shell, rows.length === 0 ? [] : lines.slice(args.has('n', 'noheadings') ? 1 : 0));
};

/** Returns getopt's error for the first option that is not listed. The letters in `valued` take the rest of their word as a value. */
function unknownOption(name: string, words: readonly string[], letters: string, longs: readonly string[], valued = ''): string | undefined {
  const help = `\nTry '${name} --help' for more information.`;
  for (const word of words.filter((each) => /^--?\w/.test(each))) {
    if (word === '--help' || word === '-h')
      return `Usage: ${name} [options]\nWheelhouse simulates: ${longs.map((long) => `--${long}`).join(' ')}`;
    if (word.startsWith('--') && !longs.includes(word.slice(2).split('=')[0] ?? '')) return `${name}: unrecognized option '${word}'${help}`;
    for (const letter of word.startsWith('--') ? '' : word.slice(1)) {
      if (!letters.includes(letter)) return `${name}: invalid option -- '${letter}'${help}`;
      if (valued.includes(letter)) break;
    }
  }
  return undefined;
}

/** Splits the words into options and the program, which defaults to the user's shell. */
function splitCommand(words: readonly string[], shell: LinuxShell): { options: readonly string[]; program: readonly string[] } {
  const at = words.findIndex((word, i) => (word === '--' || !word.startsWith('-')) && !/^(?:-[a-z]*t|--target)$/.test(words[i - 1] ?? ''));
  const program = at < 0 ? [] : words.slice(words[at] === '--' ? at + 1 : at);
  return {
    options: at < 0 ? words : words.slice(0, at),
    program: program.length > 0 ? program : [shell.environment.get('SHELL') ?? '/bin/sh'],
  };
}

const LONG_FLAGS = Object.values(FLAGS).map(([, long]) => long);

/** Runs the program, or prints the error of the tool `name` if the program is missing from the current root filesystem. */
function execute(shell: LinuxShell, name: string, program: readonly string[]): number {
  const [path = ''] = program;
  const isThere = /^\.|^\/(?!(?:usr\/)?s?bin\/)/.test(path) || shell.hasProgram(path.slice(path.lastIndexOf('/') + 1));
  if (isThere) return shell.command(program);
  fail(shell, `${name}: failed to execute ${path}: No such file or directory`);
  return NOT_FOUND;
}

export const unshare: LinuxTool = (words, shell, name) => {
  const { options, program } = splitCommand(words, shell);
  const unknown = unknownOption(name, options, 'imnpuf', [...LONG_FLAGS, 'fork', 'mount-proc']);
  if (unknown) return fail(shell, unknown);
  const args = readArgs(options, '', []);
  const mountsProc = args.has('', 'mount-proc');
  const types = NAMESPACE_TYPES.filter((type) => args.has(...FLAGS[type]) || (type === 'mnt' && mountsProc));
  if (types.length > 0 && !shell.isCapable('SYS_ADMIN')) return fail(shell, 'unshare: unshare failed: Operation not permitted');
  const changes = { unshare: types, mountsProc, replaces: name };
  const run = (): number => execute(shell, name, program);
  if (!args.has('f', 'fork')) return shell.runTask(program, changes, run);
  return shell.runTask([name, ...words], changes, () => shell.runTask(program, { forks: true }, run));
};

export const nsenter: LinuxTool = (words, shell, name) => {
  const { snapshot, self } = shell.kernel;
  const { options, program } = splitCommand(words, shell);
  const unknown = unknownOption(name, options, 'imnputa', [...LONG_FLAGS, 'target', 'all'], 't');
  if (unknown) return fail(shell, unknown);
  const args = readArgs(options, 't', ['target']);
  const types = NAMESPACE_TYPES.filter((type) => args.has(...FLAGS[type]) || args.has('a', 'all'));
  const [pid, [firstType]] = [args.value('t', 'target'), types];
  if (pid !== undefined && !/^\d+$/.test(pid)) return fail(shell, `nsenter: failed to parse pid: '${pid}'`);
  if (firstType === undefined) return execute(shell, name, program);
  if (pid === undefined) return fail(shell, `nsenter: neither filename nor target pid supplied for ns/${firstType}`);
  const target = snapshot.processes.find((process) => pidIn(self.procNamespace, process) === Number(pid) && process.state !== 'Z');
  if (!target) return fail(shell, `nsenter: cannot open /proc/${pid}/ns/${firstType}: No such file or directory`);
  if (!shell.isCapable('SYS_ADMIN'))
    return fail(shell, `nsenter: reassociate to namespace 'ns/${firstType}' failed: Operation not permitted`);
  const changes = { enter: { pid: target.pid, types }, replaces: name };
  const run = (): number => execute(shell, name, program);
  // A process cannot change its own PID namespace, so nsenter forks.
  if (!types.includes('pid')) return shell.runTask(program, changes, run);
  return shell.runTask([name, ...words], changes, () => shell.runTask(program, { forks: true }, run));
};

export const hostname: LinuxTool = (args, shell) => {
  const { snapshot, self } = shell.kernel;
  const [name] = args;
  if (name === undefined)
    return printLines(shell, [snapshot.namespaces.find(({ inode }) => inode === self.namespaces.uts)?.hostname ?? '']);
  if (name.startsWith('-') || !shell.isCapable('SYS_ADMIN')) return undefined;
  if (!/^[a-z\d](?:[a-z\d.-]{0,62}[a-z\d])?$/i.test(name)) return fail(shell, 'hostname: the specified hostname is invalid');
  shell.systemCall({ call: 'sethostname', name });
  shell.adoptHostname(name);
  return 0;
};

/**
 * Handles `ip` in a network namespace that no plugin has set up, which has only a loopback device that is down. The network plugin handles
 * all other namespaces.
 */
export const ip: LinuxTool = (args, shell) => {
  const { self } = shell.kernel;
  const [object = '', verb = 'show'] = args.filter((word) => !word.startsWith('-'));
  if (self.namespaces.net < FIRST_PROCESS_NAMESPACE || !/^(?:sh|l)/.test(verb)) return undefined;
  if (object.startsWith('r')) return 0;
  return printLines(shell, [
    `1: lo: <LOOPBACK> mtu 65536 qdisc noop state DOWN ${object.startsWith('l') ? 'mode DEFAULT ' : ''}group default qlen 1000`,
    '    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00',
  ]);
};
