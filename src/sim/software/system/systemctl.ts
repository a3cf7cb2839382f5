// The subset of systemctl needed to manage a node's services.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { readArgs } from '#lib/shell/programs/args.ts';
import { SECOND_US, formatDate, formatTime } from '#lib/base/time.ts';
import type { ProgramProcess, ServicesView } from '../../linux/process.ts';
import { linesOf } from './journalctl.ts';
import { SERVICES, sendServiceRequest } from '../../node/machine/services.ts';
import type { NodeCommand } from '../../wire/network.ts';
import type { ServiceName } from '../../wire/machine.ts';
import { exitWith, warn } from './output.ts';

/** systemctl's exit codes, inherited from init scripts. */
const NOT_RUNNING = 3;
const NO_SUCH_UNIT = 4;
const NOT_INSTALLED = 5;
const UNITS = '/usr/lib/systemd/system';
const STATUS_LINES = 10;

type Verb = Extract<NodeCommand, { readonly to: 'systemd' }>['verb'];
const ACTIONS_BY_VERB: Readonly<Record<string, readonly Verb[]>> = {
  start: ['start'],
  stop: ['stop'],
  restart: ['stop', 'start'],
  'reload-or-restart': ['stop', 'start'],
  enable: ['enable'],
  disable: ['disable'],
};

/** `unit` includes its suffix. `service` is undefined for an unknown unit. */
interface UnitName {
  readonly unit: string;
  readonly service: ServiceName | undefined;
}

function parseUnitName(word: string, { machine }: ProgramProcess): UnitName {
  const name = word.replace(/\.service$/, '');
  const isInstalled = name === 'kubelet' || name === 'containerd' || (name === 'firewalld' && machine.node?.bare !== undefined);
  return { unit: word.includes('.') ? word : `${word}.service`, service: isInstalled ? name : undefined };
}

export function systemctl(given: readonly string[], process: ProgramProcess): number {
  const args = readArgs(given, 'tnpPosH', ['type', 'lines', 'property', 'output', 'state', 'signal', 'host']);
  const [verb = 'list-units', ...words] = args.words;
  if (verb === 'daemon-reload' || verb === 'reset-failed') return 0;
  const look = QUERY_VERBS[verb];
  const orders = ACTIONS_BY_VERB[verb] ?? [];
  if (!look && orders.length === 0) return exitWith(process, `systemctl: ${DOES_NOT_SIMULATE} ${verb}`, 1);
  if (words.length === 0)
    return exitWith(process, verb === 'status' ? `systemctl: ${DOES_NOT_SIMULATE} status without a unit` : 'Too few arguments.', 1);
  let code = 0;
  for (const each of words.map((word) => parseUnitName(word, process))) {
    if (process.over) return code;
    const next = look ? look(each, process, args.has('q', 'quiet')) : command(each, verb, orders, args.has('', 'now'), process);
    code = next || code;
  }
  return code;
}

// ---- mutating commands ----

function command({ unit, service }: UnitName, verb: string, orders: readonly Verb[], isNow: boolean, process: ProgramProcess): number {
  const isFile = verb === 'enable' || verb === 'disable';
  if (!service) {
    if (isFile) return exitWith(process, `Failed to ${verb} unit: Unit ${unit} does not exist`, 1);
    return exitWith(process, `Failed to ${verb} ${unit}: Unit ${unit} not ${verb === 'stop' ? 'loaded' : 'found'}.`, NOT_INSTALLED);
  }
  const wasEnabled = process.machine.node?.services[service].isEnabled === true;
  const now: readonly Verb[] = isFile && isNow ? [verb === 'enable' ? 'start' : 'stop'] : [];
  for (const [i, each] of [...orders, ...now].entries()) {
    if (!sendServiceRequest(process, { to: 'systemd', verb: each, service })) return 0;
    if (i === 0 && isFile && wasEnabled !== (verb === 'enable')) printSymlinkChange(unit, verb, process);
  }
  return 0;
}

/** Reports the symlink in multi-user.target.wants that enable creates and disable removes. */
function printSymlinkChange(unit: string, verb: string, process: ProgramProcess): void {
  const link = `'/etc/systemd/system/multi-user.target.wants/${unit}'`;
  warn(process, verb === 'enable' ? `Created symlink ${link} → '${UNITS}/${unit}'.` : `Removed ${link}.`);
}

