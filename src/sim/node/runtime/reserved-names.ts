// containerd refuses a second sandbox or container of the same name. Only a user in the kubelet's seat asks for one.
import type { PodSandboxConfig } from '../../wire/cri.ts';
import type { RuntimeState } from './state.ts';

const reserved = (what: string, name: string, id: string): string =>
  `failed to reserve ${what} name "${name}": name "${name}" is reserved for "${id}"`;

export function sandboxNameConflict(state: RuntimeState, { name, namespace, podUid, attempt }: PodSandboxConfig): string | undefined {
  const holder = [...state.sandboxes.values()].find((each) => each.podUid === podUid && each.state === 'SANDBOX_READY');
  return holder && reserved('sandbox', `${name}_${namespace}_${podUid}_${attempt}`, holder.id);
}

export function containerNameConflict(state: RuntimeState, sandboxId: string, name: string): string | undefined {
  const holder = [...state.containers.values()].find(
    ({ container }) => container.sandboxId === sandboxId && container.name === name && container.state === 'CONTAINER_RUNNING',
  );
  return holder && reserved('container', name, holder.container.id);
}
