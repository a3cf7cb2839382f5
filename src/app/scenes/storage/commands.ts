// The kubectl arguments behind the Storage view's controls.
import type { StoragePod } from '#protocol/index.ts';
import { quote } from '#lib/shell/quote.ts';

export const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

const inNamespace = (namespace: string): readonly string[] => (namespace === 'default' || namespace === '' ? [] : ['-n', namespace]);

function splitKey(key: string): { readonly name: string; readonly namespace: readonly string[] } {
  const [namespace = '', name = ''] = key.split('/').slice(-2);
  return { name, namespace: inNamespace(namespace) };
}

/** `key` ends with `namespace/name`. The command does not wait, because a failed node or a finalizer may hold the object for long. */
export function deleteArgs(kind: 'pod' | 'pvc' | 'pv', key: string, force = false): readonly string[] {
  const { name, namespace } = splitKey(key);
  return ['delete', kind, name, ...namespace, force ? '--force' : '--wait=false'];
}

function execArgs({ key, container }: StoragePod, command: readonly string[]): readonly string[] {
  const { name, namespace } = splitKey(key);
  return ['exec', name, ...namespace, '-c', container, '--', ...command];
}

const pathIn = ({ mountPath }: StoragePod, file: string): string => `${mountPath.replace(/\/$/, '')}/${file}`;

export function writeArgs(pod: StoragePod): readonly string[] {
  return execArgs(pod, ['sh', '-c', `echo hello from ${quote(pod.node)} >> ${quote(pathIn(pod, 'notes'))}`]);
}

export function readArgs(pod: StoragePod, file: string): readonly string[] {
  return execArgs(pod, ['cat', pathIn(pod, file)]);
}

export function outOfServiceArgs(node: string, isTainted: boolean): readonly string[] {
  return ['taint', 'node', node, isTainted ? `${OUT_OF_SERVICE}-` : `${OUT_OF_SERVICE}=nodeshutdown:NoExecute`];
}
