// The kubelet's systemd unit, and the parts of systemctl that depend on files or name other services.
import { systemctl } from './systemctl.ts';
import type { ProgramProcess } from '../../linux/process.ts';
import { CONTAINERD_CONFIG, unsimulatedContainerdSettings } from './containerd.ts';
import { processDisk, settingLines } from './disk.ts';
import type { Disk } from './disk.ts';
import { leaveOut, noEffect, alternativeHint } from './hints.ts';
import { exitWith, warn } from './output.ts';

/** systemd's copy of the unit, from the last boot or daemon-reload. */
export const LOADED_UNIT = '/run/systemd/kubelet.unit';
const UNIT_FOLDERS = ['/usr/lib/systemd/system', '/etc/systemd/system'];
/** The file with KUBELET_EXTRA_ARGS in each kind of package. A node reads both, because it accepts both apt and yum. */
const EXTRA_ARGS = { deb: '/etc/default/kubelet', rpm: '/etc/sysconfig/kubelet' };
const DOCKER_CONFIG = '/etc/docker/daemon.json';

/** Returns the kubelet's unit file followed by its drop-ins. */
export function kubeletUnit(disk: Disk): string {
  const unit = UNIT_FOLDERS.map((folder) => `${folder}/kubelet.service`).findLast((path) => disk.has(path));
  const paths = [...(unit ? [unit] : []), ...disk.configsIn(...UNIT_FOLDERS.map((folder) => `${folder}/kubelet.service.d`))];
  return paths.map((path) => `# ${path}\n${disk.read(path) ?? ''}`).join('\n');
}

/** The settings that are simulated, and those that only describe the unit or repeat what systemd does here anyway. */
const UNIT_SETTING =
  /^(?:\[\w+\]$|(?:Environment|EnvironmentFile|ExecStart|Description|Documentation|Wants|After|WantedBy)=|Restart=always$|RestartSec=10$|StartLimitInterval=0$)/;

const unquoted = (text: string): string => text.replace(/^(["'])(.*)\1$/s, '$2');
const wordsOf = (text: string): readonly string[] => (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map(unquoted);

/** Returns the command line that systemd starts the kubelet with, and the unit's other settings that are not simulated. */
export function kubeletCommand(disk: Disk): { readonly words: readonly string[]; readonly ignored: readonly string[] } {
  const lines = settingLines(disk.read(LOADED_UNIT)?.replaceAll('\\\n', ' '));
  const valuesOf = (key: string): readonly string[] =>
    lines.flatMap((line) => (line.startsWith(`${key}=`) ? line.slice(key.length + 1) : []));
  const files = valuesOf('EnvironmentFile').map((path) => path.replace(/^-/, ''));
  const assignments = [
    ...valuesOf('Environment').flatMap(wordsOf),
    ...files
      .flatMap((path) => (path === EXTRA_ARGS.deb ? Object.values(EXTRA_ARGS) : path))
      .flatMap((path) => settingLines(disk.read(path))),
  ];
  const variables = new Map(assignments.map((text) => [text.replace(/=.*/s, ''), unquoted(text.slice(text.indexOf('=') + 1))]));
  const line = (valuesOf('ExecStart').at(-1) ?? '').replaceAll(/\$\{?(\w+)\}?/g, (_, name: string) => variables.get(name) ?? '');
  return { words: wordsOf(line), ignored: lines.filter((each) => !UNIT_SETTING.test(each)) };
}

const SIMULATED_UNIT = /^(?:kubelet|containerd|firewalld)(?:\.service)?$/;
const DOCKER_UNIT = /^docker(?:\.service|\.socket)?$/;
/** Real services that guides start or stop. Any other name is a mistake, and gets systemd's error. */
const OTHER_UNIT =
  /^(?:apparmor|chronyd?|cri-docker|crio|crond?|dnsmasq|haproxy|ip6?tables|iscsid|keepalived|NetworkManager|network(?:ing)?|nfs[\w-]*|nftables|ntpd?|postfix|rpcbind|rsyslog|sshd?|swap|systemd-[\w-]+|ufw)(?:\.\w+)?$/;
const STARTS = /^(?:start|restart|reload-or-restart)$/;

/** Adds daemon-reload, Docker and other services to systemctl, and reports the configuration that a restarted service ignores. */
export function manageUnits(given: readonly string[], process: ProgramProcess): number {
  const disk = processDisk(process);
  const [verb = '', ...units] = given.filter((word) => !word.startsWith('-'));
  const isLoaded = disk.read(LOADED_UNIT) === kubeletUnit(disk);
  const names = (pattern: RegExp): boolean => units.some((unit) => pattern.test(unit));
  if (verb === 'daemon-reload' && !isLoaded) process.files.write(LOADED_UNIT, kubeletUnit(disk), process.nowUs);
  if (verb === 'cat' && units.length === 1 && names(/^kubelet\b/)) return exitWith(process, kubeletUnit(disk).trimEnd());
  if (!isLoaded && names(/^kubelet\b/))
    warn(
      process,
      "Warning: The unit file, source configuration file or drop-ins of kubelet.service changed on disk. Run 'systemctl daemon-reload' to reload units.",
    );
  if (STARTS.test(verb) && names(/^containerd\b/))
    for (const line of unsimulatedContainerdSettings(disk)) warn(process, `${CONTAINERD_CONFIG}: ${noEffect(line)}`);
  const others = units.filter((unit) => !SIMULATED_UNIT.test(unit) && (DOCKER_UNIT.test(unit) || OTHER_UNIT.test(unit)));
  const code = Math.max(0, ...others.map((unit) => manageOtherUnit(verb, unit, process)));
  if (others.length > 0 && others.length === units.length) return code;
  return (
    systemctl(
      given.filter((word) => !others.includes(word)),
      process,
    ) || code
  );
}

function manageOtherUnit(verb: string, unit: string, process: ProgramProcess): number {
  const command = `systemctl ${verb} ${unit}`;
  if (!DOCKER_UNIT.test(unit))
    return /^(?:status|cat|is-)/.test(verb) ? exitWith(process, leaveOut(command), 1) : warn(process, noEffect(command));
  // Docker works whenever containerd runs.
  if (!STARTS.test(verb) && verb !== 'enable') return exitWith(process, alternativeHint(command, `systemctl ${verb} containerd`), 1);
  return STARTS.test(verb) && processDisk(process).has(DOCKER_CONFIG) ? warn(process, noEffect(DOCKER_CONFIG)) : 0;
}
