// kubectl label and annotate (models kubectl's pkg/cmd/label and pkg/cmd/annotate).
import type { JsonObject } from '#sim/api/generated/types.ts';
import { gvrOf } from '#sim/api/kind.ts';
import { labelValue } from '#sim/api/validation/names.ts';
import { patchRequest } from '#sim/client/requests.ts';
import type { Command } from '../command.ts';
import { KubectlError } from '../errors.ts';
import { FILE_FLAGS, hasFiles } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { parsePairs, splitPairs } from '../pairs.ts';
import type { Changes } from '../pairs.ts';
import { resetPrinter, dryRunOf, report, requirePrinter } from '../print.ts';
import type { Task } from '../program.ts';
import { ALL_NAMESPACES, SELECTOR_FLAGS } from '../resources.ts';
import type { Item } from '../resources.ts';
import { attempt, selectedItems, visit } from '../selection.ts';
import { fetch } from '../shell.ts';
import type { Shell } from '../shell.ts';
import { RECORD, withChangeCause, writeFlags, withWriteOptions } from '../writes.ts';

type StringMap = Readonly<Record<string, string>>;

interface Field {
  readonly name: 'label' | 'annotate';
  readonly field: 'labels' | 'annotations';
  readonly what: 'label' | 'annotation';
  readonly about: string;
  parse(pairs: readonly string[]): Changes;
  /** Returns errors for keys that cannot be overwritten. */
  readonly taken: (present: StringMap, set: StringMap) => readonly string[];
  /** The result message for a change from `present` to `next`. */
  resultMessage(present: StringMap, next: StringMap): string;
  /** Whether to send the patch even if nothing changes. */
  readonly isAlwaysSent: boolean;
}

function metadataCommand(of: Field): Command {
  const { name, about, what } = of;
  return {
    name,
    about,
    flags: [
      ...FILE_FLAGS,
      ...SELECTOR_FLAGS,
      ALL_NAMESPACES,
      ...writeFlags(`kubectl-${name}`),
      RECORD,
      bool('all'),
      bool('list'),
      bool('overwrite'),
      bool('local'),
      flag('resource-version'),
    ],
    *run(shell) {
      const { flags } = shell;
      const { names, pairs } = splitPairs(shell.words, what);
      const changes = of.parse(pairs);
      checkFlags(shell, names, changes, what);
      const [everything, isLocal, version] = [flags.on('all'), flags.on('local'), flags.text('resource-version')];
      if (version === '' && !flags.on('list')) {
        yield* visit(shell, names, { everything, latest: !isLocal }, (item) => change(shell, item, changes, of));
        return;
      }

      const items = yield* selectedItems(shell, names, { everything, latest: !isLocal });
      const isSingle = items.length === 1 && (hasFiles(shell) || names.length > 1 || names[0]?.includes('/'));
      if (version !== '' && !isSingle && shell.errors.length === 0)
        throw new KubectlError('--resource-version may only be used with a single resource');
      for (const item of items) {
        if (flags.on('list')) list(shell, item, changes, of, isSingle === true);
        else yield* attempt(shell, item, () => change(shell, item, changes, of));
      }
    },
  };
}

