// The containerd command and its configuration file.
import { RUNTIME_VERSION } from '../../node/runtime/runtime.ts';
import type { ProgramProcess } from '../../linux/process.ts';
import { settingLines } from './disk.ts';
import type { Disk } from './disk.ts';
import { alternativeHint } from './hints.ts';
import { exitWith } from './output.ts';

export const CONTAINERD_CONFIG = '/etc/containerd/config.toml';

/** The part of the default configuration that guides edit. */
export const DEFAULT_CONTAINERD_CONFIG = `version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
disabled_plugins = []

[grpc]
  address = '/run/containerd/containerd.sock'

[plugins]
  [plugins.'io.containerd.cri.v1.images']
    snapshotter = 'overlayfs'

    [plugins.'io.containerd.cri.v1.images'.pinned_images]
      sandbox = 'registry.k8s.io/pause:3.10'

    [plugins.'io.containerd.cri.v1.images'.registry]
      config_path = ''

  [plugins.'io.containerd.cri.v1.runtime']
    [plugins.'io.containerd.cri.v1.runtime'.containerd]
      default_runtime_name = 'runc'

      [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
        runtime_type = 'io.containerd.runc.v2'

        [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
          SystemdCgroup = false

    [plugins.'io.containerd.cri.v1.runtime'.cni]
      bin_dirs = ['/opt/cni/bin']
      conf_dir = '/etc/cni/net.d'
`;

/** Section headers, the file's version, and the cgroup driver that nodes always use. */
const HARMLESS = /^(?:\[.*\]|version=[23]|SystemdCgroup=true)$/;
const normalised = (line: string): string => line.replaceAll('"', "'").replace(/\s*=\s*/, '=');

/** Returns the lines of containerd's configuration that ask for something other than what the simulated runtime does. */
export function unsimulatedContainerdSettings(disk: Disk): readonly string[] {
  const defaults = settingLines(DEFAULT_CONTAINERD_CONFIG)
    .filter((line) => !line.startsWith('SystemdCgroup'))
    .map(normalised);
  return settingLines(disk.read(CONTAINERD_CONFIG)).filter(
    (line) => !HARMLESS.test(normalised(line)) && !defaults.includes(normalised(line)),
  );
}

export function containerd(given: readonly string[], process: ProgramProcess): number {
  const line = given.join(' ');
  if (line === 'config default') return exitWith(process, DEFAULT_CONTAINERD_CONFIG.trimEnd());
  if (line === '--version' || line === '-v') return exitWith(process, `containerd github.com/containerd/containerd/v2 v${RUNTIME_VERSION}`);
  return exitWith(process, alternativeHint(`containerd ${line}`.trim(), 'containerd config default, systemctl status containerd'), 1);
}
