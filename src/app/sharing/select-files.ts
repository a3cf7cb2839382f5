// Decides which files go, and in which form.
import { baseName, cleanPath } from '#lib/shell/paths.ts';
import type { CommandLine, FileText } from '#protocol/index.ts';
import { isYaml } from '#app/project/roles.ts';
import { nameForKubectl } from '#app/project/targets.ts';
import { type FileUse, STDIN, fileUseByName, usesOfCommands } from './file-uses.ts';

/** If commands have read a file in several ways, the first of these decides. */
const STRICTEST_FIRST: readonly FileUse[] = ['secret', 'secretSettings', 'document', 'private'];

export interface FileSelection {
  /** Returns undefined for a file that the command loses. */
  inCommand(command: CommandLine, file: FileText): FileUse | undefined;
  /** Returns undefined for a file of the editor that stays. */
  inEditor(file: FileText): FileUse | undefined;
  /** The files that go by default, and those that go only with `hasOtherFiles`. */
  readonly sentNames: readonly string[];
  readonly otherNames: readonly string[];
}

interface Sources {
  readonly commands: readonly CommandLine[];
  readonly editorFiles: readonly FileText[];
  /** Whether a file goes even if no command has read it, as a lesson's files do. */
  readonly isBrought: (file: FileText) => boolean;
  readonly hasOtherFiles: boolean;
}

export function selectFiles({ commands, editorFiles, isBrought, hasOtherFiles }: Sources): FileSelection {
  const ownUses = new Map<CommandLine, ReadonlyMap<FileText, FileUse | undefined>>();
  const usesByName = new Map<string, Set<FileUse>>();
  for (const [command, useOf] of usesOfCommands(commands)) {
    const uses = new Map(command.files.map((file) => [file, useOf(file)]));
    ownUses.set(command, uses);

    for (const [{ name }, use] of uses) {
      const path = cleanPath(name).replace(/^(?:\.\.\/)+/, '');
      if (use && name !== STDIN) usesByName.set(path, (usesByName.get(path) ?? new Set<FileUse>()).add(use));
    }
  }

  const namesOfDeployed = new Set(commands.flatMap(({ program, files }) => (program === 'docker' ? [] : files.map(({ name }) => name))));

  // Helm names its files from the current directory, so `shop/chart/values.yaml` may have been read as `values.yaml`.
  const helmTexts = new Set(commands.flatMap(({ program, files }) => (program === 'helm' ? files.map(({ text }) => text) : [])));
  const strictestUse = ({ name, text }: FileText): FileUse | undefined => {
    const parts = cleanPath(name).split('/');
    const endings = helmTexts.has(text) ? parts.map((_, start) => parts.slice(start).join('/')) : [];
    const uses = [cleanPath(name), nameForKubectl(name), ...endings].flatMap((path) => [...(usesByName.get(path) ?? [])]);
    return STRICTEST_FIRST.find((use) => uses.includes(use));
  };

  const defaultUse = (file: FileText, own: FileUse | undefined): FileUse | undefined => {
    const strictest = strictestUse(file);
    const isSecret = strictest === 'secret' || strictest === 'secretSettings';
    if (own && own !== 'private') return isSecret ? strictest : own;
    if (isBrought(file)) return isSecret ? strictest : fileUseByName(file);
    return own;
  };
  const withConsent = (file: FileText): FileUse => defaultUse(file, fileUseByName(file)) ?? 'document';

  const ofCommands = [...ownUses.values()].flatMap((uses) => Array.from(uses, ([file, own]) => ({ file, use: defaultUse(file, own) })));
  const ofEditor = editorFiles.map((file) => ({ file, use: defaultUse(file, strictestUse(file)) ?? 'private' }));
  const namesWhere = (isListed: (use: FileUse | undefined) => boolean): readonly string[] => {
    const isTab = ({ name, text }: FileText): boolean => text !== '' && name !== STDIN && !baseName(name).startsWith('$');
    const listed = [...ofEditor, ...ofCommands].filter(({ file, use }) => isTab(file) && isListed(use));
    const names = [...new Set(listed.map(({ file }) => cleanPath(file.name)))];
    return names.filter((name) => !editorFiles.some((file) => file.name.endsWith(`/${name}`) && helmTexts.has(file.text))).toSorted();
  };
  const sentNames = namesWhere((use) => use !== undefined && use !== 'private');

  return {
    inCommand(command, file) {
      const use = defaultUse(file, ownUses.get(command)?.get(file));
      return use === 'private' && hasOtherFiles ? withConsent(file) : use;
    },
    inEditor(file) {
      const use = defaultUse(file, strictestUse(file));
      if (use && use !== 'private') return use;
      if (hasOtherFiles) return withConsent(file);

      // A kustomization or a chart cannot be deployed again without a file that it names.
      return use && namesOfDeployed.has(file.name) && !isYaml(file.name) ? use : undefined;
    },
    sentNames,
    otherNames: namesWhere((use) => use === 'private').filter((name) => !sentNames.includes(name)),
  };
}
