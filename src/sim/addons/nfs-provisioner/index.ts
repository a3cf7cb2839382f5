// Models nfs-subdir-external-provisioner. It runs in an ordinary pod, with its service account's permissions, and elects no leader.
import { instanceOf } from '#lib/kubernetes/actor-id.ts';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../api/generated/types.ts';
import { type ApiObject, keyOf } from '../../api/meta.ts';
import { PERSISTENT_VOLUMES, PERSISTENT_VOLUME_CLAIMS, STORAGE_CLASSES } from '../../api/resources.ts';
import { storageClassOf } from '../../api/volumes.ts';
import { ApiClient, type ClientEvent, type ClientMessage } from '../../client/client.ts';
import { type EventDraft, EventRecorder } from '../../client/events.ts';
import { createRequest, deleteRequest } from '../../client/requests.ts';
import { type QueueTimer, WorkQueue } from '../../client/work-queue.ts';
import type { Actor, Context, StartMessage } from '../../kernel/actor.ts';
import { API_SERVER, runtimeId } from '../../wire/actors.ts';
import type { ApiResponse } from '../../wire/api.ts';
import type { FolderChange, FromProgram, ProgramArgs } from '../../wire/programs.ts';
import { directoryOf, directoryOfVolume, fateOf, needsDeletion, needsVolume, refusalOf, volumeFor, volumeNameOf } from './volumes.ts';
import type { Share } from './volumes.ts';

/** Where its pod mounts the share. */
const MOUNT_PATH = '/persistentvolumes';
const RETRY_DELAYS = { firstUs: 15_000_000, longestUs: 1_000_000_000 };
const EXIT_CODE_FATAL = 255;
/** An earlier attempt or another replica has already made the write. */
const ALREADY_DONE = [404, 409];

interface Timer {
  readonly type: 'nfs-begin' | 'nfs-events';
}
type Message = StartMessage | ClientMessage | QueueTimer | Timer;

/** The claim or volume that a write is for. A request without it sends an event. */
type Tag = ApiObject | undefined;

interface ProvisionerState {
  readonly args: ProgramArgs;
  readonly share: Share;
  readonly client: ApiClient<Tag>;
  /** The keys of claims, which have a namespace, and of volumes, which have none. */
  readonly queue: WorkQueue;
  readonly recorder: EventRecorder;
  /** The UIDs of the claims and volumes that it has dealt with, because its caches lag behind its writes. */
  readonly finished: Set<string>;
}

function init(args: ProgramArgs): ProvisionerState {
  const variable = (wanted: string): string => args.variables.findLast(({ name }) => name === wanted)?.value ?? '';
  const share = { provisioner: variable('PROVISIONER_NAME'), server: variable('NFS_SERVER'), path: variable('NFS_PATH') };
  const credentials = { user: '', groups: [], token: args.token };
  return {
    args,
    share,
    client: new ApiClient({ userAgent: 'nfs-subdir-external-provisioner/v0.0.0', qps: 5, burst: 10, credentials }),
    queue: new WorkQueue('nfs', RETRY_DELAYS),
    recorder: new EventRecorder(`${share.provisioner}_${args.pod}`),
    finished: new Set(),
  };
}

function receive(state: ProvisionerState, message: Message, ctx: Context): void {
  // Stop if the node no longer exists.
  if (!ctx.exists(runtimeId(instanceOf(ctx.self)))) return ctx.halt(ctx.self);
  switch (message.type) {
    case 'start':
      ctx.after(state.args.startUs, { type: 'nfs-begin' } satisfies Timer);
      return;
    case 'nfs-begin':
      return begin(state, ctx);
    case 'nfs-events':
      return sendEvents(state, ctx);
    case 'queue-timer':
      state.queue.onTimer(message, ctx.messageId);
      break;
    default:
      if (message.type === 'api-response' && message.code === 403) log(state, errorOf(message), ctx);
      for (const event of state.client.receive(ctx, message)) onClientEvent(state, event, ctx);
  }
  if (state.client.allSynced) drainQueue(state, ctx);
}

