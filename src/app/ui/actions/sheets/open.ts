// Opens a Markdown file as a sheet, in a new cluster.
import { baseName } from '#lib/shell/paths.ts';
import { isBelow, projectOf } from '#app/project/paths.ts';
import { sheetProblemText } from '#app/sheets/words.ts';
import { type OpenOutcome, createCluster } from '#app/state/clusters/open.ts';
import { DEFAULT_CONFIG, withCurrentDefaults } from '#app/state/config.ts';
import { currentMode } from '#app/state/mode.ts';
import { unplayedSheet } from '#app/state/sheet.ts';
import { world } from '#app/state/store.ts';
import type { FileText, WorldConfig } from '#protocol/index.ts';
import { notifyUntilRead } from '../../kit/notices.ts';
import { fileWithId, flushEdits, shownFiles, useFiles, writeFile } from '../files/files.ts';
import { filesLoaded } from '../files/persistence.ts';
import { closeInspector } from '../layout.ts';
import { readSheet } from './current.ts';

const CLUSTER_NAME_MAX = 80;

/** Opens a sheet in a new cluster of the given configuration. `folder` has the files that come with it. */
export async function openSheetIn(config: WorldConfig, { name, text }: FileText, folder: readonly FileText[] = []): Promise<OpenOutcome> {
  // A block can only be written under a name that the text has.
  const keptFiles = folder.map((file) => file.name).filter((path) => text.includes(baseName(path)));
  const source = { name, text, reading: { corrections: [], keptFiles } };

  const sheet = readSheet(source);
  if (typeof sheet !== 'object') {
    notifyUntilRead({ kind: 'problem', text: sheetProblemText(sheet ?? 'notLoaded', name) });
    return 'failed';
  }

  await filesLoaded;
  closeInspector();
  return createCluster(config, { origin: 'new', name: sheet.title.slice(0, CLUSTER_NAME_MAX) }, unplayedSheet(source));
}

/** `files` came with the sheet. It gets copies of them. Returns whether it has opened. */
export async function openSheet(file: FileText, files: readonly FileText[]): Promise<boolean> {
  // The nodes that the user has set up stay, but those of a lesson or a demo do not.
  const isOwnCluster = ['exploring', 'sheet'].includes(currentMode().name);
  const config = withCurrentDefaults(isOwnCluster ? world.config : DEFAULT_CONFIG);
  if ((await openSheetIn(config, file, files)) !== 'opened') return false;

  for (const { name, text } of files) if (name !== file.name) writeFile(name, text);
  return true;
}

/** Opens one of the editor's files. The other files of its project come along. */
export async function openEditorFileAsSheet(id: string): Promise<void> {
  flushEdits();
  const file = fileWithId(id);
  if (!file) return;

  const project = projectOf(file.name);
  const files = shownFiles(useFiles.getState()).filter(({ name }) => project !== undefined && isBelow(project, name));
  await openSheet({ name: file.name, text: file.text }, files);
}
