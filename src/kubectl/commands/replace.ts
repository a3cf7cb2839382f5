// kubectl replace (models kubectl's pkg/cmd/replace).
import { SECOND_US } from '../../base/time.ts';
import type { JsonObject } from '../../sim/api/generated/types.ts';
import { gvrOf } from '../../sim/api/kind.ts';
import type { ApiObject } from '../../sim/api/meta.ts';
import { createRequest, getRequest, updateRequest } from '../../sim/client/requests.ts';
import type { Command } from '../command.ts';
import { KubectlError, isErrorResponse, serverError } from '../errors.ts';
import { FILE_FLAGS, hasFiles, requireFiles } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { withLastApplied } from '../last-applied.ts';
import { poll } from '../polling.ts';
import { dryRunOf, report } from '../print.ts';
import type { Task } from '../program.ts';
import type { Item } from '../resources.ts';
import { attempt, selectedItems, visit } from '../selection.ts';
import { fetch, send } from '../shell.ts';
import type { Shell } from '../shell.ts';
import { VALIDATE, checkWriteFlags, validationOf, writeFlags, withWriteOptions } from '../writes.ts';
import { deleteOptions, deletionFlags } from './delete.ts';
import { deleteAll } from './delete-all.ts';

export const replace: Command = {
  name: 'replace',
  about: 'Replace a resource by file name or stdin.',
  flags: [...FILE_FLAGS, ...writeFlags('kubectl-replace'), VALIDATE, ...deletionFlags(false), bool('save-config'), flag('subresource')],
  *run(shell) {
    const { flags } = shell;
    checkWriteFlags(shell);
    requireFiles(shell);
    const isForced = flags.on('force');
    if (flags.number('grace-period') >= 0 && !isForced) throw new KubectlError('--grace-period must have --force specified');
    if (flags.durationUs('timeout') !== 0 && !isForced) throw new KubectlError('--timeout must have --force specified');
    if (isForced && dryRunOf(shell) !== 'none') throw new KubectlError('--dry-run can not be used when --force is set');
    if (!hasFiles(shell)) throw new KubectlError('must specify --filename to replace');
    if (isForced) yield* replaceByForce(shell);
    else yield* visit(shell, [], { validates: validationOf(shell) !== 'Ignore' }, (item) => replaceItem(shell, item));
  },
};

const withSavedConfig = ({ flags }: Shell, { object }: Item): JsonObject => (flags.on('save-config') ? withLastApplied(object) : object);

/** Replaces an object. If the manifest has no resourceVersion, uses the live one, so the replace is unconditional. */
function* replaceItem(shell: Shell, item: Item): Task {
  const object = withSavedConfig(shell, item);
  if (dryRunOf(shell) === 'client') return report(shell, 'replaced', object);
  const { resourceVersion = '' } = object['metadata'] as { readonly resourceVersion?: string };
  const subresource = shell.flags.text('subresource');
  const live =
    resourceVersion === '' ? yield* send(shell, { ...getRequest(gvrOf(item.kind), item.namespace, item.name), subresource }) : undefined;
  const version = live && !isErrorResponse(live) ? (live.body as ApiObject).metadata.resourceVersion : resourceVersion;
  const versioned = version === '' ? object : { ...object, metadata: { ...(object['metadata'] as JsonObject), resourceVersion: version } };
  const response = yield* send(
    shell,
    withWriteOptions(shell, updateRequest(gvrOf(item.kind), versioned as unknown as ApiObject, subresource)),
  );
  if (isErrorResponse(response)) throw serverError(response, `error when replacing "${item.file}": `);
  report(shell, 'replaced', response.body);
}

const DELETE_TIMEOUT_US = 300 * SECOND_US;

/** Deletes all objects, waits until they are gone, and recreates them. */
function* replaceByForce(shell: Shell): Task {
  const items = yield* selectedItems(shell, [], { validates: validationOf(shell) !== 'Ignore' });
  const { gracePeriodSeconds, ...options } = deleteOptions(shell);
  yield* deleteAll(
    shell,
    items,
    gracePeriodSeconds === undefined || !shell.flags.has('grace-period')
      ? options
      : { ...options, gracePeriodSeconds: Math.max(1, gracePeriodSeconds) },
    true,
  );
  if (shell.errors.length > 0) return;
  for (const item of items) {
    const isGone = yield* poll(shell, SECOND_US, shell.flags.durationUs('timeout') || DELETE_TIMEOUT_US, function* () {
      const response = yield* send(shell, getRequest(gvrOf(item.kind), item.namespace, item.name));
      return response.code === 404 ? true : undefined;
    });
    if (!isGone) throw new KubectlError('context deadline exceeded');
  }
  for (const item of items) {
    yield* attempt(shell, item, function* () {
      report(
        shell,
        'replaced',
        yield* fetch(shell, withWriteOptions(shell, createRequest(gvrOf(item.kind), withSavedConfig(shell, item), item.namespace))),
      );
    });
  }
  if (items.length === 0) throw new KubectlError('no objects passed to replace');
}
