// kubectl run --attach: waits for the pod, connects to its input and output, and exits when it does (models kubectl's pkg/cmd/run).
import { isPodReady } from '../../sim/api/conditions.ts';
import type { JsonObject, Pod } from '../../sim/api/generated/types.ts';
import type { ApiObject } from '../../sim/api/meta.ts';
import { KubectlError } from '../errors.ts';
import { mappingFor } from '../mapping.ts';
import type { Task } from '../program.ts';
import type { Target } from '../resources.ts';
import type { Shell } from '../shell.ts';
import { printSessionNotice, canUseTty, pipedInput, podRequest, writeChunk, runStream } from '../pod-streams.ts';
import { withLogFallback, waitForPod, printEarlierLog } from './attach-when-running.ts';
import { deleteOptions } from './delete.ts';
import { printResumeHint } from './exec.ts';
import { deleteAll } from './delete-all.ts';

export function* runAttached(shell: Shell, created: readonly JsonObject[]): Task {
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

function* attach(shell: Shell, target: Target): Task {
  const { flags } = shell;
  const until = (isSo: (pod: Pod) => boolean): Task<Pod> =>
    waitForPod(shell, target, shell.unixUs + flags.durationUs('pod-running-timeout'), isSo);
  const before = yield* until((pod) => hasEnded(pod) || (pod.status?.phase === 'Running' && isPodReady(pod)));
  yield* printEarlierLog(shell, before, target.name);
  if (!hasEnded(before)) yield* withLogFallback(shell, before, target.name, streamUntilExit(shell, before));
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
function* streamUntilExit(shell: Shell, pod: Pod): Task {
  const stdin = shell.flags.on('stdin');
  const request = podRequest(pod, 'attach', { container: pod.metadata.name ?? '', streams: { stdin, tty: canUseTty(shell) } });
  printSessionNotice(shell);
  yield* runStream(
    shell,
    request,
    (chunk) => {
      writeChunk(shell, chunk);
    },
    stdin ? pipedInput(shell) : undefined,
  );
  if (stdin && canUseTty(shell)) printResumeHint(shell, pod, pod.metadata.name ?? '');
}
