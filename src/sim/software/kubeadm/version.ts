import type { Run } from './run.ts';
import { VERSION } from './run.ts';

export function version(run: Run): void {
  const isShort = run.args.value('o', 'output') === 'short';
  run.print(isShort ? VERSION : `kubeadm version: &version.Info{Major:"1", Minor:"36", GitVersion:"${VERSION}", Platform:"linux/amd64"}`);
}
