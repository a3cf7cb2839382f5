// The administration programs of every node, which load at the first login. One that returns undefined leaves the command to the registry.
import { named } from '#lib/shell/registry.ts';
import { CRI_SOCKET } from '../../node/machine/paths.ts';
import type { MachineProgram, MachinePrograms, ProgramProcess } from '../../linux/process.ts';
import { containerd } from './containerd.ts';
import { processDisk } from './disk.ts';
import { etcdctl } from './etcdctl.ts';
import { leaveOut, noEffect, alternativeHint, terminalHint } from './hints.ts';
import { lsmod, modprobe, sysctl } from './kernel-settings.ts';
import { isContainerdSocket } from './kubelet-start.ts';
import { MISSING_PROGRAMS } from './missing-programs.ts';
import { exitWith, warn } from './output.ts';
import { addRepository, aptMark, dpkg, managePackages, rpm } from './packages.ts';
import { cp, editor, gpg, hostnamectl, install, lsbRelease } from './system-tools.ts';
import { manageUnits } from './units.ts';
import { gitVersionOf } from '#lib/kubernetes/version.ts';

const kubelet: MachineProgram = (args, process) =>
  args[0] === '--version'
    ? exitWith(process, `Kubernetes ${gitVersionOf(process.machine.kubernetes)}`)
    : exitWith(process, alternativeHint(['kubelet', ...args].join(' '), 'systemctl restart kubelet, journalctl -u kubelet'), 1);

/** Every login is root, so sudo and su only start a command or a shell. There is no other user to become. */
function asUser(given: readonly string[], process: ProgramProcess, name: string): number | undefined {
  const at = given.findIndex((word) => !word.startsWith('-'));
  const isOther =
    name === 'su' ? at >= 0 && (given[at] !== 'root' || at < given.length - 1) : /^(?:-[ug]|--user)$/.test(given[at - 1] ?? '');
  return isOther ? exitWith(process, leaveOut([name, ...given.slice(0, at + 1)].join(' ')), 1) : undefined;
}

const alias: MachineProgram = (args, process) =>
  args.length === 0 ? 0 : warn(process, alternativeHint('alias', 'NAME() { COMMAND "$@"; }'));

const grep: MachineProgram = (args, process) =>
  args.some((word) => /^-[a-zA-Z]*P|^--perl-regexp$/.test(word))
    ? exitWith(process, alternativeHint('grep -P', 'grep -E, sed, awk'), 2)
    : undefined;

/** A node has no account but root. */
const chown: MachineProgram = (args, process) => {
  const owner = args.find((word) => !word.startsWith('-')) ?? '';
  return owner.split(/[:.]/).every((name) => /^(?:root|\d*)$/.test(name)) ? undefined : warn(process, noEffect(`chown ${owner}`));
};

/** crictl reaches only containerd, so any other socket in its configuration file fails. */
const crictl: MachineProgram = (args, process) => {
  const endpoint = /^runtime-endpoint: *["']?([^\s"']+)/m.exec(processDisk(process).read('/etc/crictl.yaml') ?? '')?.[1];
  if (endpoint === undefined || isContainerdSocket(endpoint) || args.some((word) => /^(?:-r|--runtime-endpoint)/.test(word)))
    return undefined;
  return exitWith(process, `/etc/crictl.yaml: ${alternativeHint(endpoint, `unix://${CRI_SOCKET}`)}`, 1);
};

export const NODE_PROGRAMS: MachinePrograms = new Map([
  ...MISSING_PROGRAMS,
  ...Object.entries<MachineProgram>({
    ...named<MachineProgram>('apt apt-get apt-cache yum dnf', (args, process, name) => managePackages(name, args, process)),
    ...named('apt-key add-apt-repository apt-add-repository yum-config-manager', addRepository),
    ...named('vi vim nvim nano emacs editor sudoedit', editor),
    ...named('su sudo', asUser),
    alias,
    'apt-mark': aptMark,
    chown,
    containerd,
    cp,
    crictl,
    dpkg,
    etcdctl,
    gpg,
    grep,
    hostnamectl,
    install,
    kubectl: (_args, process) => exitWith(process, terminalHint('kubectl'), 1),
    kubelet,
    lsb_release: lsbRelease,
    lsmod,
    modprobe,
    rpm,
    sysctl,
    systemctl: manageUnits,
  }),
]);