// ---- read-only commands ----

const QUERY_VERBS: Readonly<Record<string, (unit: UnitName, process: ProgramProcess, isQuiet: boolean) => number>> = {
  status,
  'is-active': ({ service }, process, isQuiet) => {
    const { isActive, isRestarting } = (service && process.machine.node?.services[service]) ?? {};
    if (!isQuiet) process.emit(isActive ? 'active\n' : isRestarting ? 'activating\n' : 'inactive\n');
    return isActive ? 0 : service ? NOT_RUNNING : NO_SUCH_UNIT;
  },
  'is-enabled': ({ service }, process, isQuiet) => {
    const isEnabled = service !== undefined && process.machine.node?.services[service].isEnabled === true;
    if (!isQuiet) process.emit(isEnabled ? 'enabled\n' : service ? 'disabled\n' : 'not-found\n');
    return isEnabled ? 0 : service ? 1 : NO_SUCH_UNIT;
  },
  cat: ({ unit, service }, process) => {
    if (!service) return exitWith(process, `No files found for ${unit}.`, 1);
    const { dropIn } = SERVICES[service];
    const files = [`${UNITS}/${unit}`, ...(dropIn === undefined ? [] : [`${UNITS}/${unit}.d/${dropIn}`])];
    process.emit(files.map((file) => `# ${file}\n${process.files.contentOf(file, process.nowUs) ?? ''}`).join('\n'));
    return 0;
  },
};

function status({ unit, service }: UnitName, process: ProgramProcess): number {
  const { node } = process.machine;
  if (!service || !node) return exitWith(process, `Unit ${unit} could not be found.`, NO_SUCH_UNIT);
  const { isActive } = node.services[service];
  const lines = linesOf(node.journal, process, { units: [service], last: STATUS_LINES });
  process.emit(`${describe(unit, service, node, process)}${lines === '' ? '' : `\n${lines}`}`);
  return isActive ? 0 : NOT_RUNNING;
}

function describe(unit: string, service: ServiceName, { services }: ServicesView, { startedUnixUs, nowUs }: ProgramProcess): string {
  const { isActive, isEnabled, isRestarting, sinceUnixUs, pid, status: failure = '1/FAILURE' } = services[service];
  const [stopped, exit] = isRestarting ? ['activating (auto-restart) (Result: exit-code)', failure] : ['inactive (dead)', '0/SUCCESS'];
  const { description, documentation, command: line, dropIn } = SERVICES[service];
  const since = `since ${formatDate(sinceUnixUs).slice(0, 3)} ${formatTime(sinceUnixUs).replace('T', ' ').replace('Z', ' UTC')}`;
  const rows: readonly (readonly [string, string])[] = [
    ['Loaded', `loaded (${UNITS}/${unit}; ${isEnabled ? 'enabled' : 'disabled'}; preset: enabled)`],
    ...(dropIn === undefined ? [] : [['Drop-In', `${UNITS}/${unit}.d\n             └─${dropIn}`] as const]),
    ['Active', `${isActive ? 'active (running)' : stopped} ${since}; ${formatAge(startedUnixUs + nowUs - sinceUnixUs)}`],
    ['Docs', documentation],
    ['Main PID', `${pid} (${isActive ? service : `code=exited, status=${exit}`})`],
    ...(isActive ? [['CGroup', `/system.slice/${unit}\n             └─${pid} ${line}`] as const] : []),
  ];
  return `${isActive ? '●' : '○'} ${unit} - ${description}\n${rows.map(([name, text]) => `${name.padStart(11)}: ${text}\n`).join('')}`;
}

/** Formats an age such as `2min 5s ago`, with a second unit when the first has a small value. */
function formatAge(us: number): string {
  const seconds = Math.floor(us / SECOND_US);
  const [minutes, hours, days] = [Math.floor(seconds / 60), Math.floor(seconds / 3600), Math.floor(seconds / 86_400)];
  if (seconds < 1) return `${Math.floor(us / 1000)}ms ago`;
  if (minutes < 1) return `${seconds}s ago`;
  if (minutes < 5) return `${minutes}min ${seconds % 60}s ago`;
  if (hours < 1) return `${minutes}min ago`;
  if (hours < 5) return `${hours}h ${minutes % 60}min ago`;
  return days < 1 ? `${hours}h ago` : days === 1 ? '1 day ago' : `${days} days ago`;
}
