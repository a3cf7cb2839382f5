// Patches the objects of `kubectl set`.
import type { JsonObject } from '../../../sim/api/generated/types.ts';
import { gvrOf } from '../../../sim/api/kind.ts';
import { twoWayMergePatch } from '../../../sim/api/patch/patch.ts';
import { schemaOf } from '../../../sim/api/schema.ts';
import { patchRequest } from '../../../sim/client/requests.ts';
import { KubectlError, isErrorResponse, serverError } from '../../errors.ts';
import { dryRunOf, report } from '../../print.ts';
import type { Task } from '../../program.ts';
import { printedName } from '../../resources.ts';
import type { Item } from '../../resources.ts';
import { send } from '../../shell.ts';
import type { Shell } from '../../shell.ts';
import { withChangeCause, withWriteOptions } from '../../writes.ts';

export interface Change {
  /** The result message: `image updated`. */
  readonly said: string;
  /** The prefix for API server errors; '' for none. */
  readonly refused: string;
  /** Whether to patch and report an object even if it is unchanged. */
  readonly isAlwaysSent?: boolean;
  /** Returns the modified object, or undefined if the change is not possible. */
  readonly change: (item: Item) => JsonObject | undefined;
}

/** Changes all objects. A failure on one does not stop the others. */
export function* changeAll(shell: Shell, items: readonly Item[], of: Change): Task {
  const planned = items.map((item) => ({ item, next: plan(shell, item, of) }));
  for (const { item, next } of planned) {
    if (!next) continue;
    const patch = item.kind.schema === undefined ? {} : twoWayMergePatch(item.object, next, schemaOf(item.kind.schema));
    if (Object.keys(patch).length === 0 && !of.isAlwaysSent) continue;
    if (shell.flags.on('local') || dryRunOf(shell) === 'client') {
      report(shell, of.said, next, true);
      continue;
    }
    const response = yield* send(
      shell,
      withWriteOptions(shell, patchRequest(gvrOf(item.kind), item.namespace, item.name, 'strategic', patch)),
    );
    if (isErrorResponse(response))
      shell.errors.push(of.refused === '' ? serverError(response) : new KubectlError(`${of.refused} ${serverError(response).message}`));
    else report(shell, of.said, response.body, true);
  }
}

function plan(shell: Shell, item: Item, { change }: Change): JsonObject | undefined {
  try {
    const next = change(item);
    return next && withChangeCause(shell, next);
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    // With --local, kubectl prints a newline after the name of a kind that has a group.
    const name = shell.flags.on('local') ? `${printedName(item)}${item.kind.group === '' ? '' : '\n'}` : `${item.kind.plural}/${item.name}`;
    shell.errors.push(new KubectlError(`error: ${name} ${error.message}`));
    return undefined;
  }
}
