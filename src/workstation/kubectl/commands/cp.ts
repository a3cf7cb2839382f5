// kubectl cp. It uploads by piping an archive to `tar` in the container.
//
// Unlike the real command, it copies no empty folders, and none of the files that come with an image.
import { packTar, unpackTar } from '#lib/base/tar.ts';
import type { TarEntry } from '#lib/base/tar.ts';
import type { RequestSpec } from '#sim/client/requests.ts';
import type { Command } from '../command.ts';
import { KubectlError } from '../errors.ts';
import { bool, flag } from '../flags.ts';
import { fileNamed, filesIn } from '../paths.ts';
import { podRequest, runStream, writeChunk } from '../pod-streams.ts';
import { containerOf } from '../container-choice.ts';
import { resolvePod } from '../pod-choice.ts';
import type { Task } from '../program.ts';
import { raise } from '../proposals.ts';
import type { Objection } from '../proposals.ts';
import type { Shell } from '../shell.ts';

/** `pod` is empty for a local path. */
type Operand = Readonly<Record<'namespace' | 'pod' | 'path', string>>;

const OPERAND = /^(?:(?!:)(?:(?<namespace>[^/:]*)\/)?(?<pod>[^/:]*):(?<after>.*)|[^:]*)$/s;

function operandOf(word: string): Operand {
  const groups: Readonly<Record<string, string | undefined>> | undefined = OPERAND.exec(word)?.groups;
  if (!groups) throw new KubectlError('filespec must match the canonical format: [[namespace/]pod:]file/path');
  const { namespace = '', pod = '', after } = groups;
  return { namespace, pod, path: (after?.replaceAll('\\', '/') ?? word).replace(/(?<!^)\/$/, '') };
}

const OBJECTIONS: readonly Objection<{ readonly shell: Shell; readonly from: Operand; readonly to: Operand }>[] = [
  ({ from, to }) => from.pod !== '' && to.pod !== '' && 'one of src or dest must be a local file specification',
  ({ from, to }) => (from.path === '' || to.path === '') && 'filepath can not be empty',
  ({ from, to }) => from.pod === '' && to.pod === '' && 'one of src or dest must be a remote file specification',
  ({ shell, from: { pod, path } }) =>
    pod === '' && !fileNamed(shell, path) && !filesIn(shell, path, true) && `${path} doesn't exist in local filesystem`,
];

/** The command that unpacks `source` at `target`, and the contents of its archive. */
function uploadPlan(
  shell: Shell,
  source: string,
  target: string,
): { readonly command: readonly string[]; readonly entries: readonly TarEntry[] } {
  const cut = target.lastIndexOf('/');
  const name = target.slice(cut + 1);
  const file = fileNamed(shell, source);
  const below = file ? [] : (filesIn(shell, source, true) ?? []);
  const start = source === '.' ? 0 : source.replace(/^\/|\/\.$/g, '').length + 1;
  const owners = shell.flags.on('no-preserve') ? ['--no-same-permissions', '--no-same-owner'] : [];
  return {
    command: ['tar', ...owners, '-xmf', '-', ...(cut > 0 ? ['-C', target.slice(0, cut)] : [])],
    entries: [{ name, content: file?.text }, ...below.map((each) => ({ name: `${name}/${each.name.slice(start)}`, content: each.text }))],
  };
}

/** Saves the archive of `path` that `request` prints, under the name `target`. */
function* download(shell: Shell, request: RequestSpec, path: string, target: string): Task {
  let archive = '';
  const exitCode = yield* runStream(shell, request, (chunk) => {
    if (chunk.to === 'err') writeChunk(shell, chunk);
    else archive += chunk.text;
  });
  if (exitCode !== 0) throw new KubectlError(`command terminated with exit code ${exitCode}`, { exitCode, isPlain: true });
  const entries = unpackTar(archive) ?? [];
  const source = path.replace(/^\/+/, '');
  for (const { name, content } of entries)
    if (content !== undefined) shell.saved.push({ name: target + name.slice(source.length), text: content });
}

export const cp: Command = {
  name: 'cp',
  about: 'Copy files and directories to and from containers.',
  flags: [flag('container', 'string', { short: 'c' }), bool('no-preserve'), flag('retries', 'int', { initial: '0' })],
  *run(shell) {
    const [from, to] = shell.words.length === 2 ? shell.words.map(operandOf) : [];
    if (!from || !to) throw new KubectlError('source and destination are required');
    raise(OBJECTIONS, { shell, from, to });
    const remote = from.pod === '' ? to : from;
    const pod = yield* resolvePod(shell, [remote.pod], remote.namespace);
    const phase = pod.status?.phase;
    if (phase === 'Succeeded' || phase === 'Failed')
      throw new KubectlError(`cannot exec into a container in a completed pod; current phase is ${phase}`);

    const container = containerOf(shell, pod, shell.flags.text('container'), false).name;
    const exec = (command: readonly string[], stdin: boolean): RequestSpec =>
      podRequest(pod, 'exec', { container, command, streams: { stdin, tty: false } });
    if (remote === from) return yield* download(shell, exec(['tar', 'cf', '-', from.path], false), from.path, to.path);
    const isFolder = (yield* runStream(shell, exec(['test', '-d', to.path], false), () => undefined)) === 0;
    const { command, entries } = uploadPlan(shell, from.path, isFolder ? `${to.path}/${from.path.split('/').at(-1) ?? ''}` : to.path);
    const exitCode = yield* runStream(
      shell,
      exec(command, true),
      (chunk) => writeChunk(shell, chunk),
      packTar(entries, shell.unixUs / 1e6),
    );
    if (exitCode !== 0) throw new KubectlError(`command terminated with exit code ${exitCode}`, { exitCode, isPlain: true });
  },
};
