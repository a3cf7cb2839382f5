// What the kubelet writes into its log, in klog's form. The real one says far more; here are troubles, and what a reader looks for.
import { klogLine } from '../../../base/klog.ts';
import type { Severity } from '../../../base/klog.ts';
import { goQuote } from '../../../go/format.ts';
import type { Context } from '../../kernel/actor.ts';
import { runtimeId } from '../../wire/actors.ts';
import type { JournalEntry } from '../../wire/machine.ts';
import type { KubeletState, PodWorker } from './state.ts';

/** Its process after every start of the machine: it is one of the first programs. */
export const KUBELET_PID = 812;

/** `text`: the message in quotes, and its `key="value"` pairs. */
export function log(state: KubeletState, severity: Severity, source: string, text: string, ctx: Context): void {
  const entry: JournalEntry = {
    type: 'journal-entry',
    unit: 'kubelet',
    text: klogLine(severity, ctx.unixUs, state.args.restarted?.pid ?? KUBELET_PID, source, text),
  };
  ctx.send(runtimeId(state.nodeName), entry);
}

/** The sync of a pod has failed; it is tried again later. */
export function logSyncError(state: KubeletState, { pod: { metadata }, uid }: PodWorker, error: string, ctx: Context): void {
  const text = `"Error syncing pod, skipping" err=${goQuote(error)} pod="${metadata.namespace}/${metadata.name}" podUID="${uid}"`;
  log(state, 'E', 'pod_workers.go:1324', text, ctx);
}
