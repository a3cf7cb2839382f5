// Kubeconfig files before version 4. They are not checked, and `.kube/config` under any directory is the default file.
import { listOf, struct } from '#lib/go/unmarshal.ts';
import { CONFIG_FILE, configOf } from '#workstation/kubectl/config.ts';
import type { KubeConfig } from '#workstation/kubectl/default-config.ts';
import { kubeconfigOf, pathsOf, type KubeconfigSource } from '#workstation/kubectl/kubeconfig.ts';
import { parseManifest } from '#workstation/kubectl/manifest.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { fileNamed } from '#workstation/kubectl/paths.ts';

/** Versions 4 to 7 check only that the entries are in lists. */
export const LISTS_ONLY = struct('v1.Config', {
  clusters: listOf(struct('v1.NamedCluster')),
  users: listOf(struct('v1.NamedAuthInfo')),
  contexts: listOf(struct('v1.NamedContext')),
});

export const isDefaultFile = (path: string): boolean => path.endsWith('.kube/config');

function configIn(file: FileText, source: KubeconfigSource): KubeConfig {
  try {
    return configOf(parseManifest(file, false).documents[0]?.object);
  } catch {
    // The checks name the field that could not be read.
    return kubeconfigOf({ ...source, named: file.name });
  }
}

export function readUnchecked(source: KubeconfigSource): KubeConfig {
  const paths = pathsOf(source).map((path) => (isDefaultFile(path) ? CONFIG_FILE : path));
  const parsed = paths.flatMap((path) => {
    const file = path === CONFIG_FILE ? undefined : fileNamed(source, path);
    return file ? [[path, configIn(file, source)] as const] : [];
  });
  const own = parsed.length === 0 ? source.own : { ...source.own, files: { ...source.own.files, ...Object.fromEntries(parsed) } };
  return kubeconfigOf({ own, named: paths.join(':'), files: [] });
}

/** Writes the whole merged configuration to the first file. */
export function writeToFirstFile(source: KubeconfigSource, written: KubeConfig): KubeConfig {
  const [path = CONFIG_FILE] = pathsOf(source);
  return isDefaultFile(path) ? written : { ...source.own, files: { ...source.own.files, [path]: written } };
}
