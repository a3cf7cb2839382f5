// kubectl wait (models kubectl's pkg/cmd/wait).
import type { Json, JsonObject } from '../../sim/api/generated/types.ts';
import { goValue } from '../../go/format.ts';
import { JsonPathError, evaluatePath as followPath } from '../../sim/api/json-path.ts';
import type { WatchEventType } from '../../sim/wire/api.ts';
import type { Command } from '../command.ts';
import { pathOf, relaxedPath } from '../custom-columns.ts';
import { KubectlError } from '../errors.ts';
import { FILE_FLAGS } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { OUTPUT_FLAGS, requirePrinter, printResult } from '../print.ts';
import type { Task } from '../program.ts';
import { ALL_NAMESPACES, SELECTOR_FLAGS, getObject } from '../resources.ts';
import type { Item, Target } from '../resources.ts';
import { selectedItems } from '../selection.ts';
import type { Shell } from '../shell.ts';
import { watchUntil } from '../watch-until.ts';

/** Whether an object meets the condition. Throws KubectlError if the condition cannot be evaluated. */
type Check = (object: JsonObject) => boolean;
type Condition = 'create' | 'delete' | Check;

const WEEK_US = 604_800_000_000;
const POLL_US = 500_000;
const TIMED_OUT = 'timed out waiting for the condition';

export const wait: Command = {
  name: 'wait',
  about: 'Wait for a specific condition on one or many resources.',
  flags: [
    ...FILE_FLAGS,
    ...SELECTOR_FLAGS,
    ...OUTPUT_FLAGS,
    ALL_NAMESPACES,
    bool('all'),
    bool('local'),
    flag('timeout', 'duration', { initial: '30s' }),
    flag('for', 'array'),
  ],
  *run(shell) {
    const { flags } = shell;
    requirePrinter(shell);
    const conditions = flags.all('for').map(conditionOf);
    if (conditions.length === 0) throw new KubectlError('unrecognized condition: []');
    const timeoutUs = flags.durationUs('timeout');
    const untilUs = shell.unixUs + (timeoutUs < 0 ? WEEK_US : timeoutUs);
    const isForDelete = conditions.includes('delete');
    const items = conditions.includes('create') ? yield* waitForCreation(shell, untilUs) : yield* findItems(shell);
    if (isForDelete) forgetMissing(shell);
    for (const item of items) yield* waitFor(shell, item, conditions, timeoutUs === 0 ? 0 : untilUs);
    if (items.length === 0 && shell.errors.length === 0 && !isForDelete) throw new KubectlError('no matching resources found');
  },
};

const findItems = (shell: Shell): Task<readonly Item[]> =>
  selectedItems(shell, shell.words, { everything: shell.flags.on('all'), latest: true });

/** Drops NotFound errors, since a missing object is already deleted. */
function forgetMissing({ errors }: Shell): void {
  errors.splice(0, errors.length, ...errors.filter(({ status }) => status?.code !== 404));
}

function* waitForCreation(shell: Shell, untilUs: number): Task<readonly Item[]> {
  for (;;) {
    const items = yield* findItems(shell);
    const isMissing = shell.errors.every(({ status }) => status?.code === 404);
    if (!isMissing || (items.length > 0 && shell.errors.length === 0)) return items;
    forgetMissing(shell);
    if (shell.unixUs + POLL_US > untilUs) throw new KubectlError(TIMED_OUT);
    yield { type: 'sleep', us: POLL_US };
  }
}

/** Waits for each condition in turn. Failures are reported at the end and do not stop the wait for other objects. */
function* waitFor(shell: Shell, item: Item, conditions: readonly Condition[], untilUs: number): Task {
  try {
    for (const condition of conditions)
      printResult(shell, 'condition met', condition === 'create' ? item.object : yield* waitForCondition(shell, item, condition, untilUs));
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    shell.errors.push(error);
  }
}

