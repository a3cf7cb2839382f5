// kubectl scale.
import { SECOND_US } from '../../base/time.ts';
import type { JsonObject } from '../../sim/api/generated/types.ts';
import type { Command } from '../command.ts';
import { KubectlError } from '../errors.ts';
import { FILE_FLAGS } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { poll } from '../polling.ts';
import { DRY_RUN, OUTPUT_FLAGS, dryRunOf, report, requirePrinter } from '../print.ts';
import type { Task } from '../program.ts';
import { caught, patchOf, raise, readOf, record, requireObjects, staysLocal, submit, updateOf } from '../proposals.ts';
import type { Objection, Write } from '../proposals.ts';
import { LABEL_SELECTOR } from '../resources.ts';
import type { Item } from '../resources.ts';
import { selectedItems } from '../selection.ts';
import { fetch } from '../shell.ts';
import type { Shell } from '../shell.ts';
import { RECORD, withWriteOptions } from '../writes.ts';

const RETRY_FOR_US = 300 * SECOND_US;

const OBJECTIONS: readonly Objection[] = [
  requirePrinter,
  ({ flags }) => flags.number('replicas') < 0 && 'The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0',
  ({ flags }) => flags.number('current-replicas') < -1 && 'The --current-replicas must specify an integer of -1 or greater',
];

const replicasIn = (scale: JsonObject, part: 'spec' | 'status'): number =>
  Number((scale[part] as JsonObject | undefined)?.['replicas'] ?? 0);

/** The flags that say what the Scale must be like beforehand, each with the value that means "anything". */
const PRECONDITIONS = [
  { name: 'current-replicas', unset: '-1', about: 'replicas', actual: (scale: JsonObject) => String(replicasIn(scale, 'spec')) },
  {
    name: 'resource-version',
    unset: '',
    about: 'resource version',
    actual: (scale: JsonObject) => (scale['metadata'] as { readonly resourceVersion?: string }).resourceVersion ?? '',
  },
];

/** Without preconditions a patch will do. With them, the update of the Scale that was checked fails if it has changed since. */
function* resizing(shell: Shell, item: Item): Task<Write> {
  const { flags } = shell;
  const expected = (name: string): string => (name === 'current-replicas' ? String(flags.number(name)) : flags.text(name));
  const preconditions = staysLocal(shell) ? [] : PRECONDITIONS.filter(({ name, unset }) => expected(name) !== unset);
  const preview = { spec: { replicas: flags.number('replicas') } };
  const scale = preconditions.length > 0 && (yield* fetch<JsonObject>(shell, readOf(item, 'scale')));
  const broken = scale && preconditions.find(({ name, actual }) => actual(scale) !== expected(name));
  if (broken) throw new KubectlError(`Expected ${broken.about} to be ${expected(broken.name)}, was ${broken.actual(scale)}`);
  const request = scale ? updateOf(item, { ...scale, ...preview }, 'scale') : patchOf(item, 'merge', preview, 'scale');
  return { request: withWriteOptions(shell, request), preview };
}

/** The wait also ends if someone else asks for another size. */
function* awaitSize(shell: Shell, item: Item): Task {
  const [wanted, timeoutUs] = [shell.flags.number('replicas'), shell.flags.durationUs('timeout')];
  if (timeoutUs === 0 || dryRunOf(shell) !== 'none') return;
  const isSettled = yield* poll(shell, SECOND_US, timeoutUs, function* () {
    const scale = yield* fetch<JsonObject>(shell, readOf(item, 'scale'));
    return replicasIn(scale, 'status') === wanted || replicasIn(scale, 'spec') !== wanted || undefined;
  });
  if (!isSettled) throw new KubectlError(`timed out waiting for ${JSON.stringify(item.name)} to be synced`);
}

function* scaleItem(shell: Shell, item: Item): Task {
  const { kind, object } = item;
  const answer = yield* poll(shell, SECOND_US, RETRY_FOR_US, function* () {
    const result = yield* caught(submit(shell, yield* resizing(shell, item)));
    return result instanceof KubectlError && result.status?.code === 409 ? undefined : result;
  });
  if (!answer || answer instanceof KubectlError) throw answer ?? new KubectlError('context deadline exceeded');
  yield* awaitSize(shell, item);
  if (!staysLocal(shell)) yield* record(shell, item);
  const spec = { ...(object['spec'] as JsonObject), replicas: replicasIn(answer, 'spec') };
  report(shell, 'scaled', kind.group === '' || kind.group === 'apps' ? { ...object, spec } : object);
}

export const scale: Command = {
  name: 'scale',
  about: 'Set a new size for a deployment, replica set, replication controller, or stateful set.',
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN,
    RECORD,
    LABEL_SELECTOR,
    bool('all'),
    flag('replicas', 'int', { required: true }),
    flag('current-replicas', 'int', { initial: '-1' }),
    flag('resource-version'),
    flag('timeout', 'duration', { initial: '0s' }),
  ],
  *run(shell) {
    raise(OBJECTIONS, shell);
    const items = yield* selectedItems(shell, shell.words, { everything: shell.flags.on('all') });
    if (items.length > 1 && shell.flags.text('resource-version') !== '')
      throw new KubectlError('cannot use --resource-version with multiple resources');
    requireObjects(shell, items.length, 'scale');
    // The errors of reading are only reported if every object that was read could be scaled.
    const unread = shell.errors.splice(0);
    for (const item of items) yield* scaleItem(shell, item);
    shell.errors.push(...unread);
  },
};
