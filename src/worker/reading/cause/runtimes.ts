// The events in which a container runtime or Docker starts a container.
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { RuntimeState } from '#sim/node/runtime/state.ts';
import { dockerContainers, isRunning } from '#sim/software/docker/call.ts';
import { runtimeId } from '#sim/wire/actors.ts';
import { type DockerRestartRecord, isActive } from '../lanes/records.ts';
import type { ScopedPod } from '../lanes/scope.ts';
import { type Candidate, podTarget } from './candidate.ts';

/** The latest start of one of a pod's containers, as the runtime's part in it. */
export function containerRun(pod: ScopedPod): Candidate | [] {
  const { life, span, write } = pod;
  const start = life.acts.entries.findLast(({ position, value }) => position <= span.to.position && value.type === 'start');
  if (!start || !isActive(write.after)) return [];

  return {
    kind: 'run',
    actor: { type: 'runtime' },
    target: podTarget(pod),
    deed: { code: 'run' },
    detail: { code: 'askedByKubelet' },
    tone: 'now',
    weight: 'routine',
    position: start.position,
    messageIds: start.value.messageIds,
  };
}

/** Docker's timer also fires for a container that has been stopped or removed meanwhile, which is no restart. */
export function dockerRestart({ node, containerId, position, messageId }: DockerRestartRecord, kernel: Kernel): Candidate | [] {
  const state = kernel.stateOf(runtimeId(node)) as RuntimeState | undefined;
  const found = state?.on ? dockerContainers(state).find(({ id }) => id === containerId) : undefined;
  if (!found || !isRunning(found)) return [];

  const { name } = found.record.container;
  return {
    kind: 'restart',
    actor: { type: 'docker' },
    target: { type: 'container', node, name },
    deed: { code: 'restart', params: { container: name } },
    detail: { code: 'verbatim', params: { text: `--restart ${found.spec.restart?.name}` } },
    tone: 'now',
    weight: 'routine',
    position,
    messageIds: [messageId],
  };
}
