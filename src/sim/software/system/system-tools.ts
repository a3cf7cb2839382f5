// Small administration programs that set-up guides use.
import { DOES_NOT_SIMULATE, IN_THE_EDITOR, OPENS_FILE } from '#lib/kubernetes/messages/phrases.ts';
import { readArgs } from '#lib/shell/programs/args.ts';
import { sendServiceRequest } from '../../node/machine/services.ts';
import { absolute } from '../../linux/files.ts';
import type { ProgramProcess } from '../../linux/process.ts';
import { KERNEL } from '../shell/system.ts';
import { readAll } from '#lib/shell/program.ts';
import { processDisk } from './disk.ts';
import { leaveOut, alternativeHint } from './hints.ts';
import { exitWith, unknownOption, warn } from './output.ts';

const SYSTEM_NAME = 'Debian GNU/Linux 13 (trixie)';
export const HOST_NAME = /^[a-z\d](?:[a-z\d.-]{0,62}[a-z\d])?$/i;

export const keepsNodeName = (node: string): string => `${DOES_NOT_SIMULATE} renaming a node. In the cluster it stays ${node}.`;

export function hostnamectl(given: readonly string[], process: ProgramProcess): number {
  const unknown = unknownOption(given, '', ['static', 'transient']);
  const [verb = 'status', name] = readArgs(given, '', []).words;
  if (unknown ?? !/^(?:status|(?:set-)?hostname)$/.test(verb)) return exitWith(process, `hostnamectl: ${leaveOut(unknown ?? verb)}`, 1);
  const current = processDisk(process).read('/etc/hostname')?.trim() ?? '';
  if (verb === 'status' && !given.includes('--static'))
    return exitWith(
      process,
      ` Static hostname: ${current}\nOperating System: ${SYSTEM_NAME}\n          Kernel: Linux ${KERNEL}\n    Architecture: x86-64`,
    );
  if (name === undefined) return verb === 'set-hostname' ? exitWith(process, 'Too few arguments.', 1) : exitWith(process, current);
  if (!HOST_NAME.test(name)) return exitWith(process, `Could not set static hostname: Invalid hostname '${name}'`, 1);
  const pid = process.kernel?.self.pid;
  if (pid !== undefined && !sendServiceRequest(process, { to: 'kernel', pid, call: { call: 'sethostname', name } })) return 0;
  process.files.write('/etc/hostname', `${name}\n`, process.nowUs);
  const node = process.machine.node?.name ?? '';
  return name === node ? 0 : warn(process, `hostnamectl: ${keepsNodeName(node)}`);
}

const RELEASE = { i: ['Distributor ID', 'Debian'], d: ['Description', SYSTEM_NAME], r: ['Release', '13'], c: ['Codename', 'trixie'] };

export function lsbRelease(given: readonly string[], process: ProgramProcess): number {
  const unknown = unknownOption(given, 'idrcas', []);
  if (unknown) return exitWith(process, `lsb_release: ${leaveOut(unknown)}`, 1);
  const args = readArgs(given, '', []);
  for (const [letter, [title, value]] of Object.entries(RELEASE))
    if (args.has(letter) || args.has('a')) process.emit(args.has('s') ? `${value}\n` : `${title}:\t${value}\n`);
  return 0;
}

/** Supports `install -d DIRECTORY` and copying one file. */
export function install(given: readonly string[], process: ProgramProcess): number {
  const unknown = unknownOption(given, 'dmog01234567', []);
  if (unknown) return exitWith(process, `install: ${alternativeHint(unknown, 'cp, mkdir, chmod')}`, 1);
  const { files, nowUs, folder } = process;
  const args = readArgs(given, 'mog', []);
  const paths = args.words.map((word) => absolute(word, folder));
  const [source = '', target] = paths;
  const access = { mode: Number.parseInt(args.value('m') ?? '', 8) || 0o755 };
  if (args.has('d')) {
    for (const path of paths) files.makeFolder(path, nowUs);
    for (const path of paths) files.change(path, access, nowUs);
    return 0;
  }
  if (target === undefined) return exitWith(process, 'install: missing destination file operand', 1);
  if (!files.isKnown(source, nowUs)) return exitWith(process, `install: cannot stat '${args.words[0]}': No such file or directory`, 1);
  const path = files.isFolder(target, nowUs) ? target + source.slice(source.lastIndexOf('/')) : target;
  files.write(path, files.contentOf(source, nowUs), nowUs);
  files.change(path, access, nowUs);
  return 0;
}

/** Adds `-i` and `-n` for one file. Returns undefined if the copy may go ahead. */
export function cp(given: readonly string[], process: ProgramProcess): number | undefined {
  const { files, folder, nowUs } = process;
  const args = readArgs(given, '', []);
  const [source = '', target = ''] = args.words;
  const path = files.isFolder(absolute(target, folder), nowUs) ? `${target}/${source.replace(/.*\//, '')}` : target;
  if (args.words.length !== 2 || !processDisk(process).has(path)) return undefined;
  if (args.has('n', 'no-clobber')) return 0;
  if (!args.has('i', 'interactive')) return undefined;
  process.emit(`cp: overwrite '${path}'? `, 'err');
  if (!process.environment.has('TERM') && !process.isInputComplete) return exitWith(process, '', 1);
  return /^y/i.test(process.chunk() ?? '') ? undefined : 1;
}

/** Supports `gpg --dearmor`, with which guides store a repository's key. Keys are placeholders, so the text is only copied. */
export function gpg(given: readonly string[], process: ProgramProcess): number {
  const unknown = unknownOption(given, 'o', ['dearmor', 'dearmour', 'output', 'yes', 'batch', 'no-tty']);
  const args = readArgs(given, 'o', ['output']);
  if (unknown ?? !args.has('dearmor', 'dearmour')) return exitWith(process, `gpg: ${leaveOut(unknown ?? 'gpg')}`, 2);
  const text = args.words[0] === undefined ? readAll(process) : processDisk(process).read(args.words[0]);
  if (process.over) return 0;
  if (!text) return exitWith(process, 'gpg: no valid OpenPGP data found.', 2);
  const path = args.value('o', 'output');
  if (path === undefined) process.emit(text);
  else process.files.write(absolute(path, process.folder), text, process.nowUs);
  return 0;
}

/** Names the file for the page, which opens it in its editor when it sees this line (src/app/ui/actions/files/machine-files.ts). */
export function editor(given: readonly string[], process: ProgramProcess): number {
  const paths = given.filter((word) => !/^[-+]/.test(word)).map((word) => absolute(word, process.folder));
  if (paths.length === 0) return exitWith(process, 'usage: vi FILE', 1);
  const { files, nowUs } = process;
  for (const path of paths) {
    if (files.isFolder(path, nowUs)) return exitWith(process, `"${path}" is a directory`, 1);
    if (files.exists(path, nowUs) && files.contentOf(path, nowUs) === undefined)
      warn(process, `${DOES_NOT_SIMULATE} the contents of ${path}.`);
    process.emit(`${OPENS_FILE} ${process.machine.node?.name}:${path} ${IN_THE_EDITOR}. Click Save there to write it back.\n`);
  }
  return 0;
}
