// kubectl delete (models kubectl's pkg/cmd/delete).
import { gvrOf } from '../../sim/api/kind.ts';
import type { ApiObject } from '../../sim/api/meta.ts';
import { deleteRequest, getRequest } from '../../sim/client/requests.ts';
import type { Command } from '../command.ts';
import { KubectlError, isErrorResponse, serverError } from '../errors.ts';
import { FILE_FLAGS, fileItems, hasFiles } from '../files.ts';
import { bool, flag } from '../flags.ts';
import type { Flag } from '../flags.ts';
import { STDIN } from '../paths.ts';
import { DRY_RUN, dryRunOf, dryRunSuffix } from '../print.ts';
import type { Task } from '../program.ts';
import { ALL_NAMESPACES, SELECTOR_FLAGS, liveItems, printedKind, printedName, targets } from '../resources.ts';
import type { Target } from '../resources.ts';
import { filterByLabels } from '../selection.ts';
import { send } from '../shell.ts';
import type { Shell } from '../shell.ts';
import { watchUntil } from '../watch-until.ts';

const IMMEDIATE =
  'Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.';

/** Deletion flags, also used by `apply` and `replace` for --force. */
export const deletionFlags = (wait: boolean): readonly Flag[] => [
  flag('cascade', 'string', { initial: 'background', bare: 'background' }),
  flag('grace-period', 'int', { initial: '-1' }),
  flag('timeout', 'duration', { initial: '0s' }),
  flag('wait', 'bool', { initial: String(wait) }),
  bool('force'),
];

export const remove: Command = {
  name: 'delete',
  about: 'Delete resources by file names, stdin, resources and names, or by resources and label selector.',
  flags: [
    ...FILE_FLAGS,
    ...SELECTOR_FLAGS,
    ALL_NAMESPACES,
    DRY_RUN,
    ...deletionFlags(true),
    flag('output', 'string', { short: 'o' }),
    bool('all'),
    bool('now'),
    bool('ignore-not-found'),
    bool('interactive', 'i'),
  ],
  *run(shell) {
    const { flags } = shell;
    const options = deleteOptions(shell);
    const wanted = yield* resolveTargets(shell);
    const output = flags.text('output');
    if (output !== '' && output !== 'name') throw new KubectlError(`unexpected -o output mode: ${output}. We only support '-o name'`);
    if (flags.on('force') && options.gracePeriodSeconds !== 0)
      throw new KubectlError('--force and --grace-period greater than 0 cannot be specified together');
    if (flags.on('force')) shell.warn(IMMEDIATE);
    const all = wanted.every(({ name }) => name !== '') ? wanted : yield* liveItems(shell, wanted);
    if (flags.on('interactive') && all.length > 0 && !isConfirmed(shell, all)) return shell.print('deletion is cancelled');
    if (all.length === 0 && shell.errors.length === 0) return shell.print('No resources found');
    yield* deleteAll(shell, all, options);
  },
};

interface DeleteTarget extends Target {
  /** The manifest file that names the object. */ readonly file?: string;
}

/** Resolves the objects to delete. Named objects need no lookup; selectors need a list request. */
function* resolveTargets(shell: Shell): Task<readonly DeleteTarget[]> {
  const { flags } = shell;
  if (flags.on('all') && (flags.text('selector') !== '' || flags.text('field-selector') !== ''))
    throw new KubectlError("setting 'all' parameter but found a non empty selector. ");
  if (hasFiles(shell)) return filterByLabels(shell, yield* fileItems(shell));
  if (flags.on('all') && shell.words.length === 0) throw new KubectlError('at least one resource must be specified to use a selector');
  const found = yield* targets(shell, shell.words, flags.on('all'));
  if (flags.on('all') && found.some(({ name }) => name !== '')) {
    throw new KubectlError(
      shell.words.some((word) => word.includes('/'))
        ? 'selectors and the all flag cannot be used when passing resource/name arguments'
        : 'name cannot be provided when a selector is specified',
    );
  }
  return found;
}

/** Prompts for confirmation, and only accepts `y` on stdin. */
function isConfirmed(shell: Shell, all: readonly Target[]): boolean {
  shell.print(`You are about to delete the following ${all.length} resource(s):`);
  for (const target of all) shell.print(printedName(target));
  shell.stdout += 'Do you want to continue? (y/N): ';
  return (
    shell.files
      .find(({ name }) => name === STDIN)
      ?.text.trim()
      .toLowerCase() === 'y'
  );
}

