// kubectl run --attach: waits for the pod, connects its output and input, and exits with it (models handleAttachPod and what follows it in
// kubectl's pkg/cmd/run).
import type { JsonObject, Pod } from '../../sim/api/generated/types.ts';
import type { ApiObject } from '../../sim/api/meta.ts';
import { KubectlError } from '../errors.ts';
import { mappingFor } from '../mapping.ts';
import type { Work } from '../program.ts';
import type { Target } from '../resources.ts';
import type { Shell } from '../shell.ts';
import { announce, canBeTerminal, pipedInput, podRequest, show, talk } from '../talking.ts';
import { orLog, podWhen, tellLog } from './attaching.ts';
import { deleteAll, deleteOptions } from './delete.ts';
import { tellTheWayBack } from './exec.ts';

export function* runAttached(shell: Shell, created: readonly JsonObject[]): Work {
  const targets = created.map((object): Target => {
    const { apiVersion, kind, metadata } = object as unknown as ApiObject & { readonly apiVersion: string; readonly kind: string };
    const mapping = mappingFor(apiVersion, kind, []);
    if (!mapping) throw new KubectlError(`no matches for kind ${JSON.stringify(kind)}`);
    return { kind: mapping, namespace: metadata.namespace ?? '', name: metadata.name ?? '' };
  });
  const [pod] = targets;
  try {
    if (pod) yield* attach(shell, pod);
  } finally {
    if (shell.flags.on('rm')) yield* deleteAll(shell, targets, deleteOptions(shell), true);
  }
}

function* attach(shell: Shell, target: Target): Work {
  const { flags } = shell;
  const until = (isSo: (pod: Pod) => boolean): Work<Pod> =>
    podWhen(shell, target, shell.unixUs + flags.durationUs('pod-running-timeout'), isSo);
  const before = yield* until(
    (pod) =>
      hasEnded(pod) ||
      (pod.status?.phase === 'Running' && (pod.status.conditions ?? []).some(({ type, status }) => type === 'Ready' && status === 'True')),
  );
  yield* tellLog(shell, before, target.name);
  if (!hasEnded(before)) yield* orLog(shell, before, target.name, converse(shell, before));
  const restart = flags.text('restart');
  if (restart === 'Always' || flags.on('leave-stdin-open')) return;
  const after = yield* until((pod) => (restart === 'OnFailure' ? pod.status?.phase === 'Succeeded' : hasEnded(pod)));
  if (after.status?.phase !== 'Failed') return;
  const { exitCode = 0, reason = '', message = '' } = after.status.containerStatuses?.[0]?.state?.terminated ?? {};
  const name = `pod ${target.namespace}/${target.name}`;
  throw exitCode === 0
    ? new KubectlError(`${name} failed with unknown exit code`)
    : new KubectlError(`${name} terminated (${reason})\n${message}`, { exitCode, isPlain: true });
}

const hasEnded = ({ status }: Pod): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed';

/** Streams until the process exits or closes its streams. The exit status is read from the pod. */
function* converse(shell: Shell, pod: Pod): Work {
  const stdin = shell.flags.on('stdin');
  const request = podRequest(pod, 'attach', { container: pod.metadata.name ?? '', streams: { stdin, tty: canBeTerminal(shell) } });
  announce(shell);
  yield* talk(
    shell,
    request,
    (chunk) => {
      show(shell, chunk);
    },
    stdin ? pipedInput(shell) : undefined,
  );
  if (stdin && canBeTerminal(shell)) tellTheWayBack(shell, pod, pod.metadata.name ?? '');
}
