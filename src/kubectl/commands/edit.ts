// kubectl edit needs a text editor, which is not available in the page's terminal or the CLI.
import type { Command } from '../command.ts';
import { KubectlError } from '../errors.ts';
import { FILE_FLAGS } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { OUTPUT_FLAGS } from '../print.ts';
import { selectedItems } from '../selection.ts';
import { VALIDATE, managerFlag } from '../writes.ts';

/** Created lazily: capturing an error's stack trace during module load makes V8 scan the whole script again. */
export const noEditor = (): KubectlError =>
  new KubectlError(
    'there is no text editor here: get the object with -o yaml, change it in a file, and apply that file; or use kubectl patch, set, label, annotate or scale',
  );

const unsupportedCommand = (name: string, about: string): Command => ({
  name,
  about,
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    VALIDATE,
    managerFlag('kubectl-edit'),
    bool('output-patch'),
    bool('save-config'),
    bool('windows-line-endings'),
    flag('subresource'),
  ],
  *run(shell) {
    const items = yield* selectedItems(shell, shell.words, { everything: true, latest: true });
    if (items.length > 0) throw noEditor();
    if (shell.errors.length === 0) throw new KubectlError('edit cancelled, no objects found');
  },
});

export const edit = unsupportedCommand('edit', 'Edit a resource from the default editor.');
export const editLastApplied = unsupportedCommand(
  'apply edit-last-applied',
  'Edit the latest last-applied-configuration annotations of resources from the default editor.',
);
