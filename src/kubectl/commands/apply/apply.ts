// kubectl apply (models kubectl's pkg/cmd/apply).
import type { JsonObject } from '../../../sim/api/generated/types.ts';
import type { ApiObject } from '../../../sim/api/meta.ts';
import { withoutNulls } from '../../../sim/api/patch/patch.ts';
import type { Command } from '../../command.ts';
import { KubectlError } from '../../errors.ts';
import { FILE_FLAGS, requireFiles } from '../../files.ts';
import { bool, flag } from '../../flags.ts';
import type { Flag } from '../../flags.ts';
import { LAST_APPLIED, lastApplied, withLastApplied } from '../../last-applied.ts';
import { dryRunOf, report } from '../../print.ts';
import type { Task } from '../../program.ts';
import { noWords, raise, requireObjects, submit } from '../../proposals.ts';
import type { Item } from '../../resources.ts';
import { attempt, selectedItems } from '../../selection.ts';
import type { Shell } from '../../shell.ts';
import { sortedKeys } from '../../templates.ts';
import { RECORD, VALIDATE, withChangeCause, validationOf, writeFlags } from '../../writes.ts';
import { deletionFlags } from '../delete.ts';
import { creation, liveObject, patchFor, patchLocally } from './client-side.ts';
import { prune, prunedKinds } from './prune.ts';
import { patchLive } from './recovery.ts';
import { applyOnServer } from './server-requests.ts';

/** Flags shared with diff. */
export const APPLY_FLAGS: readonly Flag[] = [
  ...FILE_FLAGS,
  flag('selector', 'string', { short: 'l' }),
  bool('server-side'),
  bool('force-conflicts'),
  bool('prune'),
  flag('prune-allowlist', 'array'),
];

export const apply: Command = {
  name: 'apply',
  about:
    "Apply a configuration to a resource by file name or stdin. The resource name must be specified. This resource will be created if it doesn't exist yet. To use 'apply', always create the resource initially with either 'apply' or 'create --save-config'.",
  flags: [
    ...APPLY_FLAGS,
    ...writeFlags('kubectl-client-side-apply'),
    RECORD,
    VALIDATE,
    ...deletionFlags(false),
    bool('all'),
    flag('overwrite', 'bool', { initial: 'true' }),
    flag('openapi-patch', 'bool', { initial: 'true' }),
    flag('subresource'),
  ],
  *run(shell) {
    const { flags } = shell;
    raise([noWords('apply')], shell);
    dryRunOf(shell);
    requireFiles(shell);
    const kinds = flags.on('prune') ? yield* prunedKinds(shell) : [];
    checkFlags(shell);
    const items = yield* selectedItems(shell, [], { canBeUnnamed: true, validates: validationOf(shell) !== 'Ignore' });
    requireObjects(shell, items.length, 'apply');
    const applied: JsonObject[] = [];
    for (const [done, item] of items.entries()) {
      shell.progress = { done, total: items.length };
      yield* attempt(shell, item, function* () {
        applied.push(yield* applyItem(shell, item));
      });
    }
    shell.progress = undefined;
    if (shell.errors.length > 0) return;
    if (printsObjects(shell)) showAll(shell, applied);
    const uids = new Set(applied.map((object) => (object as unknown as ApiObject).metadata.uid ?? ''));
    if (flags.on('prune'))
      yield* prune(
        shell,
        kinds,
        new Set([
          ...(shell.isNamespaceGiven ? [shell.namespace] : []),
          ...items.filter(({ kind }) => kind.namespaced).map(({ namespace }) => namespace),
        ]),
        uids,
      );
  },
};

/** Rejects incompatible flags, in the order in which kubectl checks them. */
function checkFlags(shell: Shell): void {
  const { flags } = shell;
  const [dryRun, isOnServer, force, prunes] = [dryRunOf(shell), flags.on('server-side'), flags.on('force'), flags.on('prune')];
  const selector = flags.text('selector');
  const wrong: readonly (readonly [boolean, string])[] = [
    [flags.on('force-conflicts') && !isOnServer, '--force-conflicts only works with --server-side'],
    [dryRun === 'client' && isOnServer, "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)"],
    [isOnServer && force, '--force cannot be used with --server-side'],
    [dryRun === 'server' && force, '--dry-run=server cannot be used with --force'],
    [flags.on('all') && selector !== '', 'cannot set --all and --selector at the same time'],
    [prunes && force, '--force cannot be used with --prune'],
    [
      prunes && !flags.on('all') && selector === '',
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    ],
    [prunes && isOnServer, "--prune is in alpha and doesn't currently work on objects created by server-side apply"],
    [flags.text('subresource') !== '' && !isOnServer, '--subresource can only be specified for --server-side'],
  ];
  const found = wrong.find(([is]) => is);
  if (found) throw new KubectlError(found[1]);
}

const printsObjects = ({ flags }: Shell): boolean => flags.text('output') !== '' && flags.text('output') !== 'name';

/** Output formats such as -o yaml print all objects together at the end. */
function showAll(shell: Shell, all: readonly JsonObject[]): void {
  if (all.length === 1) report(shell, '', all[0]);
  else
    report(
      shell,
      '',
      { kind: 'List', apiVersion: 'v1', metadata: {}, items: all.map((object) => sortedKeys(withoutFields(object))) },
      true,
    );
}
const withoutFields = (object: JsonObject): JsonObject => {
  const { managedFields: _, ...metadata } = object['metadata'] as JsonObject;
  return { ...object, metadata };
};

function* applyItem(shell: Shell, read: Item): Task<JsonObject> {
  const item = { ...read, object: withChangeCause(shell, read.object) };
  const { generateName = '' } = item.object['metadata'] as { readonly generateName?: string };
  if (item.name === '' && generateName !== '') throw new KubectlError(`from ${generateName}: cannot use generate name with apply`);
  const { word, object } = shell.flags.on('server-side')
    ? { word: 'serverside-applied', object: yield* applyOnServer(shell, item) }
    : yield* applyClientSide(shell, item);
  if (word !== 'created' && (object as unknown as ApiObject).metadata.deletionTimestamp !== undefined)
    shell.warn(`Detected changes to resource ${item.name} which is currently being deleted.`);
  if (!printsObjects(shell)) report(shell, word, object);
  return object;
}

interface ApplyResult {
  readonly word: string;
  readonly object: JsonObject;
}

function* applyClientSide(shell: Shell, item: Item): Task<ApplyResult> {
  const live = yield* liveObject(shell, item);
  const isClient = dryRunOf(shell) === 'client';
  if (!live) {
    const object = withoutNulls(withLastApplied(item.object)) as JsonObject;
    return { word: 'created', object: yield* submit(shell, creation(shell, item, object)) };
  }
  if (lastApplied(live) === undefined) shell.warn(missingAnnotation(item));
  const patch = patchFor(item, live);
  if (Object.keys(patch).length === 0) return { word: 'unchanged', object: live };
  return { word: 'configured', object: isClient ? patchLocally(item, live, patch) : yield* patchLive(shell, item, live, patch) };
}

function missingAnnotation({ kind, name }: Item): string {
  return `resource ${kind.plural}/${name} is missing the ${LAST_APPLIED} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`;
}
