import type { Namespace } from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';
import type { ApiObject } from '../../api/meta.ts';
import type { EtcdResponse } from '../../wire/etcd.ts';
import { stampRevision } from '../../wire/etcd.ts';
import type { Context } from '../../kernel/actor.ts';
import type { Attributes } from '../admission/plugin.ts';
import { resetForRetry, resourceOf, resumeCall, subjectOf } from '../call.ts';
import type { Call } from '../call.ts';
import type { JsonObject } from '../../api/generated/types.ts';
import { deleteOptionsOf } from '../options.ts';
import type { DeleteOptions } from '../../rest/query-options.ts';
import type { DeleteMarkPending, DeletePending, DeleteReadPending } from '../pending.ts';
import { keyIn } from '../scheme.ts';
import type { Resource } from '../scheme.ts';
import { sendRange, sendTxn, explainWaiting, finish, guard, rejectCall } from '../server.ts';
import type { Server } from '../server.ts';
import { releaseFor } from '../services/allocator.ts';
import { recordCommitted, recordDryRun, recordUnchanged, recordWaiting } from '../stages/etcd.ts';
import { validatingAdmission } from '../stages/validating-admission.ts';
import { StatusError, deletedStatus, forbidden, notFound } from '../../api/status.ts';
import { asVersion } from '../stored-versions.ts';
import { checkPreconditions, planDelete } from './before-delete.ts';
import { cachedCommit } from './create.ts';

const READ_US = 400;
const WRITE_US = 500;
const ANSWER_US = 150;

/** DELETE of one object (models registry.Store.Delete). Throws StatusError. */
export function remove(server: Server, call: Call, ctx: Context): void {
  const resource = resourceOf(call);
  call.stage = 'decode';
  const options = deleteOptionsOf(call);
  const refusal = resource.kind.deletionForbiddenReason?.(call.request.name);
  if (refusal !== undefined) throw new StatusError(forbidden(subjectOf(call), call.request.name, refusal));
  warnOfOrphans(call, options);
  const key = keyIn(resource, call.request.namespace, call.request.name);
  recordWaiting(call, 'read', key);
  explainWaiting(call, ctx);
  const pending: DeleteReadPending = { step: 'delete-read', call, key, options };
  sendRange(server, pending, { key }, READ_US, ctx);
}

const ORPHANS =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning';

/** Warns when deleting a Job orphans its pods. That is the default for Jobs, although users expect a cascading delete. */
export function warnOfOrphans(call: Call, { propagationPolicy, orphanDependents }: DeleteOptions): void {
  const { name, kind } = resourceOf(call);
  if (name !== 'jobs.batch' || kind.defaultPropagation !== 'orphan' || propagationPolicy !== undefined || orphanDependents !== undefined)
    return;
  call.warnings = call.routeWarnings = [ORPHANS];
}

export function onDeleteRead(server: Server, pending: DeleteReadPending, response: EtcdResponse, ctx: Context): void {
  const call = resetForRetry(pending.call);
  const result = response.results[0];
  const existing = result?.op === 'range' ? result.kvs[0]?.value : undefined;
  guard(server, call, ctx, () => removeExisting(server, call, pending.key, existing, pending.options, ctx));
}

function removeExisting(
  server: Server,
  call: Call,
  key: string,
  existing: ApiObject | undefined,
  options: DeleteOptions,
  ctx: Context,
): void {
  if (!existing) throw new StatusError(notFound(subjectOf(call), call.request.name));
  const resource = resourceOf(call);
  const attributes: Attributes = { operation: 'DELETE', call, server, ctx, old: existing };
  validatingAdmission(undefined, attributes);
  const plan = planDelete(resource, existing, options, ctx.unixUs);
  switch (plan.do) {
    case 'wait': {
      recordUnchanged(call);
      finish(server, call, 200, resultOf(resource, call, existing), ANSWER_US, ctx);
      return;
    }
    case 'now':
      return deleteFromEtcd(server, { step: 'delete', call, key, options, existing, answer: undefined }, ctx);
    case 'mark': {
      if (options.dryRun?.length) return dryRun(server, call, plan.object, ctx);
      // Skip the write if the object is already marked for deletion in the same way.
      if (!plan.goOn && jsonEqual(plan.object, existing)) {
        recordUnchanged(call);
        answerMarked(server, call, options, existing, ctx);
        return;
      }
      const pending: DeleteMarkPending = { step: 'delete-mark', call, key, options, object: plan.object, goOn: plan.goOn };
      recordWaiting(call, 'update', key);
      explainWaiting(call, ctx);
      sendTxn(
        server,
        pending,
        {
          compares: [{ key, target: 'mod', result: '=', value: Number(existing.metadata.resourceVersion) }],
          success: [{ op: 'put', key, value: plan.object }],
          failure: [{ op: 'range', key }],
        },
        WRITE_US,
        ctx,
      );
    }
  }
}

