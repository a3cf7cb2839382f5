// The kubelet's start on a bare machine.
import type { Context } from '../../kernel/actor.ts';
import { applyKubeletStart } from '../system/kubelet-service.ts';
import type { planKubeletStart } from '../system/kubelet-start.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import { bareOf, recordEvent, updateBare } from './settings.ts';

/** Checks a kubelet that systemd has just started. */
export function checkKubeletStart(state: RuntimeState, start: ReturnType<typeof planKubeletStart>, ctx: Context): void {
  const before = bareOf(state).kubeletError;
  const kind = start.failure?.kind ?? '';
  updateBare(state, { kubeletError: kind === 'exec' ? 'config' : kind });
  if (kind === '' && before !== '') recordEvent(state.nodeName, 'kubeletStarted', ctx);
  if (kind === 'swap' && before !== 'swap') recordEvent(state.nodeName, 'kubeletSwap', ctx);
  applyKubeletStart(state, start, ctx);
}
