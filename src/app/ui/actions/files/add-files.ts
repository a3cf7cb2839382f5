// Puts files and projects into the editor, beside those that are open.
import type { SavedFile } from '#app/state/files/saved-files.ts';
import { noteTextsInFile } from '#app/state/on-disk.ts';
import { inFreeFolders } from '#app/project/opening.ts';
import { projectOf } from '#app/project/paths.ts';
import { isToolRole, isYaml, roleOf } from '#app/project/roles.ts';
import { applyTargets } from '#app/project/targets.ts';
import { foldEditor } from '../layout.ts';
import { activateFile, flushEdits, showFile, useFiles } from './files.ts';
import { filesLoaded } from './persistence.ts';

/** Returns the file to start with: a project's first manifest, or else the first file that says what the project is. */
export function firstToShow(files: readonly SavedFile[]): SavedFile | undefined {
  const project = projectOf(files[0]?.name ?? '');
  if (project === undefined) return files[0];
  const [target] = applyTargets(project, files);
  const chart = files.find((file) => roleOf(file, files) === 'helmChart');
  const manifest = target?.files.find(({ name }) => isYaml(name)) ?? target?.files[0];
  return manifest ?? chart ?? files.find((file) => isToolRole(roleOf(file, files))) ?? files[0];
}

/** Adds files and returns their names. Nothing is overwritten: a file or a project whose name is taken gets a number. */
export async function addToEditor(given: readonly SavedFile[]): Promise<readonly string[]> {
  if (given.length === 0) return [];
  await filesLoaded;
  flushEdits();
  noteTextsInFile(given);

  const own = given.filter(({ id }) => id === undefined);
  const files = [...inFreeFolders(own, useFiles.getState().files), ...given.filter(({ id }) => id !== undefined)];
  const first = firstToShow(files);
  let firstId: string | undefined;
  for (const file of files) {
    showFile(file.name, file.text, file.id);
    if (file === first) firstId = useFiles.getState().activeId;
  }

  if (firstId !== undefined) activateFile(firstId);
  foldEditor(false);
  return files.map(({ name }) => name);
}
