// crictl: queries a node's container runtime directly, bypassing the kubelet.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { parseLeniently, type LenientLine } from '#lib/go/lenient-flags.ts';
import { alignCells } from '#lib/go/tab-writer.ts';
import { parseImage } from '#lib/catalog/images/reference.ts';
import { CRI_DOWN, CRI_SOCKET } from '../../node/machine/paths.ts';
import { sendServiceRequest } from '../../node/machine/services.ts';
import type { RuntimeContainer, RuntimeSandbox } from '../../wire/cri.ts';
import type { ProgramProcess, ServicesView } from '../../linux/process.ts';
import { WHOLE_LOG } from '../../wire/streams.ts';
import { CliError, callService, exitCodeOf } from './command.ts';
import { formatAge, formatSize, formatTimestamp } from './human-units.ts';
import { parseDurationUs } from '../../linux/durations.ts';
import { exitWith, joinLines } from './output.ts';

const ID_LENGTH = 13;
const TABLE_STYLE = { minWidth: 20, padding: 3 };
const VALUE_FLAGS = 'o|output= name= namespace= pod= state= last= tail= since= timeout= id= label= runtime-endpoint=';
/** `logs` lacks these shorthands, and its -t is --timestamps. */
const SHORTHANDS = 'p|pod= s|state= n|last= t|timeout=';
const RUNTIME_DOWN = `validate service connection: validate CRI v1 runtime API for endpoint "unix://${CRI_SOCKET}": ${CRI_DOWN}`;

type Command = (args: LenientLine, node: ServicesView, process: ProgramProcess) => void;

export function crictl(given: readonly string[], process: ProgramProcess): number {
  const args = parseLeniently(given, given.includes('logs') ? VALUE_FLAGS : `${VALUE_FLAGS} ${SHORTHANDS}`);
  const { node } = process.machine;
  const [name = ''] = args.words;
  const command = COMMANDS[name];
  const isOther = command !== inspect && (args.value('o', 'output') ?? 'table') !== 'table';
  if (!node || !command || isOther)
    return exitWith(process, `crictl: ${DOES_NOT_SIMULATE} ${isOther ? '--output' : name === '' ? 'its help' : name}`, 1);
  return exitCodeOf(process, () => {
    if (!node.services.containerd.isActive) throw fatal(RUNTIME_DOWN);
    command(args, node, process);
  });
}

const fatal = (message: string): CliError => new CliError(`FATA[0000] ${message} `);

// ---- lists ----

const truncateId = (id: string, args: LenientLine): string => (args.has('no-trunc') ? id : id.slice(0, ID_LENGTH));
const digestOf = (ref: string): string => ref.slice(ref.indexOf('sha256:') + 'sha256:'.length);
const matches = (pattern: string | undefined, text: string): boolean => pattern === undefined || new RegExp(pattern).test(text);
/** Display names of the CRI states. */
const STATES = {
  CONTAINER_CREATED: 'Created',
  CONTAINER_RUNNING: 'Running',
  CONTAINER_EXITED: 'Exited',
  SANDBOX_READY: 'Ready',
  SANDBOX_NOTREADY: 'NotReady',
};

/** Sorts newest first, and applies the limit of `-n` or `-l`. */
function newest<T extends RuntimeContainer | RuntimeSandbox>(all: readonly T[], args: LenientLine): readonly T[] {
  const count = args.has('l', 'latest') ? 1 : Number(args.value('n', 'last') ?? 0) || Infinity;
  return all.toSorted((a, b) => b.createdUnixUs - a.createdUnixUs).slice(0, count);
}

/** Prints a row for each item, or with `--quiet` its id. */
function printTable<T extends { readonly id: string }>(
  process: ProgramProcess,
  args: LenientLine,
  items: readonly T[],
  titles: readonly string[],
  rowOf: (item: T) => readonly string[],
): void {
  const lines = args.has('q', 'quiet') ? items.map(({ id }) => id) : alignCells([titles, ...items.map(rowOf)], TABLE_STYLE);
  process.emit(joinLines(lines));
}

function commonCells({ createdUnixUs, state, name }: RuntimeContainer | RuntimeSandbox, process: ProgramProcess): readonly string[] {
  return [formatAge(process, createdUnixUs), STATES[state], name];
}

const ps: Command = (args, { containers, sandboxes }, process) => {
  const wanted = args.value('s', 'state')?.toLowerCase();
  const isAll = args.has('a', 'all') || args.has('l', 'latest') || args.has('n', 'last');
  const podOf = ({ sandboxId }: RuntimeContainer): RuntimeSandbox | undefined => sandboxes.find(({ id }) => id === sandboxId);
  const found = containers.filter(
    (each) =>
      (wanted === undefined ? isAll || each.state === 'CONTAINER_RUNNING' : STATES[each.state].toLowerCase() === wanted) &&
      matches(args.value('name'), each.name) &&
      matches(args.value('namespace'), podOf(each)?.namespace ?? '') &&
      each.sandboxId.startsWith(args.value('p', 'pod') ?? ''),
  );
  const titles = ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE'];
  printTable(process, args, newest(found, args), titles, (each) => {
    const { name: pod = 'unknown', namespace = 'unknown' } = podOf(each) ?? {};
    const ids = [each.id, digestOf(each.imageRef)].map((id) => truncateId(id, args));
    return [...ids, ...commonCells(each, process), String(each.attempt), truncateId(each.sandboxId, args), pod, namespace];
  });
};

