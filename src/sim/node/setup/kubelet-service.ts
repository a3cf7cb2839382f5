// The kubelet's start-up checks on a bare machine. If one fails, the kubelet exits and systemd restarts it every ten seconds.
import { klogLine } from '../../../base/klog.ts';
import { goQuote } from '../../../go/format.ts';
import type { Context } from '../../kernel/actor.ts';
import { kubeletId } from '../../wire/actors.ts';
import type { BareMachine } from '../../wire/setup.ts';
import { writeJournal } from '../runtime/journal.ts';
import type { RuntimeState } from '../runtime/state.ts';
import { filesOfMachine } from '../runtime/volumes.ts';
import { KUBELET_CONFIG, KUBELET_KUBECONFIG, bareOf, recordEvent, updateBare } from './settings.ts';

/** RestartSec in the unit file. */
const RESTART_US = 10_000_000;

export interface KubeletRestart {
  readonly type: 'kubelet-restart';
  /** The PID of the process that failed. */
  readonly pid: number;
}

interface StartError {
  readonly kind: Exclude<BareMachine['kubeletError'], ''>;
  readonly message: string;
}

function startError(state: RuntimeState, ctx: Context): StartError | undefined {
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
  if (!bareOf(state).isSwapOn || allowsSwap) return undefined;
  return {
    kind: 'swap',
    message: 'failed to run Kubelet: running with swap on is not supported, please disable swap or set --fail-swap-on flag to false',
  };
}

/** Checks a kubelet that systemd has just started. */
export function checkKubeletStart(state: RuntimeState, ctx: Context): void {
  const error = startError(state, ctx);
  const before = bareOf(state).kubeletError;
  updateBare(state, { kubeletError: error?.kind ?? '' });
  if (!error) return before === '' ? undefined : recordEvent(state.nodeName, 'kubeletStarted', ctx);
  if (error.kind === 'swap' && before !== 'swap') recordEvent(state.nodeName, 'kubeletSwap', ctx);
  const { kubelet } = state.services;
  ctx.halt(kubeletId(state.nodeName));
  state.services = { ...state.services, kubelet: { ...kubelet, isActive: false, isRestarting: true } };
  const line = klogLine('E', ctx.unixUs, kubelet.pid, 'run.go:72', `"command failed" err=${goQuote(error.message)}`);
  writeJournal(state, 'kubelet', `kubelet[${kubelet.pid}]`, line, ctx);
  for (const text of ['Main process exited, code=exited, status=1/FAILURE', "Failed with result 'exit-code'."])
    writeJournal(state, 'kubelet', 'systemd[1]', `kubelet.service: ${text}`, ctx);
  const restart: KubeletRestart = { type: 'kubelet-restart', pid: kubelet.pid };
  ctx.after(RESTART_US, restart);
}
