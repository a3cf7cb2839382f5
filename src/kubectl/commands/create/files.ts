// kubectl create -f (models kubectl's pkg/cmd/create/create.go).
import { gvrOf } from '../../../sim/api/kind.ts';
import { createRequest } from '../../../sim/client/requests.ts';
import type { Command } from '../../command.ts';
import { KubectlError, isErrorResponse, serverError, usageError } from '../../errors.ts';
import { FILE_FLAGS, requireFiles } from '../../files.ts';
import { bool, flag } from '../../flags.ts';
import { withLastApplied } from '../../last-applied.ts';
import { noEditor } from '../edit.ts';
import { dryRunOf, report } from '../../print.ts';
import type { Task } from '../../program.ts';
import type { Item } from '../../resources.ts';
import { visit } from '../../selection.ts';
import { send } from '../../shell.ts';
import type { Shell } from '../../shell.ts';
import { RECORD, VALIDATE, checkWriteFlags, withChangeCause, validationOf, writeFlags, withWriteOptions } from '../../writes.ts';

export const create: Command = {
  name: 'create',
  about: 'Create a resource from a file or from stdin.',
  flags: [
    ...FILE_FLAGS,
    ...writeFlags('kubectl-create'),
    RECORD,
    VALIDATE,
    bool('save-config'),
    bool('edit'),
    flag('selector', 'string', { short: 'l' }),
  ],
  *run(shell) {
    if (shell.words.length > 0) throw usageError('create', `Unexpected args: [${shell.words.join(' ')}]`);
    checkWriteFlags(shell);
    requireFiles(shell);
    if (shell.flags.on('edit')) throw noEditor();
    const count = yield* visit(shell, [], { canBeUnnamed: true, validates: validationOf(shell) !== 'Ignore' }, (item) =>
      createItem(shell, item),
    );
    if (count === 0 && shell.errors.length === 0) throw new KubectlError('no objects passed to create');
  },
};

function* createItem(shell: Shell, item: Item): Task {
  const object = withChangeCause(shell, shell.flags.on('save-config') ? withLastApplied(item.object) : item.object);
  if (dryRunOf(shell) === 'client') return report(shell, 'created', object);
  const response = yield* send(shell, withWriteOptions(shell, createRequest(gvrOf(item.kind), object, item.namespace)));
  if (isErrorResponse(response)) throw serverError(response, `error when creating "${item.file}": `);
  report(shell, 'created', response.body);
}
