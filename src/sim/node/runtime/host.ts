// Models the node itself as a container, so that a login gets the node's filesystem and sees all its processes. The runtime does not list
// it.
import { pulledImage } from '#lib/catalog/images/registry.ts';
import { machineFiles } from '../machine/files.ts';
import type { ContainerConfig, RuntimeContainer } from '../../wire/cri.ts';
import { promptOf, containerEnvironment, userlandOf } from '../process/process.ts';
import { START_RULES } from '../process/start-rules.ts';
import { HOST } from '../../linux/files.ts';
import type { ShellHost } from '../../linux/host.ts';
import { NEW_CONTAINER, PLAIN_CONFIG } from './defaults.ts';
import { newContainerRecord } from './records.ts';
import type { ContainerRecord, RuntimeState } from './state.ts';

const PAUSE_IMAGE = 'registry.k8s.io/pause:3.10';
const CONFIG: ContainerConfig = {
  ...PLAIN_CONFIG,
  image: 'debian',
  hasGenericImage: true,
  env: [
    { name: 'USER', value: 'root' },
    { name: 'SHELL', value: '/bin/bash' },
  ],
  workingDir: '/root',
};
const CONTAINER: RuntimeContainer = { ...NEW_CONTAINER, id: HOST, image: CONFIG.image, state: 'CONTAINER_RUNNING', pid: 1 };

/** Returns the record of a container, or of the node for HOST. Times are relative to its start. */
export function recordAt({ nodeName, containers, bootUnixUs }: RuntimeState, id: string): ContainerRecord | undefined {
  if (id !== HOST) return containers.get(id);
  return newContainerRecord({ ...CONTAINER, startedUnixUs: bootUnixUs }, { ...CONFIG, hostname: nodeName });
}

/** Returns the shell environment for a command run in a container or on the node. */
export function environmentAt(
  { args, programs, startRules = START_RULES }: RuntimeState,
  { container: { id }, config, programs: own }: ContainerRecord,
  tty: boolean,
): Partial<ShellHost> {
  const image = pulledImage(config.image);
  const { multipliesStressMemory, misreadsNetcatDelay } = startRules;
  const environment = { ...containerEnvironment(config, id, tty), multipliesStressMemory, misreadsNetcatDelay };
  const userland = { ...userlandOf(config), programs: own };
  if (id !== HOST) return { ...environment, userland, runsKubectl: startRules.runsKubectl, ...(tty && { prompt: promptOf(image) }) };
  return {
    ...environment,
    mounts: [{ containerPath: '/', volume: HOST, subPath: '', readOnly: false, files: machineFiles(args) }],
    userland: { ...userland, isMachine: true, programs },
    ...(tty && { prompt: `root@${config.hostname}:/# ` }),
  };
}

/** Returns the environment for a process that enters a mount namespace. A pause container has no files and no programs. */
export function environmentOfRoot(state: RuntimeState, rootId: string, tty: boolean): Partial<ShellHost> | undefined {
  const record = recordAt(state, rootId);
  if (record) return environmentAt(state, record, tty);
  return { mounts: containerEnvironment(CONFIG, rootId).mounts ?? [], userland: { image: pulledImage(PAUSE_IMAGE), name: PAUSE_IMAGE } };
}