function checkFlags(shell: Shell, names: readonly string[], { set, remove }: Changes, what: string): void {
  const { flags } = shell;
  const sample = what === 'label' ? 'pod' : 'rsrc';
  if (flags.on('list') && flags.text('output') !== '') throw new KubectlError('--list and --output may not be specified together');
  for (const selector of ['selector', 'field-selector'])
    if (flags.on('all') && flags.text(selector) !== '') throw new KubectlError(`cannot set --all and --${selector} at the same time`);
  if (flags.on('local')) {
    if (dryRunOf(shell) === 'server')
      throw new KubectlError('cannot specify --local and --dry-run=server - did you mean --dry-run=client?');
    if (names.length > 0)
      throw new KubectlError(`can only use local files by -f ${sample}.yaml or --filename=${sample}.json when --local=true is set`);
    if (!hasFiles(shell)) throw new KubectlError(`one or more files must be specified as -f ${sample}.yaml or --filename=${sample}.json`);
  } else if (names.length === 0 && !hasFiles(shell))
    throw new KubectlError('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  if (Object.keys(set).length === 0 && remove.length === 0 && !flags.on('list'))
    throw new KubectlError(`at least one ${what} update is required`);
  requirePrinter(shell);
}

const textsOf = ({ object }: Item, field: Field['field']): StringMap =>
  (object['metadata'] as { readonly labels?: StringMap; readonly annotations?: StringMap })[field] ?? {};

function nextTexts(shell: Shell, present: StringMap, { set, remove }: Changes, { taken }: Field): StringMap {
  const problems = shell.flags.on('overwrite') ? [] : taken(present, set).map((problem) => new KubectlError(problem));
  const last = problems.pop();
  shell.errors.push(...problems);
  if (last) throw last;
  return Object.fromEntries(Object.entries({ ...present, ...set }).filter(([key]) => !remove.includes(key)));
}

function list(shell: Shell, item: Item, changes: Changes, of: Field, isSingle: boolean): void {
  const {
    kind: { kind, group },
    name,
  } = item;
  if (!isSingle) shell.print(`Listing ${of.field} for ${kind}.${group}/${name}:`);
  for (const [key, text] of Object.entries(nextTexts(shell, textsOf(item, of.field), changes, of)))
    shell.print(`${isSingle ? '' : ' '}${key}=${text}`);
}

function* change(shell: Shell, item: Item, changes: Changes, of: Field): Task {
  const isHere = dryRunOf(shell) === 'client' || shell.flags.on('local');
  const present = textsOf(item, of.field);
  if (of.field === 'labels' && !isHere)
    for (const key of changes.remove) if (present[key] === undefined) shell.print(`label ${JSON.stringify(key)} not found.`);
  const next = nextTexts(shell, present, changes, of);
  const changed = Object.fromEntries(
    [...new Set([...Object.keys(present), ...Object.keys(next)])]
      .filter((key) => present[key] !== next[key])
      .map((key) => [key, next[key] ?? null]),
  );
  const isChanged = Object.keys(changed).length > 0;
  const object = isChanged ? { ...item.object, metadata: { ...(item.object['metadata'] as JsonObject), [of.field]: next } } : item.object;
  if (isHere || (!isChanged && !of.isAlwaysSent))
    return report(of.field === 'labels' ? resetPrinter(shell) : shell, of.resultMessage(present, next), object);
  const resourceVersion = shell.flags.text('resource-version');
  const metadata = { ...(isChanged && { [of.field]: changed }), ...(resourceVersion !== '' && { resourceVersion }) };
  const patch = patchRequest(
    gvrOf(item.kind),
    item.namespace,
    item.name,
    'merge',
    withChangeCause(shell, Object.keys(metadata).length > 0 ? { metadata } : {}),
  );
  const patched = yield* fetch<JsonObject>(shell, withWriteOptions(shell, patch));
  // `label` prints the locally modified object, not the server's response.
  if (of.field === 'labels') report(resetPrinter(shell), of.resultMessage(present, next), object);
  else report(shell, of.resultMessage(present, next), patched);
}

const conflictingKeys = (present: StringMap, set: StringMap): readonly string[] =>
  Object.keys(set).filter((key) => present[key] !== undefined && present[key] !== set[key]);

export const label = metadataCommand({
  name: 'label',
  field: 'labels',
  what: 'label',
  about: 'Update the labels on a resource.',
  isAlwaysSent: false,
  parse(pairs) {
    for (const pair of pairs.filter((each) => each.includes('='))) {
      const [, value = '', ...more] = pair.split('=');
      if (more.length > 0) throw new KubectlError(`invalid label spec: ${pair}`);
      const problems = labelValue(value);
      if (problems.length > 0) throw new KubectlError(`invalid label value: ${JSON.stringify(pair)}: ${problems.join(';')}`);
    }
    const changes = parsePairs(pairs, 'label', true);
    if (changes.remove.some((key) => key in changes.set))
      throw new KubectlError('can not both modify and remove a label in the same command');
    return changes;
  },
  taken: (present, set) =>
    conflictingKeys(present, set).map((key) => `'${key}' already has a value (${present[key] ?? ''}), and --overwrite is false`),
  resultMessage(present, next) {
    const isAdded = Object.keys(next).some((key) => present[key] !== next[key]);
    const isRemoved = Object.keys(present).some((key) => next[key] === undefined);
    return isAdded ? (isRemoved ? 'modified' : 'labeled') : isRemoved ? 'unlabeled' : 'not labeled';
  },
});

const CHANGE_CAUSE = 'kubernetes.io/change-cause';

export const annotate = metadataCommand({
  name: 'annotate',
  field: 'annotations',
  what: 'annotation',
  about: 'Update the annotations on one or more resources.',
  isAlwaysSent: true,
  resultMessage: () => 'annotated',
  parse(pairs) {
    const changes = parsePairs(pairs, 'annotation', true);
    const both = changes.remove.filter((key) => key in changes.set);
    if (both.length > 0)
      throw new KubectlError(`can not both modify and remove the following annotation(s) in the same command: ${both.join(', ')}`);
    return changes;
  },
  taken(present, set) {
    const all = conflictingKeys(present, set)
      .filter((key) => key !== CHANGE_CAUSE)
      .map((key) => `'${key}' already has a value (${present[key] ?? ''})`);
    return all.length === 0 ? [] : [`--overwrite is false but found the following declared annotation(s): ${all.join('; ')}`];
  },
});
