// Deletes objects and waits until they are gone.
import { gvrOf } from '../../sim/api/kind.ts';
import type { ApiObject } from '../../sim/api/meta.ts';
import { deleteRequest, getRequest } from '../../sim/client/requests.ts';
import { KubectlError, isErrorResponse, serverError } from '../errors.ts';
import { dryRunOf, dryRunSuffix } from '../print.ts';
import type { Task } from '../program.ts';
import { printedKind, printedName } from '../resources.ts';
import type { Target } from '../resources.ts';
import { send } from '../shell.ts';
import type { Shell } from '../shell.ts';
import { watchUntil } from '../watch-until.ts';

interface DeleteOptions {
  readonly propagationPolicy: string;
  readonly gracePeriodSeconds?: number;
}

export interface DeleteTarget extends Target {
  /** The manifest file that names the object. */ readonly file?: string;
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
