// Reduces a project's instructions to the commands that its plan reads, so that a hand-in has the same plan without the rest of them.
import { quote } from '#lib/shell/quote.ts';
import { groupBy } from '#lib/base/group-by.ts';
import type { FileText } from '#protocol/index.ts';
import { formatCommand } from '#app/state/command-line.ts';
import { type GuideCommand, guideCommands, isApply, isHelmInstall } from './guides.ts';
import { createdBy } from './settings-steps.ts';

const PATH_FLAGS = ['-f', '--filename', '--values', '-k', '--kustomize', '--from-file', '--from-env-file', '--cert', '--key'];
/** The plan reads only the host of a manifest's URL. */
const PUBLIC_URL = /^(https:\/\/)(?:[^/@]*@)?([^/?]*).*/s;

function excerptOf(command: GuideCommand): string {
  const { program, words, namespace, directory, isRecursive, values } = command;
  const args = [
    ...(createdBy(command)?.words ?? words.slice(0, program === 'helm' ? 3 : 1)),
    ...(namespace === undefined ? [] : ['-n', namespace]),
    ...(isRecursive ? ['-R'] : []),
    ...PATH_FLAGS.flatMap((flag) => values(flag).flatMap((path) => [flag, path.replace(PUBLIC_URL, '$1$2')])),
    ...values('--from-literal').map((setting) => `--from-literal=${setting}`),
    ...values('--set', '--set-string').flatMap((settings) => ['--set', settings]),
  ];
  return (directory === '' ? '' : `cd ${quote(directory)} && `) + formatCommand({ program, args, files: [] });
}

/** Returns a file of the same name for each README or script that has such commands. */
export function guideExcerpts(files: readonly FileText[]): readonly FileText[] {
  const used = guideCommands(files).filter((command) => isApply(command) || isHelmInstall(command) || createdBy(command));
  return [...groupBy(used, ({ file }) => file)].map(([name, commands]) => ({
    name,
    text: commands.map((command) => `${excerptOf(command)}\n`).join(''),
  }));
}
