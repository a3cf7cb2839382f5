// The kubelet's start on a bare machine.
import type { Context } from '../../kernel/actor.ts';
import { applyKubeletStart } from '../admin/kubelet-service.ts';
import type { KubeletFailure } from '../admin/kubelet-service.ts';
import { SWAP_ERROR, planKubeletStart } from '../admin/kubelet-start.ts';
import type { RuntimeState } from '../runtime/state.ts';
import { filesOfMachine } from '../runtime/volumes.ts';
import { KUBELET_CONFIG, KUBELET_KUBECONFIG, bareOf, recordEvent, updateBare } from './settings.ts';
import { hasRule } from '../../../base/compat/rules.ts';

/** The only checks in a cluster before version 4. */
function startError(state: RuntimeState, ctx: Context): KubeletFailure | undefined {
  const files = filesOfMachine(state, ctx);
  const config = files.contentOf(`/host${KUBELET_CONFIG}`, 0);
  if (config === undefined)
    return {
      kind: 'config',
      message: `failed to load kubelet config file, path: ${KUBELET_CONFIG}, error: open ${KUBELET_CONFIG}: no such file or directory`,
    };
  if (!files.isKnown(`/host${KUBELET_KUBECONFIG}`, 0))
    return {
      kind: 'config',
      message:
        'failed to run Kubelet: unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory',
    };
  const allowsSwap =
    /^failSwapOn: *false/m.test(config) || files.contentOf('/host/etc/default/kubelet', 0)?.includes('--fail-swap-on=false');
  return !bareOf(state).isSwapOn || allowsSwap ? undefined : { kind: 'swap', message: SWAP_ERROR };
}

/** Checks a kubelet that systemd has just started. */
export function checkKubeletStart(state: RuntimeState, ctx: Context): void {
  const before = bareOf(state).kubeletError;
  const start = hasRule(state.args.options, 'kubeadmChecks') ? planKubeletStart(state, ctx) : { failure: startError(state, ctx) };
  const kind = start.failure?.kind ?? '';
  updateBare(state, { kubeletError: kind === 'exec' ? 'config' : kind });
  if (kind === '' && before !== '') recordEvent(state.nodeName, 'kubeletStarted', ctx);
  if (kind === 'swap' && before !== 'swap') recordEvent(state.nodeName, 'kubeletSwap', ctx);
  applyKubeletStart(state, start, ctx);
}