const errorOf = ({ body }: ApiResponse): string => (body as { readonly message?: string } | undefined)?.message ?? '';

function toRuntime(message: FromProgram, ctx: Context): void {
  ctx.send(runtimeId(instanceOf(ctx.self)), message);
}

/** The log lines are shorter than those of the real provisioner. */
function log({ args: { containerId } }: ProvisionerState, line: string, ctx: Context): void {
  toRuntime({ type: 'program-prints', containerId, lines: [line] }, ctx);
}

function changeFolder({ args: { containerId } }: ProvisionerState, change: FolderChange, ctx: Context): void {
  toRuntime({ type: 'program-writes', containerId, directory: MOUNT_PATH, changes: [change] }, ctx);
}

function missingSetting({ provisioner, server, path }: Share): string | undefined {
  if (server === '') return 'NFS_SERVER not set';
  if (path === '') return 'NFS_PATH not set';
  return provisioner === '' ? 'environment variable PROVISIONER_NAME is not set! Please set it.' : undefined;
}

function begin(state: ProvisionerState, ctx: Context): void {
  const missing = missingSetting(state.share);
  if (missing !== undefined) {
    log(state, missing, ctx);
    return toRuntime({ type: 'program-exits', containerId: state.args.containerId, exitCode: EXIT_CODE_FATAL }, ctx);
  }

  ctx.send(API_SERVER, { type: 'api-connect' });
  for (const gvr of [PERSISTENT_VOLUME_CLAIMS, PERSISTENT_VOLUMES, STORAGE_CLASSES]) state.client.watch(ctx, { name: gvr.resource, gvr });
  log(state, `Starting provisioner controller ${state.recorder.component}!`, ctx);
}

function onClientEvent(state: ProvisionerState, event: ClientEvent<Tag>, ctx: Context): void {
  if (event.kind === 'response') {
    if (event.tag) onWritten(state, event.tag, event.response, ctx);
    else onEventSent(state, event.response, ctx);
  }
  if (event.kind !== 'change') return;

  const { type, informer, object } = event.change;
  if (type === 'deleted') return void state.finished.delete(object.metadata.uid ?? '');
  const affected = informer === 'storageclasses' ? [...state.client.informer('persistentvolumeclaims').objects.values()] : [object];
  for (const each of affected) state.queue.add(keyOf(each), ctx.messageId);
}

function drainQueue(state: ProvisionerState, ctx: Context): void {
  const { client, queue, finished } = state;
  for (let item = queue.take(); item; item = queue.take()) {
    ctx.cause = item.cause;
    const claim = client.informer('persistentvolumeclaims').get(item.key) as PersistentVolumeClaim | undefined;
    const volume = client.informer('persistentvolumes').get(item.key) as PersistentVolume | undefined;
    const isFinished = finished.has((claim ?? volume)?.metadata.uid ?? '');
    const isWriting = !isFinished && (claim ? provision(state, claim, ctx) : volume && release(state, volume, ctx));
    if (!isWriting) queue.done(item.key);
  }
}

const classNamed = ({ client }: ProvisionerState, name = ''): StorageClass | undefined =>
  client.informer('storageclasses').get(name) as StorageClass | undefined;

/** Makes a claim's directory and volume. Returns whether it has sent a request. */
function provision(state: ProvisionerState, claim: PersistentVolumeClaim, ctx: Context): boolean {
  const { client, share } = state;
  const storageClass = classNamed(state, storageClassOf(claim));
  const hasVolume = client.informer('persistentvolumes').get(volumeNameOf(claim)) !== undefined;
  if (!storageClass || hasVolume || !needsVolume(claim, storageClass, share)) return false;

  const refusal = refusalOf(claim, share);
  if (refusal !== undefined) {
    reportFailure(state, claim, refusal, ctx);
    return false;
  }

  const message = `External provisioner is provisioning volume for claim "${keyOf(claim)}"`;
  report(state, { about: claim, type: 'Normal', reason: 'Provisioning', message }, ctx);
  changeFolder(state, { folder: directoryOf(claim, storageClass), action: 'make' }, ctx);
  client.request(ctx, createRequest(PERSISTENT_VOLUMES, volumeFor(claim, storageClass, share), ''), claim);
  return true;
}

