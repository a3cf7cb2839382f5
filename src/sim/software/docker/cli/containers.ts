// The docker commands that act on existing containers.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { packTar } from '#lib/base/tar.ts';
import { splitCopyPath } from '#lib/shell/programs/docker-line.ts';
import type { DockerLine } from '#lib/shell/programs/docker-line.ts';
import type { AttachOptions, CopySource } from '#sim/wire/docker.ts';
import { WHOLE_LOG } from '#sim/wire/streams.ts';
import { absolute } from '#sim/linux/files.ts';
import type { ProgramProcess } from '#sim/linux/process.ts';
import { CliError } from '../../system/command.ts';
import { baseName, copyTo, packFiles } from '../files.ts';
import { attachOptions, call, forEachName, forEachWord, lastValue, parseMoment, query, relay, variablesOf } from './client.ts';
import type { CliCommand } from './client.ts';
import { ADVICE, notSimulated } from './not-simulated.ts';
import { parseCpus, parseMemory, parseMemorySwap, parseRestart, parseSeconds, warnOfSwap } from './values.ts';

/** Long enough for a small server to start listening, so that the next command can reach it even if the clock stops in between. */
const DETACH_US = 400_000;
const NOT_EXECUTABLE = 126;
const NOT_FOUND = 127;

/** Maps runc's errors to the exit codes that a shell would return. */
function withExecExitCode(act: () => void): void {
  try {
    act();
  } catch (error) {
    if (!(error instanceof CliError && error.message.includes('OCI runtime'))) throw error;
    const message = error.message.replace(
      /^.*failed to create containerd task/,
      'Error response from daemon: failed to create task for container',
    );
    throw new CliError(message, /not found|no such file/.test(message) ? NOT_FOUND : NOT_EXECUTABLE);
  }
}

export function startContainer(process: ProgramProcess, container: string, attach: AttachOptions | undefined): void {
  withExecExitCode(() => call(process, { call: 'start', container, ...(attach && { attach }) }));
  if (!attach) process.advanceTime(DETACH_US);
}

function stopContainer(container: string, line: DockerLine, process: ProgramProcess): void {
  const text = lastValue(line, 'timeout') ?? lastValue(line, 'time');
  call(process, { call: 'stop', container, timeoutSeconds: text === undefined ? undefined : parseSeconds(text, '-t, --timeout') });
}

export const stop = forEachName(stopContainer);

const SIGNALS = { 1: 'HUP', 2: 'INT', 3: 'QUIT', 9: 'KILL', 15: 'TERM' } as const;

export const kill = forEachName((container, line, process) => {
  const given = (lastValue(line, 'signal') ?? 'KILL').toUpperCase().replace(/^SIG/, '');
  const [, signal] = Object.entries(SIGNALS).find(([number, name]) => given === number || given === name) ?? [];
  if (!signal) throw new CliError(notSimulated(`--signal ${given}`, ADVICE.signal));
  call(process, { call: 'kill', container, ...(signal !== 'KILL' && { signal }) });
});
export const removeContainers = forEachName((container, { flags }, process) =>
  call(process, { call: 'remove', container, force: flags.has('force'), withVolumes: flags.has('volumes') }),
);

export const rm: CliCommand = (line, process) => {
  const exitCode = removeContainers(line, process);
  // With --force, a missing container is reported but is no failure.
  return line.flags.has('force') ? 0 : exitCode;
};
export const update = forEachName((container, line, process) => {
  const [memory, cpus, policy] = [lastValue(line, 'memory'), lastValue(line, 'cpus'), lastValue(line, 'restart')];
  if (line.flags.size === 0) throw new CliError('you must provide one or more flags when using this command');
  const change = {
    ...(memory !== undefined && { memoryLimitBytes: parseMemory(memory) }),
    ...(line.flags.has('memory-swap') && { memorySwapBytes: parseMemorySwap(lastValue(line, 'memory-swap')) }),
    ...(cpus !== undefined && { cpuLimitMilli: parseCpus(cpus, process) }),
    ...(policy !== undefined && { restart: parseRestart(policy) }),
  };
  call(process, { call: 'update', container, change });
  warnOfSwap(line, process);
});
export const restart = forEachName((container, line, process) => {
  stopContainer(container, line, process);
  startContainer(process, container, undefined);
});

