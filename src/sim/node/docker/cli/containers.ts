// The docker commands that act on existing containers.
import { packTar } from '../../../../base/tar.ts';
import { splitCopyPath } from '../../../../shell/programs/docker-line.ts';
import type { DockerLine } from '../../../../shell/programs/docker-line.ts';
import type { AttachOptions, CopySource } from '../../../wire/docker.ts';
import { WHOLE_LOG } from '../../../wire/streams.ts';
import { absolute } from '../../shell/files.ts';
import type { ProgramProcess } from '../../shell/process.ts';
import { baseName, copyTo, packFiles } from '../files.ts';
import { CliError, attachOptions, call, forEachWord, lastValue, relay, variablesOf } from './client.ts';
import type { CliCommand } from './client.ts';

const STOP_TIMEOUT_SECONDS = 10;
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

/** Acts on each container and prints its name as it was typed. */
const forEachContainer =
  (act: (container: string, line: DockerLine, process: ProgramProcess) => void): CliCommand =>
  (line, process) =>
    forEachWord(line, process, (container) => {
      act(container, line, process);
      process.emit(`${container}\n`);
    });

function stopContainer(container: string, line: DockerLine, process: ProgramProcess): void {
  const text = lastValue(line, 'timeout') ?? lastValue(line, 'time') ?? String(STOP_TIMEOUT_SECONDS);
  if (!/^\d{1,6}$/.test(text)) throw new CliError(`invalid argument "${text}" for "-t, --timeout" flag: use a number of seconds`);
  call(process, { call: 'stop', container, timeoutSeconds: Number(text) });
}

export const stop = forEachContainer(stopContainer);
export const kill = forEachContainer((container, _, process) => call(process, { call: 'kill', container }));
export const rm = forEachContainer((container, { flags }, process) =>
  call(process, { call: 'remove', container, force: flags.has('force') }),
);
export const restart = forEachContainer((container, line, process) => {
  stopContainer(container, line, process);
  startContainer(process, container, undefined);
});

export const start: CliCommand = (line, process) => {
  const { flags, words } = line;
  if (!flags.has('attach') && !flags.has('interactive'))
    return forEachContainer((container) => startContainer(process, container, undefined))(line, process);
  if (words.length > 1) throw new CliError('you cannot start and attach multiple containers at once');
  startContainer(process, words[0] ?? '', attachOptions(process, flags.has('interactive')));
  return relay(process);
};

export const attach: CliCommand = ({ words: [container = ''] }, process) => {
  call(process, { call: 'attach', container, attach: attachOptions(process, true) });
  return relay(process);
};

export const exec: CliCommand = (line, process) => {
  const [container = '', ...words] = line.words;
  const variables = variablesOf(line, 'env', process).map(({ name, value }) => `${name}=${value}`);
  const command = variables.length > 0 ? ['env', ...variables, ...words] : words;
  const options = attachOptions(process, line.flags.has('interactive'));
  withExecExitCode(() => call(process, { call: 'exec', container, command, tty: line.flags.has('tty'), attach: options }));
  return relay(process);
};

export const logs: CliCommand = (line, process) => {
  const tail = lastValue(line, 'tail') ?? '';
  const options = {
    ...WHOLE_LOG,
    follow: line.flags.has('follow'),
    timestamps: line.flags.has('timestamps'),
    tailLines: /^\d+$/.test(tail) ? Number(tail) : undefined,
  };
  call(process, { call: 'logs', container: line.words[0] ?? '', options });
  return relay(process);
};

function archiveOf({ name, files }: CopySource, { startedUnixUs, nowUs }: ProgramProcess): string {
  const entries = files.map(({ path, content = '' }) => ({ name: [name, path].filter(Boolean).join('/'), content }));
  return packTar(entries, Math.floor((startedUnixUs + nowUs) / 1_000_000));
}

export const cp: CliCommand = ({ words }, process) => {
  const { files, folder } = process;
  const [from, to] = [splitCopyPath(words[0] ?? ''), splitCopyPath(words[1] ?? '')];
  if (from.container !== '' && to.container !== '') throw new CliError('copying between containers is not supported');
  if (from.container === '' && to.container === '') throw new CliError('must specify at least one container source');
  if (from.container === '') {
    const packed = packFiles(files, absolute(from.path, folder), process.nowUs);
    if (!packed) throw new CliError(`lstat ${absolute(from.path, folder)}: no such file or directory`);
    call(process, { call: 'write-files', ...to, source: { name: baseName(from.path), files: packed } });
  } else {
    const source = JSON.parse(call(process, { call: 'read-files', ...from })) as CopySource;
    if (to.path === '-') {
      process.emit(archiveOf(source, process));
      return 0;
    }
    const problem = copyTo(files, to.path, folder, source, process.nowUs);
    if (problem !== undefined) throw new CliError(`invalid output path: ${problem}`);
  }
  process.emit(`Successfully copied to ${words[1]}\n`, 'err');
  return 0;
};