/** Deletes a released volume, and deletes, archives or keeps its directory. Returns whether it has sent a request. */
function release(state: ProvisionerState, volume: PersistentVolume, ctx: Context): boolean {
  if (!needsDeletion(volume, state.share)) return false;

  const storageClass = classNamed(state, volume.spec?.storageClassName);
  const fate = storageClass ? fateOf(storageClass) : 'retain';
  const folder = directoryOfVolume(volume, state.share);
  if (folder !== undefined && fate === 'delete') changeFolder(state, { folder, action: 'remove' }, ctx);
  if (folder !== undefined && fate === 'archive')
    changeFolder(state, { folder, action: 'move', to: `archived-${folder.split('/').at(-1)}` }, ctx);

  state.client.request(ctx, deleteRequest(PERSISTENT_VOLUMES, '', volume.metadata.name ?? ''), volume);
  return true;
}

function onWritten(state: ProvisionerState, about: ApiObject, response: ApiResponse, ctx: Context): void {
  const key = keyOf(about);
  state.queue.done(key);
  const isDone = (response.code >= 200 && response.code < 300) || ALREADY_DONE.includes(response.code);
  if (!isDone) {
    reportFailure(state, about, errorOf(response), ctx);
    return state.queue.addRateLimited(ctx, key);
  }

  state.queue.forget(key);
  state.finished.add(about.metadata.uid ?? '');
  if (about.kind === 'PersistentVolume') return log(state, `delete "${about.metadata.name}": succeeded`, ctx);
  const message = `Successfully provisioned volume ${volumeNameOf(about as PersistentVolumeClaim)}`;
  report(state, { about, type: 'Normal', reason: 'ProvisioningSucceeded', message }, ctx);
}

function reportFailure(state: ProvisionerState, about: ApiObject, error: string, ctx: Context): void {
  if (about.kind === 'PersistentVolume')
    return report(state, { about, type: 'Warning', reason: 'VolumeFailedDelete', message: error }, ctx);
  const message = `failed to provision volume with StorageClass "${storageClassOf(about as PersistentVolumeClaim)}": ${error}`;
  report(state, { about, type: 'Warning', reason: 'ProvisioningFailed', message }, ctx);
}

/** Logs an event and sends it. */
function report(state: ProvisionerState, event: EventDraft, ctx: Context): void {
  log(state, `${event.reason}: ${event.message}`, ctx);
  state.recorder.record(event, ctx, ctx.messageId);
  sendEvents(state, ctx);
}

function sendEvents({ recorder, client }: ProvisionerState, ctx: Context): void {
  const spec = recorder.next(ctx);
  if (spec) client.request(ctx, spec, undefined);
}

function onEventSent(state: ProvisionerState, { code }: ApiResponse, ctx: Context): void {
  const delayUs = state.recorder.onAnswer(code, ctx);
  if (delayUs > 0) ctx.after(delayUs, { type: 'nfs-events' } satisfies Timer);
  else sendEvents(state, ctx);
}

export const nfsProvisioner: Actor<ProvisionerState, Message> = {
  kind: 'nfs-provisioner',
  init: (_id, args) => init(args as ProgramArgs),
  receive,
  clone: ({ client, queue, recorder, finished, ...rest }) => ({
    ...rest,
    client: client.clone(),
    queue: queue.clone(),
    recorder: recorder.clone(),
    finished: new Set(finished),
  }),
};
