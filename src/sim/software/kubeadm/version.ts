import type { Run } from './run.ts';

export function version(run: Run): void {
  const isShort = run.args.value('o', 'output') === 'short';
  const info = `Major:"1", Minor:"${run.kubernetes.minor}", GitVersion:"${run.gitVersion}", Platform:"linux/amd64"`;
  run.print(isShort ? run.gitVersion : `kubeadm version: &version.Info{${info}}`);
}
