// Files on a machine that `vi` opens in the editor. Their tabs are named as scp would name them: `node-1:/etc/fstab`.
import { quote } from '#lib/shell/quote.ts';
import { world } from '#app/state/store.ts';
import { activateFile, fileNamed, flushEdits, writeFile } from './files.ts';

function placeOf(name: string): { readonly node: string; readonly path: string } {
  const colon = name.indexOf(':');
  return { node: name.slice(0, colon), path: name.slice(colon + 1) };
}

/** Shows the file as it is on the machine now. A file that does not exist opens empty. */
export async function openMachineFile(name: string): Promise<void> {
  const { text } = await world.query({ type: 'machineFile', ...placeOf(name) });
  flushEdits();
  writeFile(name, text);
  activateFile(fileNamed(name)?.id ?? '');
}

/** Writes the tab's text to the machine with an ssh command, which makes it an input of the session. */
export async function saveMachineFile(name: string): Promise<void> {
  flushEdits();
  const { node, path } = placeOf(name);
  const files = [{ name: '-', text: fileNamed(name)?.text.replace(/(?<=[^\n])$/, '\n') ?? '' }];
  await world.input({ type: 'kubectl', program: 'ssh', args: [node, `cat > ${quote(path)}`], files });
}
