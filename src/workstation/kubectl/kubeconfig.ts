// Selects the kubeconfig for a command: the user's default, or the files named by --kubeconfig. With several files (`KUBECONFIG=a:b`),
// reads merge all of them, and the first file that has an entry wins.
import type { GoType } from '#lib/go/unmarshal.ts';
import { CONFIG_FILE, configOf } from './config.ts';
import type { KubeConfig } from './default-config.ts';
import { decodeKubeconfig } from './kubeconfig-file.ts';
import type { FileText } from './messages.ts';
import { fileNamed } from './paths.ts';

/** Where a command's kubeconfig comes from. */
export interface KubeconfigSource {
  readonly own: KubeConfig;
  /** The value of --kubeconfig. */
  readonly named: string;
  readonly files: readonly FileText[];
  /** Replaces the type that the files are checked against. */
  readonly type?: GoType;
}

const EMPTY = configOf({});
const MAPS = ['clusters', 'users', 'contexts'] as const;

const isDefaultPath = (path: string): boolean => [CONFIG_FILE, '~/.kube/config', '.kube/config'].includes(path);

export const pathsOf = ({ named }: KubeconfigSource): readonly string[] => named.split(':').filter((path) => path !== '');

function load(path: string, source: KubeconfigSource): KubeConfig {
  if (isDefaultPath(path)) return source.own;
  const file = fileNamed(source, path);
  if (!file) return source.own.files?.[path] ?? EMPTY;
  return configOf(decodeKubeconfig(file, path, source.type));
}

/** Loads the kubeconfig for a command. Throws KubectlError. */
export function kubeconfigOf(source: KubeconfigSource): KubeConfig {
  const [first = source.own, ...others] = pathsOf(source).map((path) => load(path, source));
  return others.reduce(
    (before, next) => ({
      clusters: { ...next.clusters, ...before.clusters },
      users: { ...next.users, ...before.users },
      contexts: { ...next.contexts, ...before.contexts },
      currentContext: before.currentContext || next.currentContext,
    }),
    first,
  );
}

/** Applies each change to the first file that has the entry. New entries and the current context go to the first file. */
function distribute(configs: readonly KubeConfig[], read: KubeConfig, written: KubeConfig): readonly KubeConfig[] {
  const changed = [...configs];
  for (const map of MAPS)
    for (const name of Object.keys({ ...read[map], ...written[map] })) {
      const entry = written[map][name];
      if (JSON.stringify(entry) === JSON.stringify(read[map][name])) continue;
      const at = Math.max(
        0,
        configs.findIndex((config) => Object.hasOwn(config[map], name)),
      );
      const config = changed[at] ?? EMPTY;
      const { [name]: _, ...others }: Readonly<Record<string, object>> = config[map];
      changed[at] = { ...config, [map]: entry ? { ...others, [name]: entry } : others };
    }
  if (written.currentContext !== read.currentContext) changed[0] = { ...(changed[0] ?? EMPTY), currentContext: written.currentContext };
  return changed;
}

/** The user's kubeconfig state after a command has written to it or to the named files. */
export function withWritten(source: KubeconfigSource, written: KubeConfig): KubeConfig {
  const paths = pathsOf(source);
  if (paths.length === 0) return written;
  const configs = paths.length > 1 ? paths.map((path) => load(path, source)) : [];
  const changed = configs.length > 0 ? distribute(configs, kubeconfigOf(source), written) : [written];
  return changed.reduce((own, config, i) => {
    const path = paths[i] ?? '';
    if (config === configs[i]) return own;
    if (!isDefaultPath(path)) return { ...own, files: { ...own.files, [path]: config } };
    return own.files ? { ...config, files: own.files } : config;
  }, source.own);
}
