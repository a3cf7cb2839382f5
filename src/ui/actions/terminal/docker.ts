// docker in the page's terminal, where the editor's tabs are the current directory.
import { unpackTar } from '../../../base/tar.ts';
import type { FileText } from '../../../protocol/index.ts';
import { dockerNeeds, readDockerLine, splitCopyPath } from '../../../shell/programs/docker-line.ts';
import { type Files, fileName, isAt } from './files.ts';
import type { ProgramResult } from './output.ts';

type RunDocker = (args: readonly string[], files: readonly FileText[]) => Promise<ProgramResult>;

export function docker(args: readonly string[], files: Files, run: RunDocker): Promise<ProgramResult> {
  const line = readDockerLine(args);
  const [source = '', target = ''] = 'command' in line && line.command === 'cp' ? line.words : [];
  const isCopyOut = splitCopyPath(source).container !== '' && splitCopyPath(target).container === '' && target !== '-';
  return isCopyOut ? copyToEditor(source, target, files, run) : run(args, dockerNeeds(args).readsFiles ? files.all() : []);
}

/** `docker cp CONTAINER:PATH TARGET` opens the files as tabs. */
async function copyToEditor(source: string, target: string, files: Files, run: RunDocker): Promise<ProgramResult> {
  const result = await run(['cp', source, '-'], []);
  if (result.exitCode !== 0) return result;
  const path = fileName(target).replace(/^\.$|\/+$/, '');
  const isFolder = path === '' || target.endsWith('/') || files.all().some((file) => file.name !== path && isAt(path, file));
  for (const { name, content = '' } of unpackTar(result.stdout) ?? []) {
    const parts = name.split('/').slice(isFolder ? 0 : 1);
    files.write([path, ...parts].filter((part) => part !== '' && part !== '.').join('/'), content);
  }
  return { stdout: '', stderr: `${result.stderr}Successfully copied to ${target}\n`, exitCode: 0 };
}
