// kubectl scale (models kubectl's pkg/cmd/scale and pkg/scale).
import { SECOND_US } from '../../base/time.ts';
import type { JsonObject, Scale } from '../../sim/api/generated/types.ts';
import { gvrOf } from '../../sim/api/kind.ts';
import type { ApiObject } from '../../sim/api/meta.ts';
import { getRequest, patchRequest, updateRequest } from '../../sim/client/requests.ts';
import type { Command } from '../command.ts';
import { KubectlError, isErrorResponse, serverError } from '../errors.ts';
import { FILE_FLAGS } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { poll } from '../polling.ts';
import { DRY_RUN, OUTPUT_FLAGS, dryRunOf, report, requirePrinter } from '../print.ts';
import type { Task } from '../program.ts';
import type { Item } from '../resources.ts';
import { selectedItems } from '../selection.ts';
import { fetch, send } from '../shell.ts';
import type { Shell } from '../shell.ts';
import { RECORD, withWriteOptions } from '../writes.ts';
import { record } from './patch.ts';

export const scale: Command = {
  name: 'scale',
  about: 'Set a new size for a deployment, replica set, replication controller, or stateful set.',
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN,
    RECORD,
    flag('selector', 'string', { short: 'l' }),
    bool('all'),
    flag('replicas', 'int', { required: true }),
    flag('current-replicas', 'int', { initial: '-1' }),
    flag('resource-version'),
    flag('timeout', 'duration', { initial: '0s' }),
  ],
  *run(shell) {
    const { flags } = shell;
    requirePrinter(shell);
    if (flags.number('replicas') < 0)
      throw new KubectlError('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0');
    if (flags.number('current-replicas') < -1) throw new KubectlError('The --current-replicas must specify an integer of -1 or greater');
    const items = yield* selectedItems(shell, shell.words, { everything: flags.on('all') });
    if (flags.text('resource-version') !== '' && items.length > 1)
      throw new KubectlError('cannot use --resource-version with multiple resources');
    if (items.length === 0 && shell.errors.length === 0) throw new KubectlError('no objects passed to scale');
    // The first scaling failure ends the command and hides any read errors.
    const unread = shell.errors.splice(0);
    for (const item of items) yield* scaleItem(shell, item);
    shell.errors.push(...unread);
  },
};

function* scaleItem(shell: Shell, item: Item): Task {
  const replicas = shell.flags.number('replicas');
  const set = dryRunOf(shell) === 'client' ? replicas : yield* poll(shell, SECOND_US, 300 * SECOND_US, () => resize(shell, item, replicas));
  if (set === undefined) throw new KubectlError('context deadline exceeded');
  if (dryRunOf(shell) === 'none') yield* waitForReplicas(shell, item, replicas);
  if (dryRunOf(shell) !== 'client') yield* record(shell, item);
  const { group } = item.kind;
  report(
    shell,
    'scaled',
    group === '' || group === 'apps' ? { ...item.object, spec: { ...(item.object['spec'] as JsonObject), replicas: set } } : item.object,
  );
}

const scaleOf = ({ kind, namespace, name }: Item): ReturnType<typeof getRequest> => ({
  ...getRequest(gvrOf(kind), namespace, name),
  subresource: 'scale',
});

/** Scales an object. Returns the resulting replica count, or undefined after a conflict, which the caller must retry. */
function* resize(shell: Shell, item: Item, replicas: number): Task<number | undefined> {
  const { flags } = shell;
  const [size, version] = [flags.number('current-replicas'), flags.text('resource-version')];
  const isConditional = size !== -1 || version !== '';
  const before = isConditional ? yield* fetch<Scale & ApiObject>(shell, scaleOf(item)) : undefined;
  if (before && size !== -1 && (before.spec?.replicas ?? 0) !== size)
    throw new KubectlError(`Expected replicas to be ${size}, was ${before.spec?.replicas ?? 0}`);
  if (before && version !== '' && before.metadata.resourceVersion !== version)
    throw new KubectlError(`Expected resource version to be ${version}, was ${before.metadata.resourceVersion}`);
  const request = before
    ? {
        ...updateRequest(gvrOf(item.kind), { ...before, spec: { replicas } } as ApiObject, 'scale'),
        namespace: item.namespace,
        name: item.name,
      }
    : patchRequest(gvrOf(item.kind), item.namespace, item.name, 'merge', { spec: { replicas } }, 'scale');
  const response = yield* send(shell, withWriteOptions(shell, request));
  if (response.code === 409) return undefined;
  if (isErrorResponse(response)) throw serverError(response);
  return (response.body as unknown as Scale).spec?.replicas ?? 0;
}

/** --timeout: waits until the requested number of replicas exist. */
function* waitForReplicas(shell: Shell, item: Item, replicas: number): Task {
  const forUs = shell.flags.durationUs('timeout');
  if (forUs === 0) return;
  const isSized = yield* poll(shell, SECOND_US, forUs, function* () {
    const { spec, status } = yield* fetch<Scale>(shell, scaleOf(item));
    return (spec?.replicas ?? 0) !== replicas || status?.replicas === replicas ? true : undefined;
  });
  if (!isSized) throw new KubectlError(`timed out waiting for ${JSON.stringify(item.name)} to be synced`);
}
