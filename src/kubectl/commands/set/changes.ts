// Shared code for `kubectl set`: fetch all objects, then patch the differences (models kubectl's pkg/cmd/set/helper.go).
import type { Container, JsonObject, PodSpec } from '../../../sim/api/generated/types.ts';
import { gvrOf } from '../../../sim/api/kind.ts';
import { twoWayMergePatch } from '../../../sim/api/patch/patch.ts';
import { schemaOf } from '../../../sim/api/schema.ts';
import { patchRequest } from '../../../sim/client/requests.ts';
import { KubectlError, isErrorResponse, serverError } from '../../errors.ts';
import { FILE_FLAGS, hasFiles } from '../../files.ts';
import { bool, flag } from '../../flags.ts';
import type { Flag } from '../../flags.ts';
import { dryRunOf, report } from '../../print.ts';
import type { Task } from '../../program.ts';
import { printedName } from '../../resources.ts';
import type { Item } from '../../resources.ts';
import { selectedItems } from '../../selection.ts';
import { send } from '../../shell.ts';
import type { Shell } from '../../shell.ts';
import { withChangeCause, writeFlags, withWriteOptions } from '../../writes.ts';

export const SET_FLAGS: readonly Flag[] = [
  ...FILE_FLAGS,
  ...writeFlags('kubectl-set'),
  flag('selector', 'string', { short: 'l' }),
  bool('all'),
  bool('local'),
];

const LOCAL_NEEDS_FILES = `error: you must specify resources by --filename when --local is set.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'`;

/** Loads the objects named on the command line. Returns undefined if any could not be read. */
export function* chosen(shell: Shell, words: readonly string[]): Task<readonly Item[] | undefined> {
  const isLocal = shell.flags.on('local');
  if (isLocal && (words.length > 0 || !hasFiles(shell))) throw new KubectlError(LOCAL_NEEDS_FILES);
  const items = yield* selectedItems(shell, words, { everything: shell.flags.on('all'), latest: !isLocal, isTyped: true });
  return shell.errors.length > 0 ? undefined : items;
}

export function checkLocal(shell: Shell): void {
  if (shell.flags.on('local') && dryRunOf(shell) === 'server')
    throw new KubectlError('cannot specify --local and --dry-run=server - did you mean --dry-run=client?');
}

export function checkAll({ flags }: Shell): void {
  if (flags.on('all') && flags.text('selector') !== '') throw new KubectlError('cannot set --all and --selector at the same time');
}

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

/** Matches a name against a pattern such as `web`, `*` or `web-*`. */
export function matchesWildcard(name: string, pattern: string): boolean {
  return (
    pattern === '*' ||
    new RegExp(
      `^${pattern
        .split('*')
        .map((part) => part.replaceAll(/[.+?^${}()|[\]\\]/g, String.raw`\$&`))
        .join('.*')}$`,
    ).test(name)
  );
}

/** Applies `change` to the containers and init containers whose names match `pattern`. */
export function withContainers(spec: PodSpec, pattern: string, change: (container: Container) => Container): PodSpec {
  const changeIfSelected = (container: Container): Container => (matchesWildcard(container.name, pattern) ? change(container) : container);
  return {
    ...spec,
    containers: spec.containers.map(changeIfSelected),
    ...(spec.initContainers && { initContainers: spec.initContainers.map(changeIfSelected) }),
  };
}

export const containersOf = ({ containers, initContainers = [] }: PodSpec): readonly Container[] => [...containers, ...initContainers];