function dryRun(server: Server, call: Call, object: ApiObject, ctx: Context): void {
  recordDryRun(call);
  finish(server, call, 200, asVersion(resourceOf(call), object), WRITE_US, ctx);
}

export function onMarked(server: Server, pending: DeleteMarkPending, response: EtcdResponse, ctx: Context): void {
  const { key, options, object } = pending;
  if (!response.succeeded) {
    const call = resetForRetry(pending.call);
    const result = response.results[0];
    const current = result?.op === 'range' ? result.kvs[0]?.value : undefined;
    guard(server, call, ctx, () => removeExisting(server, call, key, current, options, ctx));
    return;
  }
  const call = resumeCall(pending.call);
  recordCommitted(call, key, response.revision, ctx.nowUs - call.receivedUs);
  const marked = cachedCommit(server, call, key, response.revision) ?? stampRevision(object, response.revision);
  if (!pending.goOn) {
    answerMarked(server, call, options, marked, ctx);
    return;
  }
  // Drop the resourceVersion precondition: it held, and the write above has since changed the version.
  const { resourceVersion: _, ...left } = options.preconditions ?? {};
  deleteFromEtcd(
    server,
    { step: 'delete', call, key, options: { ...options, preconditions: left }, existing: marked, answer: undefined },
    ctx,
  );
}

/** Responds with the object, which still exists. */
function answerMarked(server: Server, call: Call, options: DeleteOptions, object: ApiObject, ctx: Context): void {
  finish(server, call, options.orphanDependents === false ? 202 : 200, asVersion(resourceOf(call), object), ANSWER_US, ctx);
}

function deleteFromEtcd(server: Server, pending: DeletePending, ctx: Context): void {
  const { call, key, existing, options } = pending;
  if (options.dryRun?.length || call.request.options.dryRun) {
    recordDryRun(call);
    finish(server, call, 200, pending.answer ?? resultOf(resourceOf(call), call, existing), WRITE_US, ctx);
    return;
  }
  recordWaiting(call, 'delete', key);
  explainWaiting(call, ctx);
  sendTxn(
    server,
    pending,
    {
      compares: [{ key, target: 'mod', result: '=', value: Number(existing.metadata.resourceVersion) }],
      success: [{ op: 'delete', key }],
      failure: [{ op: 'range', key }],
    },
    WRITE_US,
    ctx,
  );
}

export function onErased(server: Server, pending: DeletePending, response: EtcdResponse, ctx: Context): void {
  const call = resumeCall(pending.call);
  const { key, existing, options, answer } = pending;
  if (response.succeeded) {
    releaseFor(server, existing, undefined);
    recordCommitted(call, key, response.revision, ctx.nowUs - call.receivedUs);
    finish(server, call, 200, answer ?? resultOf(resourceOf(call), call, stampRevision(existing, response.revision)), ANSWER_US, ctx);
    return;
  }
  const result = response.results[0];
  const current = result?.op === 'range' ? result.kvs[0]?.value : undefined;
  if (!current && answer) finish(server, call, 200, answer, ANSWER_US, ctx);
  else if (!current) rejectCall(server, call, notFound(subjectOf(call), call.request.name), ANSWER_US, ctx);
  else
    guard(server, call, ctx, () => {
      checkPreconditions(resourceOf(call), current, options);
      deleteFromEtcd(server, { ...pending, call: resetForRetry(call), existing: current }, ctx);
    });
}

/** Whether an update removed the last finalizer of a terminating object (ShouldDeleteDuringUpdate). */
export function shouldDeleteDuringUpdate(resource: Resource, next: ApiObject, existing: ApiObject): boolean {
  if ((next.metadata.finalizers ?? []).length > 0 || !existing.metadata.deletionTimestamp) return false;
  if (resource.name === 'namespaces' && ((next as Namespace).spec?.finalizers ?? []).length > 0) return false;
  return (existing.metadata.deletionGracePeriodSeconds ?? 0) === 0;
}

/** Deletes an object after an update removed its last finalizer. The response is the updated object. */
export function deleteEmptied(server: Server, call: Call, key: string, existing: ApiObject, next: ApiObject, ctx: Context): void {
  deleteFromEtcd(server, { step: 'delete', call, key, options: {}, existing, answer: next }, ctx);
}

function resultOf(resource: Resource, call: Call, object: ApiObject): ApiObject | JsonObject {
  if (resource.returnsDeleted) return asVersion(resource, object);
  return deletedStatus(subjectOf(call), object.metadata.name ?? '', object.metadata.uid) as unknown as JsonObject;
}
