// docker build, tag, push, pull and rmi.
import { fullName } from '../../../../catalog/images/reference.ts';
import type { PackedFile } from '../../../wire/docker.ts';
import { absolute } from '../../shell/files.ts';
import { packFiles, pathPattern } from '../files.ts';
import { CliError, call, forEachWord, lastValue, variablesOf } from './client.ts';
import type { CliCommand } from './client.ts';

/** Applies .dockerignore, in which the last matching pattern decides. */
function withoutIgnored(files: readonly PackedFile[]): readonly PackedFile[] {
  const lines = files.find(({ path }) => path === '.dockerignore')?.content?.split('\n') ?? [];
  const rules = lines
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => ({ keeps: line.startsWith('!'), pattern: pathPattern(line.replace(/^!/, '')) }));
  return files.filter(({ path }) => rules.findLast(({ pattern }) => pattern.test(path))?.keeps ?? true);
}

export const build: CliCommand = (line, process) => {
  const { files, folder, nowUs } = process;
  const [path = '', extra] = line.words;
  if (extra !== undefined) throw new CliError("docker: 'docker build' requires 1 argument: the directory to build in");
  const root = absolute(path, folder);
  if (!files.isFolder(root, nowUs)) throw new CliError(`ERROR: failed to build: unable to prepare context: path "${path}" not found`);
  const name = lastValue(line, 'file');
  const candidates = name === undefined ? ['Dockerfile', 'dockerfile'].map((each) => absolute(each, root)) : [absolute(name, folder)];
  const found = candidates.find((each) => files.isKnown(each, nowUs) && !files.isFolder(each, nowUs));
  if (found === undefined)
    throw new CliError(`ERROR: failed to build: failed to read dockerfile: open ${name ?? 'Dockerfile'}: no such file or directory`);
  const spec = {
    dockerfile: files.contentOf(found, nowUs) ?? '',
    context: withoutIgnored(packFiles(files, root, nowUs) ?? []),
    tags: line.flags.get('tag') ?? [],
    buildArgs: variablesOf(line, 'build-arg', process),
    target: lastValue(line, 'target')?.toLowerCase() ?? '',
    noCache: line.flags.has('no-cache'),
  };
  const report = call(process, { call: 'build', spec });
  process.emit(line.flags.has('quiet') ? `${/writing image (\S+)/.exec(report)?.[1]}\n` : report);
  return 0;
};

export const tag: CliCommand = ({ words: [image = '', target = ''] }, process) => {
  call(process, { call: 'tag', image, target });
  return 0;
};

const defaultTagNote = (image: string): string => (/[:@][^/]*$/.test(image) ? '' : 'Using default tag: latest\n');

export const push: CliCommand = ({ words: [image = ''] }, process) => {
  process.emit(defaultTagNote(image));
  process.emit(call(process, { call: 'push', image }));
  return 0;
};

export const pull: CliCommand = ({ words: [image = ''] }, process) => {
  process.emit(defaultTagNote(image));
  process.emit(`${call(process, { call: 'pull', image })}${fullName(image)}\n`);
  return 0;
};

export const rmi: CliCommand = (line, process) =>
  forEachWord(line, process, (image) => process.emit(call(process, { call: 'remove-image', image, force: line.flags.has('force') })));
