// kubectl replace: an update, or with --force a deletion and a creation.
import { SECOND_US } from '../../base/time.ts';
import type { JsonObject } from '../../sim/api/generated/types.ts';
import type { ApiObject } from '../../sim/api/meta.ts';
import type { Command } from '../command.ts';
import { KubectlError } from '../errors.ts';
import { FILE_FLAGS, requireFiles } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { withLastApplied } from '../last-applied.ts';
import { dryRunOf } from '../print.ts';
import type { Task } from '../program.ts';
import { carryOut, creationOf, errorWhen, raise, readOf, requireObjects, staysLocal, updateOf } from '../proposals.ts';
import type { Objection } from '../proposals.ts';
import type { Item } from '../resources.ts';
import { attempt, selectedItems, visit } from '../selection.ts';
import { attempt as tryRequest } from '../shell.ts';
import type { Shell } from '../shell.ts';
import { VALIDATE, checkWriteFlags, validationOf, withWriteOptions, writeFlags } from '../writes.ts';
import { deleteAll, disappears } from './delete-all.ts';
import { deleteOptions, deletionFlags } from './delete.ts';

const DEFAULT_TIMEOUT_US = 300 * SECOND_US;

const OBJECTIONS: readonly Objection[] = [
  checkWriteFlags,
  requireFiles,
  ({ flags }) => !flags.on('force') && flags.number('grace-period') >= 0 && '--grace-period must have --force specified',
  ({ flags }) => !flags.on('force') && flags.durationUs('timeout') !== 0 && '--timeout must have --force specified',
  (shell) => shell.flags.on('force') && dryRunOf(shell) !== 'none' && '--dry-run can not be used when --force is set',
];

const manifestOf = ({ flags }: Shell, { object }: Item): JsonObject => (flags.on('save-config') ? withLastApplied(object) : object);

/** A manifest without a resourceVersion replaces whichever version is stored. */
function* update(shell: Shell, item: Item): Task {
  const [preview, subresource] = [manifestOf(shell, item), shell.flags.text('subresource')];
  const metadata = preview['metadata'] as JsonObject;
  const stored =
    staysLocal(shell) || metadata['resourceVersion'] ? undefined : yield* tryRequest<ApiObject>(shell, readOf(item, subresource));
  const resourceVersion = stored instanceof KubectlError ? undefined : stored?.metadata.resourceVersion;
  const body = resourceVersion === undefined ? preview : { ...preview, metadata: { ...metadata, resourceVersion } };
  const request = withWriteOptions(shell, updateOf(item, body, subresource));
  yield* carryOut(shell, { request, preview, refusal: errorWhen('replacing', item.file), word: 'replaced' });
}

function* recreate(shell: Shell, items: readonly Item[]): Task {
  const { flags } = shell;
  const { gracePeriodSeconds = 0, ...options } = deleteOptions(shell);
  yield* deleteAll(
    shell,
    items,
    { ...options, ...(flags.has('grace-period') && { gracePeriodSeconds: Math.max(1, gracePeriodSeconds) }) },
    true,
  );
  if (shell.errors.length > 0) return;
  for (const item of items)
    if (!(yield* disappears(shell, item, flags.durationUs('timeout') || DEFAULT_TIMEOUT_US)))
      throw new KubectlError('context deadline exceeded');
  for (const item of items) {
    const preview = manifestOf(shell, item);
    yield* attempt(shell, item, () =>
      carryOut(shell, { request: withWriteOptions(shell, creationOf(item, preview)), preview, word: 'replaced' }),
    );
  }
  requireObjects(shell, items.length, 'replace');
}

export const replace: Command = {
  name: 'replace',
  about: 'Replace a resource by file name or stdin.',
  flags: [...FILE_FLAGS, ...writeFlags('kubectl-replace'), VALIDATE, ...deletionFlags(false), bool('save-config'), flag('subresource')],
  *run(shell) {
    raise(OBJECTIONS, shell);
    const how = { validates: validationOf(shell) !== 'Ignore' };
    if (shell.flags.on('force')) yield* recreate(shell, yield* selectedItems(shell, [], how));
    else yield* visit(shell, [], how, (item) => update(shell, item));
  },
};
