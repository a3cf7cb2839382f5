// The life cycle of Docker's containers: start, stop, kill, change and remove.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import type { RuntimeSandbox } from '../../wire/cri.ts';
import type { AttachOptions, CatchableSignal, ContainerChange, ContainerSpec } from '../../wire/docker.ts';
import { WHOLE_LOG } from '../../wire/streams.ts';
import { newNamespaces } from '../../linux/namespaces.ts';
import { NOT_STARTED } from '../../node/process/process.ts';
import { endProcess, startContainer } from '../../node/runtime/containers.ts';
import { filteredLog } from '../../node/runtime/logs.ts';
import { changeLimits } from '../../node/runtime/resources.ts';
import { discardContainer } from '../../node/runtime/sandboxes.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import { stopContainer, terminateFromInside } from '../../node/runtime/stop.ts';
import { dockerContainers, isRunning, updateContainer } from './call.ts';
import type { DockerCall, FoundContainer } from './call.ts';
import { mergeVariables } from './image-config.ts';
import { linkVariables, linksOf, namesOf } from './name-files.ts';
import { checkPortsAreFree, withAddress } from './networks.ts';
import { attachToMain, openExec } from './sessions.ts';
import { DockerError, daemonError, updateDocker } from '../../node/runtime/docker-state.ts';
import type { DockerResult } from '../../node/runtime/docker-state.ts';
import { clearTmpfs, removeVolumes, usersOf } from './volumes.ts';
import { newContainerRecord } from '../../node/runtime/records.ts';

const EXIT_CODE_SIGKILL = 137;
const STOP_TIMEOUT_SECONDS = 10;
/** Limits the log of a container that is restarted without end. */
const EARLIER_LINES_MAX = 10_000;

/** Finds a container by its name or a prefix of its id. */
export function findContainer(state: RuntimeState, name: string): FoundContainer {
  const all = dockerContainers(state);
  const named = all.find(({ spec }) => spec.name === name);
  const [found, other] = named ? [named] : all.filter(({ id }) => name !== '' && id.startsWith(name));
  if (!found) throw daemonError(`No such container: ${name}`);
  if (other) throw daemonError(`multiple IDs found with provided prefix: ${name}`);
  return found;
}

export function findRunning(state: RuntimeState, name: string): FoundContainer {
  const found = findContainer(state, name);
  if (found.restartUnixUs !== 0) throw daemonError(`Container ${found.id} is restarting, wait until the container is running`);
  if (!isRunning(found)) throw daemonError(`container ${found.id} is not running`);
  return found;
}

/** Returns the name if a container can take it. */
export function checkName({ docker }: RuntimeState, name: string): string {
  if (!/^[a-z0-9][\w.-]+$/i.test(name)) throw daemonError(`Invalid container name (${name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`);
  const taken = docker.containers.find(({ spec }) => spec.name === name);
  if (!taken) return name;
  throw daemonError(
    `Conflict. The container name "/${name}" is already in use by container "${taken.id}". You have to remove (or rename) that container to be able to reuse that name.`,
  );
}

/** Gives the container its namespaces. They last as long as it runs. */
function addSandbox({ state, ctx }: DockerCall, { spec: { hostNetwork }, record, endpoints }: FoundContainer): void {
  const isExternal = (name: string): boolean => !state.docker.networks.some((network) => network.name === name && network.isInternal);
  const sandbox: RuntimeSandbox = {
    id: record.container.sandboxId,
    podUid: '',
    namespace: '',
    name: '',
    labels: {},
    attempt: 0,
    state: 'SANDBOX_READY',
    hostNetwork,
    ip: (endpoints.find(({ network }) => isExternal(network)) ?? endpoints[0])?.ip ?? '',
    namespaces: newNamespaces(state.sandboxSerial++, hostNetwork),
    pausePid: 0,
    createdUnixUs: ctx.unixUs,
    countsStorage: false,
    qosClass: 'BestEffort',
  };
  state.sandboxes.set(sandbox.id, sandbox);
}

/** The steps that connect a starting container to its networks. */
const NETWORKING = { checkPortsAreFree, namesOf };
export type Networking = typeof NETWORKING;

/** Starts the process of a new or stopped container, which keeps its files. The runtime responds to the call. */
export function launch(call: DockerCall, stopped: FoundContainer, piped?: string, networking = NETWORKING): void {
  const { state, ctx, requestId } = call;
  const { id, record, spec } = stopped;
  networking.checkPortsAreFree(state, spec.ports);
  const found = { ...stopped, endpoints: stopped.endpoints.map((endpoint) => withAddress(state, endpoint)) };
  if (linksOf(state, found).length < (spec.links?.length ?? 0))
    throw daemonError('Cannot link to a container that is not running, or that is on another network');
  const lastRun = record.plan === NOT_STARTED ? '' : filteredLog(state, record, { ...WHOLE_LOG, timestamps: true }, ctx).text;
  const earlierLog = (found.earlierLog + lastRun)
    .split('\n')
    .slice(-EARLIER_LINES_MAX - 1)
    .join('\n');
  updateContainer(state, id, { endpoints: found.endpoints, earlierLog, restartUnixUs: 0, isStoppedByUser: false });
  state.accesses.delete(id);
  clearTmpfs(state, record);
  addSandbox(call, found);
  const fresh = newContainerRecord(
    { ...record.container, state: 'CONTAINER_CREATED', exitCode: 0, reason: '', message: '' },
    { ...record.config, names: networking.namesOf(state, found), env: mergeVariables(record.config.env, linkVariables(state, found)) },
  );
  state.containers.set(id, piped === undefined ? fresh : { ...fresh, input: { parts: [{ atUs: 0, text: piped }], endUs: 0 } });
  startContainer(state, { type: 'cri-start-container', requestId: -requestId, containerId: id }, ctx);
}

