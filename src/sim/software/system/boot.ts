// Gives a node the files that its administration programs work with.
import type { Context } from '../../kernel/actor.ts';
import type { FileEvent } from '../../wire/files.ts';
import { HOST_NAMESPACES } from '../../linux/names.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import { HOST, fileFromStart } from '../../linux/files.ts';
import { CONTAINERD_CONFIG, DEFAULT_CONTAINERD_CONFIG } from './containerd.ts';
import { machineDisk } from './disk.ts';
import { kernelFilesAtBoot } from './kernel-settings.ts';
import { HOST_NAME } from './system-tools.ts';
import { LOADED_UNIT, kubeletUnit } from './units.ts';

/** Directories whose contents are known, so that a file which nobody has written does not exist. */
const FOLDERS = [
  'etc/apt/keyrings',
  'etc/apt/sources.list.d',
  'etc/containerd',
  'etc/docker',
  'etc/kubernetes',
  'etc/modules-load.d',
  'etc/sysconfig',
  'etc/sysctl.d',
  'etc/systemd/system',
  'etc/yum.repos.d',
];
const CNI_PLUGINS = ['bridge', 'host-local', 'loopback', 'portmap'];
/** The node's own user namespace maps every ID to itself. */
const IDENTITY_MAP = '         0          0 4294967295\n';
const FILES = {
  [CONTAINERD_CONFIG.slice(1)]: DEFAULT_CONTAINERD_CONFIG.replace('SystemdCgroup = false', 'SystemdCgroup = true'),
  'etc/default/kubelet': 'KUBELET_EXTRA_ARGS=\n',
  'etc/sysctl.conf': '# Kernel parameters that are set at boot. See also /etc/sysctl.d.\n',
  'proc/self/gid_map': IDENTITY_MAP,
  'proc/self/uid_map': IDENTITY_MAP,
  'root/.bashrc': '# Commands that run at every login.\n',
};

function addFiles(state: RuntimeState, events: readonly FileEvent[]): void {
  state.volumes.set(HOST, [...(state.volumes.get(HOST) ?? []), ...events.map((event) => ({ ...event, volume: HOST }))]);
}

export function writeFiles(state: RuntimeState, files: readonly (readonly [path: string, text: string])[], ctx: Context): void {
  addFiles(
    state,
    files.map(([path, text]) => ({ ...fileFromStart(path.slice(1), text), unixUs: ctx.unixUs })),
  );
}

/** Adds the files that the machine was installed with. */
export function installFiles(state: RuntimeState): void {
  addFiles(state, [
    ...FOLDERS.map((path): FileEvent => ({ ...fileFromStart(path, ''), is: 'folder' })),
    ...Object.entries(FILES).map(([path, text]) => fileFromStart(path, text)),
    // A bare machine has SELinux instead.
    ...(state.bare ? [] : [fileFromStart('sys/module/apparmor/parameters/enabled', 'Y\n')]),
    ...CNI_PLUGINS.map((name) => fileFromStart(`opt/cni/bin/${name}`, undefined)),
  ]);
}

/** Applies what a boot reads from the disk: modules, kernel parameters, systemd's units and the host name. */
export function loadSettings(state: RuntimeState, ctx: Context): void {
  const disk = machineDisk(state, ctx);
  writeFiles(state, [...kernelFilesAtBoot(disk), [LOADED_UNIT, kubeletUnit(disk)]], ctx);
  const name = disk.read('/etc/hostname')?.trim() ?? '';
  if (name !== state.nodeName && HOST_NAME.test(name))
    state.linux = { ...state.linux, hostnames: new Map(state.linux.hostnames).set(HOST_NAMESPACES.uts, name) };
}
