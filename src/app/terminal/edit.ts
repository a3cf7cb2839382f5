// Opens the objects of `kubectl edit` and `kubectl create --edit` as a file in the editor.
//
// Unlike with a real editor, the tab stays open after a save. It also stands for the copy that kubectl keeps after a refusal, and the
// causes of the refusal are printed instead of being put at the top of the file.
import i18next from 'i18next';
import type { CommandLine } from '#protocol/index.ts';
import type { ProgramOutput } from './output.ts';

/** Opens a new tab, and returns the name that it got. `save` is the command that saves the tab, which becomes its last file. */
export type AddFile = (name: string, text: string, save?: CommandLine) => string;

/** src/workstation/kubectl/commands/edit.ts takes the opened text on standard input. */
const withOpenedText = (line: CommandLine, text: string): CommandLine => ({ ...line, files: [...line.files, { name: '-', text }] });

/** Implements the first half of `kubectl edit`. `read` runs a command on a copy of the cluster. */
export async function edit(
  line: CommandLine,
  read: (line: CommandLine) => Promise<ProgramOutput>,
  addFile: AddFile,
): Promise<ProgramOutput> {
  const result = await read(withOpenedText(line, ''));
  const [file] = result.written ?? [];
  if (!file) return result;

  const name = addFile(file.name, file.text, withOpenedText(line, file.text));
  return { stdout: `${i18next.t('edit', { ns: 'terminal', name })}\n`, stderr: result.stderr, exitCode: 0, isProse: true };
}

/** Implements `kubectl create --edit`: opens the objects in the editor without creating them. `args` lack that flag. */
export async function editNew(
  args: readonly string[],
  kubectl: (args: readonly string[]) => Promise<ProgramOutput>,
  addFile: AddFile,
): Promise<ProgramOutput> {
  const preview = await kubectl([...args, '--dry-run=client', '-o', 'yaml']);
  if (preview.exitCode !== 0) return preview;
  const name = addFile(`${/^ {2}name: (\S+)/m.exec(preview.stdout)?.[1] ?? 'new'}.yaml`, preview.stdout);
  return { stdout: `${i18next.t('editNew', { ns: 'terminal', name })}\n`, stderr: '', exitCode: 0, isProse: true };
}