/** Returns undefined if the runtime will respond. */
export function start(
  call: DockerCall,
  found: FoundContainer,
  attach: AttachOptions | undefined,
  networking = NETWORKING,
): DockerResult | undefined {
  if (isRunning(found)) {
    if (attach) attachToMain(call, found, attach, false);
    return { text: '' };
  }
  launch(call, found, attach?.piped, networking);
  updateContainer(call.state, found.id, { restarts: 0, backoffUs: 0 });
  const started = findContainer(call.state, found.id);
  if (attach && isRunning(started)) attachToMain(call, started, { stdin: attach.stdin && attach.piped === undefined }, true);
  return undefined;
}

/** The restart policy does not apply to a container that the user stops. */
const markStopped = (state: RuntimeState, id: string): void => updateContainer(state, id, { isStoppedByUser: true, restartUnixUs: 0 });

/** The runtime responds to the call. */
export function stop({ state, ctx, requestId }: DockerCall, { id, spec }: FoundContainer, seconds: number | undefined): void {
  const timeoutSeconds = seconds ?? spec.stopTimeoutSeconds ?? STOP_TIMEOUT_SECONDS;
  markStopped(state, id);
  stopContainer(state, { type: 'cri-stop-container', requestId: -requestId, containerId: id, timeoutSeconds }, ctx);
}

/** Sends SIGKILL, or a signal that a main process without a handler ignores. nginx reloads on SIGHUP, and stops on SIGQUIT. */
export function kill(call: DockerCall, found: FoundContainer, signal?: CatchableSignal): void {
  const { state, ctx } = call;
  const { id, record } = found.restartUnixUs === 0 ? findRunning(state, found.id) : found;
  const { traps, stop: handler, listensFromUs } = record.plan;
  const isNginx = pulledImage(record.config.image).isOfficialNginx && listensFromUs < Infinity && handler !== undefined;
  if (signal !== undefined && signal !== 'TERM' && (traps || !(isNginx || signal === 'INT')))
    throw new DockerError(`${DOES_NOT_SIMULATE} this signal for this process. Send KILL or TERM, or use docker restart.`);
  if (signal === 'HUP') {
    const reload = { command: ['nginx', '-s', 'reload'], tty: false, attach: { stdin: false }, isDetached: true };
    return openExec(call, found, { ...reload, call: 'exec', container: id });
  }
  markStopped(state, id);
  if (signal) terminateFromInside(state, id, ctx);
  else endProcess(state, id, EXIT_CODE_SIGKILL, 'Error', ctx);
}

export function checkSwap({ memoryLimitBytes, memorySwapBytes = 0 }: ContainerSpec): void {
  if (memorySwapBytes <= 0) return;
  if (memoryLimitBytes === 0) throw daemonError('You should always set the Memory limit when using Memoryswap limit, see usage');
  if (memorySwapBytes < memoryLimitBytes) throw daemonError('Minimum memoryswap limit should be larger than memory limit, see usage');
}

export function rename(state: RuntimeState, { id, spec, record }: FoundContainer, wanted: string): void {
  const name = checkName(state, wanted);
  updateContainer(state, id, { spec: { ...spec, name } });
  state.containers.set(id, { ...record, container: { ...record.container, name }, config: { ...record.config, name } });
}

export function update({ state, ctx }: DockerCall, { id, spec: before, record }: FoundContainer, change: ContainerChange): void {
  const spec = { ...before, ...change };
  if (change.memorySwapBytes === undefined && spec.memorySwapBytes !== -1 && spec.memoryLimitBytes > (spec.memorySwapBytes ?? 0))
    throw daemonError(
      `Cannot update container ${id}: Memory limit should be smaller than already set memoryswap limit, update the memoryswap at the same time`,
    );
  if (change.memorySwapBytes !== undefined) checkSwap(spec);
  if (spec.autoRemove && (spec.restart?.name ?? 'no') !== 'no')
    throw daemonError(`Cannot update container ${id}: Restart policy cannot be updated because AutoRemove is enabled for the container`);
  updateContainer(state, id, { spec, ...(spec.restart?.name === 'no' && { restartUnixUs: 0 }) });
  changeLimits(state, record, { memoryLimitBytes: spec.memoryLimitBytes, cpuLimitMilli: spec.cpuLimitMilli }, ctx);
}

/** Removes a container that does not run. With `withVolumes`, also its anonymous volumes that no other container mounts. */
export function discard(call: Omit<DockerCall, 'requestId'>, { id, spec, record }: FoundContainer, withVolumes: boolean): void {
  const { state } = call;
  state.sandboxes.delete(record.container.sandboxId);
  clearTmpfs(state, record);
  discardContainer(state, id);
  updateDocker(state, { containers: state.docker.containers.filter((each) => each.id !== id) });
  const orphans = state.docker.volumes
    .filter(
      ({ name, isAnonymous }) => isAnonymous && spec.volumes.some(({ source }) => source === name) && usersOf(state, name).length === 0,
    )
    .map(({ name }) => name);
  if (withVolumes && orphans.length > 0) removeVolumes(call, orphans);
}

export function remove(call: DockerCall, found: FoundContainer, force: boolean, withVolumes = false): void {
  const status = isRunning(found) ? 'running' : found.restartUnixUs === 0 ? undefined : 'restarting';
  if (status && !force)
    throw daemonError(
      `cannot remove container "${found.spec.name}": container is ${status}: stop the container before removing or force remove`,
    );
  if (status) kill(call, found);
  discard(call, found, withVolumes || found.spec.autoRemove);
}
