// kubectl cp (models kubectl's pkg/cmd/cp): sends an archive that tar unpacks in the container.
import type { Pod } from '../../sim/api/generated/types.ts';
import { packTar } from '../../base/tar.ts';
import type { TarEntry } from '../../base/tar.ts';
import type { Command } from '../command.ts';
import { KubectlError } from '../errors.ts';
import { bool, flag } from '../flags.ts';
import { fileNamed, filesIn } from '../paths.ts';
import { containerOf, resolvePod } from '../pods.ts';
import type { Task } from '../program.ts';
import type { Shell } from '../shell.ts';
import { podRequest, runStream } from '../pod-streams.ts';

interface FileSpec {
  readonly namespace: string;
  readonly pod: string;
  readonly path: string;
}

export const cp: Command = {
  name: 'cp',
  about: 'Copy files and directories to and from containers.',
  flags: [flag('container', 'string', { short: 'c' }), bool('no-preserve'), flag('retries', 'int', { initial: '0' })],
  *run(shell) {
    const [from = '', to = ''] = shell.words;
    if (shell.words.length !== 2) throw new KubectlError('source and destination are required');
    const [source, destination] = [parseFileSpec(from), parseFileSpec(to)];
    if (source.pod !== '' && destination.pod !== '') throw new KubectlError('one of src or dest must be a local file specification');
    if (source.path === '' || destination.path === '') throw new KubectlError('filepath can not be empty');
    if (source.pod === '' && destination.pod === '') throw new KubectlError('one of src or dest must be a remote file specification');
    if (source.pod === '') return yield* copyToPod(shell, source.path, destination);
    const {
      metadata: { name = '', namespace = '' },
    } = yield* podAt(shell, source);
    throw new KubectlError(
      `this kubectl has no directory to write to. To see the file: kubectl exec ${name} -n ${namespace} -- cat ${source.path}`,
    );
  },
};

/** `[[namespace/]pod:]path` */
function parseFileSpec(text: string): FileSpec {
  const [, before, after = ''] = /^([^:]*):(.*)$/s.exec(text) ?? [];
  if (before === undefined) return { namespace: '', pod: '', path: text.replace(/(?<=.)\/$/, '') };
  const parts = before.split('/');
  if (before === '' || parts.length > 2) throw new KubectlError('filespec must match the canonical format: [[namespace/]pod:]file/path');
  return {
    namespace: parts.length > 1 ? (parts[0] ?? '') : '',
    pod: parts.at(-1) ?? '',
    path: after.replaceAll('\\', '/').replace(/(?<=.)\/$/, ''),
  };
}

function* podAt(shell: Shell, { namespace, pod }: FileSpec): Task<Pod> {
  const found = yield* resolvePod(shell, [pod], namespace);
  const phase = found.status?.phase ?? '';
  if (phase === 'Succeeded' || phase === 'Failed')
    throw new KubectlError(`cannot exec into a container in a completed pod; current phase is ${phase}`);
  return found;
}

function* copyToPod(shell: Shell, source: string, destination: FileSpec): Task {
  const file = fileNamed(shell, source);
  const folder = file ? undefined : filesIn(shell, source, true);
  if (!file && !folder) throw new KubectlError(`${source} doesn't exist in local filesystem`);
  const pod = yield* podAt(shell, destination);
  const container = containerOf(shell, pod, shell.flags.text('container'), false).name;
  const request = (command: readonly string[], stdin: boolean): ReturnType<typeof podRequest> =>
    podRequest(pod, 'exec', { container, command, streams: { stdin, tty: false } });
  const isFolder = (yield* runStream(shell, request(['test', '-d', destination.path], false), () => undefined)) === 0;
  const target = isFolder ? `${destination.path}/${source.split('/').at(-1) ?? ''}` : destination.path;
  const [directory, name] = [target.slice(0, Math.max(0, target.lastIndexOf('/'))), target.slice(target.lastIndexOf('/') + 1)];
  const destinationPath = (path: string): string => `${name}/${path.slice(source === '.' ? 0 : source.length + 1)}`;
  const entries: readonly TarEntry[] = file
    ? [{ name, content: file.text }]
    : [{ name, content: undefined }, ...(folder ?? []).map((each) => ({ name: destinationPath(each.name), content: each.text }))];
  const unpack = [
    'tar',
    ...(shell.flags.on('no-preserve') ? ['--no-same-permissions', '--no-same-owner'] : []),
    '-xmf',
    '-',
    ...(directory === '' ? [] : ['-C', directory]),
  ];
  const exitCode = yield* runStream(
    shell,
    request(unpack, true),
    ({ text, to }) => {
      shell[to === 'err' ? 'stderr' : 'stdout'] += text;
    },
    packTar(entries, shell.unixUs / 1_000_000),
  );
  if (exitCode !== 0) throw new KubectlError(`command terminated with exit code ${exitCode}`, { exitCode, isPlain: true });
}