const pods: Command = (args, { sandboxes }, process) => {
  const wanted = args.value('s', 'state')?.toLowerCase();
  const labelled = args.all('label').map((label) => label.split('='));
  const found = sandboxes.filter(
    ({ id, name, namespace, labels, state }) =>
      labelled.every(([key = '', value]) => labels[key] === value) &&
      matches(args.value('name'), name) &&
      matches(args.value('namespace'), namespace) &&
      id.startsWith(args.value('id') ?? '') &&
      (wanted === undefined || STATES[state].toLowerCase() === wanted),
  );
  const titles = ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'];
  printTable(process, args, newest(found, args), titles, (each) => [
    truncateId(each.id, args),
    ...commonCells(each, process),
    each.namespace,
    String(each.attempt),
    '(default)',
  ]);
};

const images: Command = (args, { images: all }, process) => {
  const shown = all
    .map(({ ref, names, sizeBytes }) => ({
      id: `sha256:${digestOf(ref)}`,
      name: names.find((name) => !name.includes('@')) ?? '',
      sizeBytes,
    }))
    .filter(({ name }) => name.includes(args.words[1] ?? ''))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  printTable(process, args, shown, ['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'], ({ id, name, sizeBytes }) => {
    const colon = name.lastIndexOf(':');
    return [name.slice(0, colon), name.slice(colon + 1), truncateId(digestOf(id), args), formatSize(sizeBytes)];
  });
};

// ---- one container ----

/** Finds a container by ID prefix. */
function findContainer({ containers }: ServicesView, word = ''): RuntimeContainer {
  if (word === '') throw fatal('ID cannot be empty');
  const found = containers.find(({ id }) => id.startsWith(word));
  if (!found) throw fatal(`rpc error: code = NotFound desc = an error occurred when try to find container "${word}": not found`);
  return found;
}

const logs: Command = (args, node, process) => {
  const container = findContainer(node, args.words[1]);
  if (args.has('f', 'follow')) throw new CliError(`crictl: ${DOES_NOT_SIMULATE} logs --follow; use kubectl logs -f`);
  const tail = args.value('tail');
  const since = args.value('since');
  const options = {
    ...WHOLE_LOG,
    timestamps: args.has('t', 'timestamps'),
    tailLines: tail === undefined || Number(tail) < 0 ? undefined : Number(tail),
    sinceSeconds: since === undefined ? 0 : (parseDurationUs(since) ?? 0) / 1_000_000,
  };
  process.emit(callService(process, { to: 'logs', containerId: container.id, options }).text);
};

const inspect: Command = (args, node, process) => {
  const container = findContainer(node, args.words[1]);
  const { id, sandboxId, podUid, name, attempt, image, imageRef, state, pid, exitCode, reason, message } = container;
  const pod = node.sandboxes.find((each) => each.id === sandboxId);
  const status = {
    createdAt: formatTimestamp(container.createdUnixUs),
    exitCode,
    finishedAt: formatTimestamp(container.finishedUnixUs),
    id,
    image: { image, userSpecifiedImage: image },
    imageRef,
    labels: {
      'io.kubernetes.container.name': name,
      'io.kubernetes.pod.name': pod?.name ?? '',
      'io.kubernetes.pod.namespace': pod?.namespace ?? '',
      'io.kubernetes.pod.uid': podUid,
    },
    logPath: `/var/log/pods/${pod?.namespace ?? ''}_${pod?.name ?? ''}_${podUid}/${name}/${attempt}.log`,
    message,
    metadata: { attempt, name },
    reason,
    startedAt: formatTimestamp(container.startedUnixUs),
    state,
  };
  process.emit(`${JSON.stringify({ info: { pid, sandboxID: sandboxId }, status }, undefined, 2)}\n`);
};

// ---- mutating commands ----

/** Runs an action on each argument and prints the argument as it was typed. */
function forEachArgument(
  { words: [, first = '', ...others] }: LenientLine,
  node: ServicesView,
  process: ProgramProcess,
  act: (container: RuntimeContainer, word: string) => void,
): void {
  for (const word of [first, ...others]) {
    act(findContainer(node, word), word);
    process.emit(`${word}\n`);
  }
}

function stopContainer(process: ProgramProcess, { id }: RuntimeContainer, timeoutSeconds: number): void {
  callService(process, { to: 'containerd', request: { type: 'cri-stop-container', requestId: 0, containerId: id, timeoutSeconds } });
}

const stop: Command = (args, node, process) =>
  forEachArgument(args, node, process, (container) => stopContainer(process, container, Number(args.value('t', 'timeout') ?? 0)));

const rm: Command = (args, node, process) =>
  forEachArgument(args, node, process, (container, word) => {
    if (container.state === 'CONTAINER_RUNNING') {
      if (!args.has('f', 'force')) throw fatal(`container "${word}" is running, please stop it first`);
      stopContainer(process, container, 0);
      process.emit(`${word}\n`);
    }
    callService(process, { to: 'containerd', request: { type: 'cri-remove-container', requestId: 0, containerId: container.id } });
  });

const pull: Command = (args, _, process) => {
  const image = args.words[1] ?? '';
  if (image === '') throw fatal('image name cannot be empty');
  const pulled = sendServiceRequest(process, { to: 'containerd', request: { type: 'cri-pull-image', requestId: 0, image } });
  if (pulled?.outcome === 'refused') throw fatal(`pulling image: ${pulled.text}`);
  const reference = parseImage(image);
  const name = typeof reference === 'string' ? '' : reference.familiar;
  const found = process.machine.node?.images.find(({ names }) => names.includes(name));
  if (found) process.emit(`Image is up to date for sha256:${digestOf(found.ref)}\n`);
};

const COMMANDS: Readonly<Record<string, Command>> = { ps, pods, images, image: images, img: images, logs, inspect, stop, rm, pull };
