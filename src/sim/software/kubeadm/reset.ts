// kubeadm reset: reverts what init or join did to a machine.
import { STATIC_PODS } from '../../node/machine/paths.ts';
import { KUBELET_KUBECONFIG } from '../bare-machine/settings.ts';
import { Suspended } from '../system/command.ts';
import { KUBECONFIGS } from './init.ts';
import { KubeadmError } from './run.ts';
import type { Run } from './run.ts';

const DIRECTORIES = [`/${STATIC_PODS}`, '/var/lib/kubelet', '/etc/kubernetes/pki'];
const FILES = [...KUBECONFIGS, KUBELET_KUBECONFIG];

function confirm({ process }: Run): void {
  process.emit("[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.\n");
  const canAsk = process.environment.has('TERM') || process.isInputComplete;
  if (!canAsk) throw new KubeadmError('aborted reset operation: there is no terminal to confirm it in. Use kubeadm reset --force.');
  process.emit('[reset] Are you sure you want to proceed? [y/N]: ');
  const answer = process.chunk();
  if (process.over) throw new Suspended();
  if (!/^y(?:es)?$/i.test(answer?.trim() ?? '')) throw new KubeadmError('error execution phase preflight: aborted reset operation');
}

export function reset(run: Run): void {
  if (!run.args.has('f', 'force')) confirm(run);
  const { process } = run;
  const hadEtcd = run.machine.ownsCa;
  run.print('[reset] Stopping the kubelet service');
  run.systemctl('stop', 'kubelet');
  run.call({ op: 'remove-pods' });
  if (hadEtcd) run.print('[reset] Deleted contents of the etcd data directory: /var/lib/etcd');
  run.print(`[reset] Deleting contents of directories: [${DIRECTORIES.join(' ')}]`, `[reset] Deleting files: [${FILES.join(' ')}]`);
  const contents = DIRECTORIES.flatMap((directory) => process.files.below(directory, process.nowUs));
  for (const path of [...contents, ...FILES]) if (run.exists(path)) process.files.remove(path, process.nowUs);
  run.record('reset');
  run.print('\nThe reset process does not perform cleanup of CNI plugin configuration,\nnetwork filtering rules and kubeconfig files.');
}
