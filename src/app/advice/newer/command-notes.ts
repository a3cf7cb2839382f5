// The notes below a command whose manifests use features of newer Kubernetes releases.
import { kustomizationTarget } from '#app/project/targets.ts';
import type { CommandLine, FileText } from '#protocol/index.ts';
import { findNewerFeatures } from './notes.ts';

const WRITING_VERBS: ReadonlySet<string> = new Set(['apply', 'create', 'replace', 'diff']);
const STANDARD_INPUT = '-';

/** A command with -k is given all of the editor's files, and one such as `create configmap` has files that are only data. */
function manifestsOf({ program, args, files }: CommandLine): readonly FileText[] {
  if (program !== undefined || !args.some((word) => WRITING_VERBS.has(word))) return [];

  const words = args.flatMap((word) => word.split('='));
  const folderFlag = words.findIndex((word) => word === '-k' || word === '--kustomize');
  if (folderFlag >= 0) return kustomizationTarget((words[folderFlag + 1] ?? '').replace(/^\.$|\/$/, ''), files).files;
  return words.some((word) => /^(?:-R?f|--filename$)/.test(word)) ? files : [];
}

/** Each note follows the name and line of its file, as other advice does. */
export function notesOnCommand(line: CommandLine): readonly string[] {
  return manifestsOf(line).flatMap(({ name, text }) =>
    findNewerFeatures(text).map(({ sentence, range }) => (name === STANDARD_INPUT ? sentence : `${name}:${range.startLine}: ${sentence}`)),
  );
}