/** Deletes the objects in order, then waits until they are gone unless --wait=false. */
export function* deleteAll(shell: Shell, all: readonly DeleteTarget[], options: DeleteOptions, canBeMissing = false): Task {
  const { flags } = shell;
  const deleted = new Map<Target, string | undefined>();
  const ignoresMissing =
    canBeMissing ||
    flags.on('ignore-not-found') ||
    (!flags.has('ignore-not-found') && (flags.on('all') || flags.text('selector') !== '' || flags.text('field-selector') !== ''));
  const failures = shell.errors.length;
  if (shell.isNamespaceGiven && !flags.on('all-namespaces') && all.some(({ kind }) => !kind.namespaced))
    shell.warn('deleting cluster-scoped resources, not scoped to the provided namespace');
  for (const target of all) {
    if (dryRunOf(shell) === 'client') {
      printDeleted(shell, target, options);
      continue;
    }
    const request = deleteRequest(gvrOf(target.kind), target.namespace, target.name, options);
    const response = yield* send(shell, dryRunOf(shell) === 'server' ? { ...request, options: { dryRun: true } } : request);
    if (response.code === 404 && ignoresMissing) continue;
    if (isErrorResponse(response)) {
      shell.errors.push(serverError(response, target.file ? `error when deleting "${target.file}": ` : ''));
      continue;
    }
    printDeleted(shell, target, options);
    const { metadata, details } = response.body as {
      readonly metadata?: { readonly uid?: string };
      readonly details?: { readonly uid?: string };
    };
    deleted.set(target, details?.uid ?? metadata?.uid);
  }
  if (!flags.on('wait') || shell.errors.length > failures || dryRunOf(shell) !== 'none') return;
  yield* waitForDeletion(shell, deleted);
}

const WEEK_US = 7 * 24 * 3600 * 1_000_000;

function* waitForDeletion(shell: Shell, deleted: ReadonlyMap<Target, string | undefined>): Task {
  const timeoutUs = shell.flags.durationUs('timeout');
  // A negative or zero timeout means one week.
  const untilUs = shell.unixUs + (timeoutUs > 0 ? timeoutUs : WEEK_US);
  for (const [target, uid] of deleted) {
    const response = yield* send(shell, getRequest(gvrOf(target.kind), target.namespace, target.name));
    if (response.code === 404) continue;
    // Without permission to get the object, skip waiting.
    if (response.code === 403) return;
    if (isErrorResponse(response)) throw serverError(response);
    if (uid !== undefined && (response.body as ApiObject).metadata.uid !== uid) continue;
    let isThere = false;
    const isGone = yield* watchUntil(shell, target, untilUs, (event, object) => {
      isThere ||= event === 'ADDED' && (uid === undefined || object.metadata.uid === uid);
      return event === 'DELETED' || (event === 'BOOKMARK' && !isThere) ? true : undefined;
    });
    if (!isGone) throw new KubectlError(`timed out waiting for the condition on ${target.kind.plural}/${target.name}`);
  }
}

function printDeleted(shell: Shell, target: Target, { gracePeriodSeconds }: DeleteOptions): void {
  const { kind, namespace, name } = target;
  if (shell.flags.text('output') === 'name') return shell.print(printedName(target));
  const from = kind.namespaced ? ` from ${namespace} namespace` : '';
  shell.print(
    `${printedKind(kind)} ${JSON.stringify(name)} ${gracePeriodSeconds === 0 ? 'force deleted' : 'deleted'}${from}${dryRunSuffix(shell)}`,
  );
}

const PROPAGATION: Readonly<Record<string, string | undefined>> = {
  background: 'Background',
  true: 'Background',
  foreground: 'Foreground',
  orphan: 'Orphan',
  false: 'Orphan',
};

export interface DeleteOptions {
  readonly apiVersion: 'v1';
  readonly kind: 'DeleteOptions';
  readonly propagationPolicy: string;
  readonly gracePeriodSeconds?: number;
}

export function deleteOptions(shell: Shell): DeleteOptions {
  const { flags } = shell;
  const cascade = flags.text('cascade');
  const propagationPolicy = PROPAGATION[cascade];
  if (!propagationPolicy) throw new KubectlError(`invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`);
  if (cascade === 'true' || cascade === 'false')
    shell.printStderr(
      `warning: --cascade=${cascade} is deprecated (boolean value) and can be replaced with --cascade=${propagationPolicy.toLowerCase()}.`,
    );
  const given = flags.number('grace-period');
  if (flags.on('now') && given !== -1) throw new KubectlError('--now and --grace-period cannot be specified together');
  // A grace period of zero requires --force.
  const gracePeriodSeconds = flags.on('now') || (given === 0 && !flags.on('force')) ? 1 : flags.on('force') && given < 0 ? 0 : given;
  return { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy, ...(gracePeriodSeconds >= 0 && { gracePeriodSeconds }) };
}
