// Administration of a node: its programs, and the kubelet's own checks of its configuration. Loaded at the
// first login.
import type { Body, Context } from '../../kernel/actor.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import type { Receive } from '../machines.ts';
import { installFiles, loadSettings } from './boot.ts';
import { applyKubeletStart, restartKubelet } from './kubelet-service.ts';
import type { KubeletRestart } from './kubelet-service.ts';
import { planKubeletStart } from './kubelet-start.ts';
import { NODE_PROGRAMS } from './programs.ts';

/** Handles a message to the runtime of a node. `receive` is the ordinary handler. */
export function receiveOnNode(state: RuntimeState, message: Body, ctx: Context, receive: Receive): void {
  if (!state.programs) {
    state.programs = NODE_PROGRAMS;
    installFiles(state);
    loadSettings(state, ctx);
  }
  const { kubelet } = state.services;
  const isBoot = message.type === 'power-on';
  if (message.type === 'kubelet-restart') restartKubelet(state, message as KubeletRestart, ctx);
  else receive(state, message, ctx);
  if (isBoot) loadSettings(state, ctx);
  if (state.services.kubelet.isActive && (isBoot || !kubelet.isActive)) applyKubeletStart(state, planKubeletStart(state, ctx), ctx);
}