export const start: CliCommand = (line, process) => {
  const { flags, words } = line;
  if (!flags.has('attach') && !flags.has('interactive'))
    return forEachName((container) => startContainer(process, container, undefined))(line, process);
  if (words.length > 1) throw new CliError('you cannot start and attach multiple containers at once');
  startContainer(process, words[0] ?? '', attachOptions(process, flags.has('interactive')));
  return relay(process);
};

export const wait: CliCommand = (line, process) =>
  forEachWord(line, process, (container) => {
    const exitCode = call(process, { call: 'wait', container }) || relay(process);
    process.emit(`${exitCode}\n`);
  });

export const rename: CliCommand = ({ words: [container = '', name = ''] }, process) => {
  call(process, { call: 'rename', container, name });
};

export const diff: CliCommand = ({ words: [container = ''] }, process) => {
  process.emit(call(process, { call: 'diff', container }));
};

export const commit: CliCommand = (line, process) => {
  const [container = '', image = ''] = line.words;
  const [author = '', comment = ''] = [lastValue(line, 'author'), lastValue(line, 'message')];
  process.emit(`${call(process, { call: 'commit', container, image, author, comment })}\n`);
};

export const attach: CliCommand = ({ words: [container = ''], flags }, process) => {
  call(process, { call: 'attach', container, attach: attachOptions(process, !flags.has('no-stdin')) });
  return relay(process);
};

export const exec: CliCommand = (line, process) => {
  const [container = '', ...words] = line.words;
  const variables = variablesOf(line, 'env', process).map(({ name, value }) => `${name}=${value}`);
  const command = variables.length > 0 ? ['env', ...variables, ...words] : words;
  const isDetached = line.flags.has('detach');
  const [user, workingDir] = [lastValue(line, 'user'), lastValue(line, 'workdir')];
  const options = {
    tty: line.flags.has('tty'),
    attach: attachOptions(process, line.flags.has('interactive') && !isDetached),
    ...(user && { user }),
    ...(workingDir && { workingDir }),
    ...(isDetached && { isDetached }),
  };
  withExecExitCode(() => call(process, { call: 'exec', container, command, ...options }));
  return isDetached ? 0 : relay(process);
};

export const logs: CliCommand = (line, process) => {
  const [tail = '', since] = [lastValue(line, 'tail'), lastValue(line, 'since')];
  const options = {
    ...WHOLE_LOG,
    follow: line.flags.has('follow'),
    timestamps: line.flags.has('timestamps'),
    tailLines: /^\d+$/.test(tail) ? Number(tail) : undefined,
    sinceUnixUs: since === undefined ? 0 : parseMoment(since, process),
  };
  call(process, { call: 'logs', container: line.words[0] ?? '', options });
  return relay(process);
};

function archiveOf({ name, files }: CopySource, { startedUnixUs, nowUs }: ProgramProcess): string {
  const entries = files.map(({ path, content = '' }) => ({ name: [name, path].filter(Boolean).join('/'), content }));
  return packTar(entries, Math.floor((startedUnixUs + nowUs) / 1_000_000));
}

export const cp: CliCommand = ({ words, flags }, process) => {
  const { files, folder } = process;
  const [from, to] = [splitCopyPath(words[0] ?? ''), splitCopyPath(words[1] ?? '')];
  if (from.container !== '' && to.container !== '') throw new CliError('copying between containers is not supported');
  if (from.container === '' && to.container === '') throw new CliError('must specify at least one container source');
  if (from.container === '') {
    if (from.path === '-') throw new CliError(notSimulated('"docker cp -"', ADVICE.archive));
    const packed = packFiles(files, absolute(from.path, folder), process.nowUs);
    if (!packed) throw new CliError(`lstat ${absolute(from.path, folder)}: no such file or directory`);
    call(process, { call: 'write-files', ...to, source: { name: baseName(from.path), files: packed } });
  } else {
    const source = query(process, { call: 'read-files', ...from });
    const unknown = source.files.find(({ content }) => content === undefined);
    if (unknown) process.note(`${DOES_NOT_SIMULATE} the contents of ${absolute(unknown.path, absolute(from.path, '/'))}.`);
    if (to.path === '-') return process.emit(archiveOf(source, process));
    const problem = copyTo(files, to.path, folder, source, process.nowUs);
    if (problem !== undefined) throw new CliError(`invalid output path: ${problem}`);
  }
  if (!flags.has('quiet')) process.emit(`Successfully copied to ${words[1]}\n`, 'err');
};
