// Opens a Markdown file as a sheet, in a new cluster.
import { baseName } from '#lib/shell/paths.ts';
import { isBelow, projectOf } from '#app/project/paths.ts';
import { CURRENT_REVISION } from '#app/sheets/read/revisions.ts';
import { scenarioOf } from '#app/sheets/scenario/join.ts';
import { sheetProblemText } from '#app/sheets/words.ts';
import { type OpenOutcome, createCluster } from '#app/state/clusters/open.ts';
import { DEFAULT_CONFIG, withCurrentDefaults } from '#app/state/config.ts';
import { currentMode } from '#app/state/mode.ts';
import { unplayedSheet } from '#app/state/sheet.ts';
import { world } from '#app/state/store.ts';
import type { FileText, SavedSheet, WorldConfig } from '#protocol/index.ts';
import { notifyUntilRead } from '../../kit/notices.ts';
import { fileWithId, flushEdits, shownFiles, useFiles, writeFile } from '../files/files.ts';
import { filesLoaded } from '../files/persistence.ts';
import { closeInspector } from '../layout.ts';
import { readSheet } from './current.ts';
import { openedPictures } from './opened-pictures.ts';

const CLUSTER_NAME_MAX = 80;

/** Opens a sheet in a new cluster of the given configuration. `keptFiles` names the files that no block may overwrite. */
export async function openSheetIn(
  config: WorldConfig,
  { name, text, pictures }: Pick<SavedSheet, 'name' | 'text' | 'pictures'>,
  keptFiles: readonly string[] = [],
  onOpened?: () => void,
): Promise<OpenOutcome> {
  const reading = { revision: CURRENT_REVISION, corrections: [], keptFiles };
  const source = { name, text, reading, ...(pictures?.[0] && { pictures }) };

  const sheet = readSheet(source);
  if (typeof sheet !== 'object') {
    notifyUntilRead({ kind: 'problem', text: sheetProblemText(sheet ?? 'notLoaded', name) });
    return 'failed';
  }

  await filesLoaded;
  closeInspector();
  return createCluster(config, { origin: 'new', name: sheet.title.slice(0, CLUSTER_NAME_MAX) }, unplayedSheet(source), onOpened);
}

/** `files` came with the sheet. It gets copies of them. A page of a scenario opens the whole scenario. Returns whether it has opened. */
export async function openSheet(file: FileText, files: readonly FileText[]): Promise<boolean> {
  const scenario = scenarioOf(file, files);
  if (scenario && 'problem' in scenario) {
    notifyUntilRead({ kind: 'problem', text: scenario.problem });
    return false;
  }

  const written = scenario?.sheet ?? file;
  const pictures = openedPictures().length > 0 ? await (await import('./pictures.ts')).readPictures(written, openedPictures()) : [];
  const sheet = { ...written, pictures };

  // A block can only be written under a name that the text has.
  const keptFiles = (scenario?.files ?? files.filter(({ name }) => file.text.includes(baseName(name)))).map(({ name }) => name);

  // The nodes that the user has set up stay, but those of a lesson or a demo do not.
  const isOwnCluster = ['exploring', 'sheet'].includes(currentMode().name);
  const config = withCurrentDefaults(isOwnCluster ? world.config : DEFAULT_CONFIG);

  // The sheet is on screen before its cluster has been saved, and a link that is made then must have the files.
  const writeFiles = (): void => {
    for (const { name, text } of scenario?.files ?? files) if (name !== sheet.name) writeFile(name, text);
  };
  return (await openSheetIn(config, sheet, keptFiles, writeFiles)) === 'opened';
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