/** Returns the object once it meets the condition. If `untilUs` is 0, checks only once. */
function* waitForCondition(
  shell: Shell,
  item: Target & { readonly object: JsonObject },
  condition: 'delete' | Check,
  untilUs: number,
): Task<unknown> {
  const {
    kind: { plural },
    name,
  } = item;
  if (untilUs === 0) {
    const { code, body } = yield* getObject(shell, item);
    if (condition === 'delete' ? code === 404 : code === 200 && condition(body as JsonObject))
      return condition === 'delete' ? item.object : body;
    throw new KubectlError(`condition not met for ${plural}/${name}`);
  }
  let isThere = false;
  const checkEvent = (event: WatchEventType, object: unknown): unknown => {
    if (event === 'BOOKMARK') return isThere ? undefined : onObjectMissing(item, condition);
    isThere ||= event !== 'DELETED';
    if (condition === 'delete') return event === 'DELETED' ? object : undefined;
    return event !== 'DELETED' && condition(object as JsonObject) ? object : undefined;
  };
  const object = yield* watchUntil(shell, item, untilUs, checkEvent);
  if (object === undefined) throw new KubectlError(`${TIMED_OUT} on ${plural}/${name}`);
  return { apiVersion: item.object['apiVersion'], kind: item.object['kind'], ...(object as object) };
}

/** Handles an object that was deleted between two checks. */
function onObjectMissing(
  { kind: { plural, group }, name, object }: Target & { readonly object: JsonObject },
  condition: 'delete' | Check,
): unknown {
  if (condition === 'delete') return object;
  const message = `${plural}${group === '' ? '' : `.${group}`} ${JSON.stringify(name)} not found`;
  throw new KubectlError(message, { status: { reason: 'NotFound', code: 404, message } });
}

function conditionOf(text: string): Condition {
  const lower = text.toLowerCase();
  if (lower === 'delete' || lower === 'create') return lower;
  if (text.startsWith('condition=')) {
    const [name = '', ...value] = text.slice('condition='.length).split('=');
    return statusCondition(name, value.length === 0 ? 'true' : value.join('='));
  }
  if (text.startsWith('jsonpath=')) return pathCondition(text.slice('jsonpath='.length));
  throw new KubectlError(`unrecognized condition: ${JSON.stringify(text)}`);
}

interface WithConditions {
  readonly metadata?: { readonly generation?: number };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly { readonly type?: string; readonly status?: string; readonly observedGeneration?: number }[];
  };
}

/** Builds a check for a status condition. The condition only counts if the controller has observed the current generation. */
function statusCondition(name: string, value: string): Check {
  return (object) => {
    const { metadata, status } = object as WithConditions;
    const condition = status?.conditions?.find(({ type }) => type?.toLowerCase() === name.toLowerCase());
    const seen = condition?.observedGeneration ?? status?.observedGeneration;
    if (!condition || (seen !== undefined && seen < (metadata?.generation ?? 0))) return false;
    return condition.status?.toLowerCase() === value.toLowerCase();
  };
}

const PATH_FORMAT = "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'";

/** Builds a check for a JSONPath condition such as `{.status.phase}=Running`. A path without a value matches any value. */
function pathCondition(text: string): Check {
  const [expression = '', value, ...more] = text
    .replaceAll('==', '\0')
    .split('=')
    .map((part) => part.replaceAll('\0', '=='));
  if (more.length > 0) throw new KubectlError(PATH_FORMAT);
  const relaxed = relaxedPath(expression);
  const wanted = value?.replace(/^['"]+|['"]+$/g, '');
  if (wanted === '')
    throw new KubectlError("jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3");
  if (relaxed === '') throw new KubectlError('jsonpath expression cannot be empty');
  const path = pathOf(relaxed);
  return (object) => {
    const values = valuesAt(object, path);
    const [first] = values;
    if (first === undefined) return false;
    if (values.length > 1) throw new KubectlError('given jsonpath expression matches more than one value');
    if (wanted !== undefined && typeof first === 'object' && first !== null)
      throw new KubectlError('jsonpath leads to a nested object or list which is not supported');
    return wanted === undefined || goValue(first).trim() === wanted.trim();
  };
}

function valuesAt(object: Json, path: ReturnType<typeof pathOf>): readonly Json[] {
  try {
    return followPath([object], path, true);
  } catch (error) {
    if (error instanceof JsonPathError) throw new KubectlError(error.message);
    throw error;
  }
}
