// The package managers of a node. What a cluster needs is installed already, and there are no repositories to install more from.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { readArgs } from '#lib/shell/programs/args.ts';
import { RUNTIME_VERSION } from '../../node/runtime/runtime.ts';
import type { ProgramProcess } from '../../linux/process.ts';
import { readAll } from '#lib/shell/program.ts';
import { processDisk, settingLines } from './disk.ts';
import { goesOnWith, leaveOut, noEffect } from './hints.ts';
import { exitWith, joinLines, warn } from './output.ts';
import { gitVersionOf } from '#lib/kubernetes/version.ts';

/** The packages that have a version. */
const VERSIONED: ReadonlySet<string> = new Set(['kubeadm', 'kubectl', 'kubelet', 'containerd', 'containerd.io']);
/** Other packages whose programs a node has, or that only support those. */
const INSTALLED: ReadonlySet<string> = new Set(
  `apt-transport-https ca-certificates conntrack conntrack-tools container-selinux cri-tools curl device-mapper-persistent-data
  dnf-plugins-core docker docker-ce docker-ce-cli docker-buildx-plugin docker.io ebtables ethtool etcd-client gnupg gnupg2 gpg iproute-tc
  iproute2 ipset iptables ipvsadm kubernetes-cni libseccomp lsb-release lvm2 nano nftables procps runc socat software-properties-common sudo
  vim wget yum-utils`.split(/\s+/),
);
const HELD = '/var/lib/dpkg/held';
const APT_FAILED = 100;
const READING = 'Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done\n';
const UNCHANGED = '0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.';
const NO_REPOSITORIES = `${DOES_NOT_SIMULATE} package repositories. The machine already has what a cluster needs.`;

const isInstalled = (name: string): boolean => VERSIONED.has(name) || INSTALLED.has(name);

function versionOf(name: string, { machine }: ProgramProcess): string {
  return name.startsWith('containerd') ? `${RUNTIME_VERSION}-1` : `${gitVersionOf(machine.kubernetes).slice(1)}-1.1`;
}

/** Splits `kubelet=1.28.1-00` or `kubelet-1.28.1` into its name and version. */
function parsePackage(word: string): { readonly name: string; readonly version: string } {
  const [, name = word, version = ''] = /^(.+?)[=-](\d.*)$/.exec(word) ?? [];
  return { name, version };
}

function installPackages(words: readonly string[], isApt: boolean, process: ProgramProcess): void {
  for (const word of words) {
    const { name, version } = parsePackage(word);
    const own = VERSIONED.has(name) ? versionOf(name, process) : undefined;
    if (!isInstalled(name)) warn(process, noEffect(word));
    else if (!(own ?? '').startsWith(version.replace(/[-*].*/, ''))) warn(process, goesOnWith(word, own ? `${name} ${own}` : name));
    else if (isApt) process.emit(`${name} is already the newest version${own ? ` (${own})` : ''}.\n`);
    else process.emit(`Package ${name}${own ? `-${own}` : ''} is already installed.\n`);
  }
}

function listVersions(words: readonly string[], process: ProgramProcess): number {
  for (const name of VERSIONED)
    if (words.length === 0 || words.includes(name)) process.emit(`${name} | ${versionOf(name, process)} | installed\n`);
  return warn(process, NO_REPOSITORIES);
}

/** apt, apt-get, apt-cache, yum and dnf. */
export function managePackages(name: string, given: readonly string[], process: ProgramProcess): number {
  const isApt = name.startsWith('apt');
  const [verb = '--help', ...words] = readArgs(given, 'o', ['add-repo', 'disableexcludes', 'enablerepo', 'setopt']).words;
  if (!isApt) warn(process, `This machine runs Debian, which uses apt. Wheelhouse accepts ${name} too.`);
  if (
    /^(?:update|upgrade|dist-upgrade|full-upgrade|makecache|clean|autoremove|repolist|config-manager)$/.test(verb) &&
    words.every((word) => !VERSIONED.has(word))
  )
    return warn(process, NO_REPOSITORIES);
  if (/^(?:list|madison|policy|search|show|info)$/.test(verb)) return listVersions(words, process);
  const isRemoval = /^(?:remove|purge|erase)$/.test(verb);
  const kept = isRemoval ? words.find((word) => VERSIONED.has(word) && !word.startsWith('containerd')) : undefined;
  if (kept !== undefined || (!isRemoval && verb !== 'install'))
    return exitWith(process, leaveOut([name, verb, ...words].join(' ')), isApt ? APT_FAILED : 1);
  if (isApt) process.emit(READING);
  if (isRemoval) warn(process, noEffect(`${name} ${verb}`));
  else installPackages(words, isApt, process);
  return exitWith(process, isApt ? UNCHANGED : 'Dependencies resolved.\nNothing to do.\nComplete!');
}

export function aptMark([verb = '--help', ...names]: readonly string[], process: ProgramProcess): number {
  const held = settingLines(processDisk(process).read(HELD));
  const lines = (all: readonly string[]): string => joinLines([...new Set(all)]);
  const unknown = /^(?:hold|unhold|showhold)$/.test(verb) ? names.find((name) => !isInstalled(name)) : verb;
  if (unknown !== undefined) return exitWith(process, `apt-mark: ${leaveOut(unknown)}`, APT_FAILED);
  if (verb === 'showhold') process.emit(lines(held.toSorted()));
  else {
    process.files.write(HELD, lines(verb === 'hold' ? [...held, ...names] : held.filter((name) => !names.includes(name))), process.nowUs);
    process.emit(lines(names.map((name) => (verb === 'hold' ? `${name} set on hold.` : `Canceled hold on ${name}.`))));
  }
  return 0;
}

/** The programs that only add a repository or its key. */
export function addRepository(given: readonly string[], process: ProgramProcess): number {
  if (given.includes('-')) readAll(process);
  return process.over ? 0 : warn(process, NO_REPOSITORIES);
}

export function dpkg(given: readonly string[], process: ProgramProcess): number {
  if (given[0] === '--print-architecture') return exitWith(process, 'amd64');
  if (given[0] === '-l' || given[0] === '--list') return listVersions(given.slice(1), process);
  return exitWith(process, `dpkg: ${leaveOut(given[0] ?? 'dpkg')}`, 1);
}

export function rpm(given: readonly string[], process: ProgramProcess): number {
  if (given[0] === '--import') return addRepository(given, process);
  if (given[0]?.startsWith('-q')) return listVersions(given.slice(1), process);
  return exitWith(process, `rpm: ${leaveOut(given[0] ?? 'rpm')}`, 1);
}
