// Checks a hostPath volume's type against the node's filesystem (models hostPathTypeChecker).
import type { HostPathVolumeSource } from '../../api/generated/types.ts';
import type { Context } from '../../kernel/actor.ts';
import type { FindPathResponse } from '../../wire/cri.ts';
import { newCall, toRuntime } from './calls.ts';
import type { KubeletState, PodWorker } from './state.ts';

const NAMES: Readonly<Record<string, string>> = {
  Directory: 'directory',
  File: 'file',
  Socket: 'socket file',
  CharDevice: 'character device',
  BlockDevice: 'block device',
};

/** Looks up a volume's path on the node, unless a lookup is already pending. */
export function findPath(
  state: KubeletState,
  worker: PodWorker,
  volume: string,
  { path, type = '' }: HostPathVolumeSource,
  ctx: Context,
): void {
  for (const call of state.calls.values()) if (call.kind === 'find-path' && call.uid === worker.uid && call.detail === volume) return;
  toRuntime(state, ctx, {
    type: 'find-path',
    requestId: newCall(state, ctx, 'find-path', worker.uid, 0, volume),
    path,
    makes: type === 'DirectoryOrCreate' ? 'folder' : type === 'FileOrCreate' ? 'file' : undefined,
  });
}

/** Returns the hostPath type check error, or undefined if the check passes. */
export function hostPathProblem({ path, type = '' }: HostPathVolumeSource, found: FindPathResponse['found']): string | undefined {
  const wanted = type.startsWith('Directory') ? 'folder' : type.startsWith('File') ? 'file' : 'anything';
  if (found !== '' && (found === 'anything' || found === wanted)) return undefined;
  return `hostPath type check failed: ${path} is not a ${NAMES[type.replace('OrCreate', '')]}`;
}
