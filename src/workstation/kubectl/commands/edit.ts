// kubectl edit. A simulated command cannot wait for a text editor, so the page runs it twice, with the opened text on standard input.
// While that text is empty, the command writes the file to edit. Afterwards it saves the last of its files, which is the edited one.
import { goJson } from '#lib/go/format.ts';
import { goYaml } from '#lib/go/yaml.ts';
import type { JsonObject } from '#sim/api/generated/types.ts';
import type { Command } from '../command.ts';
import { KubectlError } from '../errors.ts';
import { FILE_FLAGS } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { STDIN, fileNamed } from '../paths.ts';
import { OUTPUT_FLAGS } from '../print.ts';
import { withoutManagedFields } from '../printers.ts';
import type { Task } from '../program.ts';
import { readOf } from '../proposals.ts';
import type { Item } from '../resources.ts';
import { selectedItems } from '../selection.ts';
import { type Shell, fetch } from '../shell.ts';
import { sortedKeys } from '../templates.ts';
import { RECORD, VALIDATE, managerFlag, validationOf } from '../writes.ts';
import { saveEdit } from './edit-save.ts';

/** Created lazily: capturing an error's stack trace during module load makes V8 scan the whole script again. */
export const noEditor = (): KubectlError =>
  new KubectlError(
    'there is no text editor here: get the object with -o yaml, change it in a file, and apply that file; or use kubectl patch, set, label, annotate or scale',
  );

const FLAGS = [
  ...FILE_FLAGS,
  ...OUTPUT_FLAGS,
  RECORD,
  VALIDATE,
  managerFlag('kubectl-edit'),
  bool('output-patch'),
  bool('save-config'),
  bool('windows-line-endings'),
  flag('subresource'),
];

const HEADER = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`;

function* itemsToEdit(shell: Shell): Task<readonly Item[]> {
  const items = yield* selectedItems(shell, shell.words, { everything: true, latest: true });
  if (items.length === 0 && shell.errors.length === 0) throw new KubectlError('edit cancelled, no objects found');
  return items;
}

function* refuse(shell: Shell): Task {
  if ((yield* itemsToEdit(shell)).length > 0) throw noEditor();
}

/** Writes the objects to a file that is named after the first of them. */
function* open(shell: Shell): Task {
  const format = shell.flags.text('output') || 'yaml';
  if (format !== 'yaml' && format !== 'json')
    throw new KubectlError(`unable to match a printer suitable for the output format "${format}", allowed formats are: json,yaml`);
  validationOf(shell);

  const items = yield* itemsToEdit(shell);
  const [first] = items;
  if (!first || shell.errors.length > 0) return;

  const subresource = shell.flags.text('subresource');
  const objects: unknown[] = [];
  for (const item of items) {
    const object = subresource === '' ? item.object : yield* fetch<JsonObject>(shell, readOf(item, subresource));
    objects.push(sortedKeys(withoutManagedFields(object)));
  }

  const shown = objects.length === 1 ? objects[0] : { apiVersion: 'v1', items: objects, kind: 'List', metadata: {} };
  const text = format === 'json' ? `${goJson(shown, 4)}\n` : HEADER + goYaml(shown);
  shell.saved.push({
    name: `${first.name}.${format}`,
    text: shell.flags.on('windows-line-endings') ? text.replaceAll('\n', '\r\n') : text,
  });
}

export const edit: Command = {
  name: 'edit',
  about: 'Edit a resource from the default editor.',
  flags: FLAGS,
  run(shell) {
    const opened = shell.flags.all('filename').includes(STDIN) ? undefined : fileNamed(shell, STDIN);
    const edited = shell.files.at(-1);
    if (opened?.text === '') return open(shell);
    return opened && edited && edited !== opened ? saveEdit(shell, opened, edited) : refuse(shell);
  },
};

export const editLastApplied: Command = {
  name: 'apply edit-last-applied',
  about: 'Edit the latest last-applied-configuration annotations of resources from the default editor.',
  flags: FLAGS,
  run: refuse,
};
