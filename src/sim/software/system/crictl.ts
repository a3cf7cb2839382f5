// crictl: queries a node's container runtime directly, bypassing the kubelet.
import { parseLeniently, type LenientLine } from '../../../go/flag-lists.ts';
import { alignCells } from '../../../go/tab-writer.ts';
import { formatMicroTime } from '../../../base/time.ts';
import { parseImage } from '../../../catalog/images/reference.ts';
import { CRI_DOWN, CRI_SOCKET } from '../../node/machine/paths.ts';
import type { RuntimeContainer, RuntimeSandbox } from '../../wire/cri.ts';
import type { DialResult, NodeCommand } from '../../wire/network.ts';
import type { ProgramProcess, ServicesView } from '../../linux/process.ts';
import { WHOLE_LOG } from '../../wire/streams.ts';
import { sendServiceRequest } from '../../node/machine/services.ts';
import { formatAge, formatSize } from './human-units.ts';
import { parseDurationUs } from '../../linux/durations.ts';

const ID_LENGTH = 13;
const TABLE_STYLE = { minWidth: 20, padding: 3 };
const VALUE_FLAGS = 'o|output= name= namespace= pod= state= last= tail= since= timeout= id= label= runtime-endpoint=';
/** `logs` lacks these shorthands, and its -t is --timestamps. */
const SHORTHANDS = 'p|pod= s|state= n|last= t|timeout=';
const RUNTIME_DOWN = `validate service connection: validate CRI v1 runtime API for endpoint "unix://${CRI_SOCKET}": ${CRI_DOWN}`;

type Command = (args: LenientLine, node: ServicesView, process: ProgramProcess) => number;

export function crictl(given: readonly string[], process: ProgramProcess): number {
  const args = parseLeniently(given, given.includes('logs') ? VALUE_FLAGS : `${VALUE_FLAGS} ${SHORTHANDS}`);
  const { node } = process.machine;
  const [name = ''] = args.words;
  const command = COMMANDS[name];
  const isOther = command !== inspect && (args.value('o', 'output') ?? 'table') !== 'table';
  if (!node || !command || isOther) {
    process.emit(`crictl: Wheelhouse does not simulate ${isOther ? '--output' : name === '' ? 'its help' : name}\n`, 'err');
    return 1;
  }
  return node.services.containerd.isActive ? command(args, node, process) : fatal(process, RUNTIME_DOWN);
}

function fatal(process: ProgramProcess, message: string): number {
  process.emit(`FATA[0000] ${message} \n`, 'err');
  return 1;
}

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

function table(process: ProgramProcess, args: LenientLine, ids: readonly string[], rows: readonly (readonly string[])[]): number {
  const lines = args.has('q', 'quiet') ? ids : alignCells(rows, TABLE_STYLE);
  process.emit(lines.map((line) => `${line}\n`).join(''));
  return 0;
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
  const shown = newest(found, args);
  const rows = shown.map((each) => {
    const { id, imageRef, createdUnixUs, state, name, attempt, sandboxId } = each;
    const { name: pod = 'unknown', namespace = 'unknown' } = podOf(each) ?? {};
    const [container, image, sandbox] = [id, digestOf(imageRef), sandboxId].map((text) => truncateId(text, args));
    return [
      container ?? '',
      image ?? '',
      formatAge(process, createdUnixUs),
      STATES[state],
      name,
      String(attempt),
      sandbox ?? '',
      pod,
      namespace,
    ];
  });
  const titles = ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE'];
  return table(
    process,
    args,
    shown.map(({ id }) => id),
    [titles, ...rows],
  );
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
  const shown = newest(found, args);
  const rows = shown.map(({ id, createdUnixUs, state, name, namespace, attempt }) => [
    truncateId(id, args),
    formatAge(process, createdUnixUs),
    STATES[state],
    name,
    namespace,
    String(attempt),
    '(default)',
  ]);
  const titles = ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'];
  return table(
    process,
    args,
    shown.map(({ id }) => id),
    [titles, ...rows],
  );
};

const images: Command = (args, { images: all }, process) => {
  const shown = all
    .map(({ ref, names, sizeBytes }) => ({ id: digestOf(ref), name: names.find((name) => !name.includes('@')) ?? '', sizeBytes }))
    .filter(({ name }) => name.includes(args.words[1] ?? ''))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const rows = shown.map(({ id, name, sizeBytes }) => {
    const colon = name.lastIndexOf(':');
    return [name.slice(0, colon), name.slice(colon + 1), truncateId(id, args), formatSize(sizeBytes)];
  });
  return table(
    process,
    args,
    shown.map(({ id }) => `sha256:${id}`),
    [['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'], ...rows],
  );
};

// ---- one container ----

/** Finds a container by ID prefix. Prints an error if the ID is empty or unknown. */
function findContainer(args: LenientLine, { containers }: ServicesView, process: ProgramProcess, at = 1): RuntimeContainer | undefined {
  const word = args.words[at] ?? '';
  const found = word === '' ? undefined : containers.find(({ id }) => id.startsWith(word));
  if (word === '') fatal(process, 'ID cannot be empty');
  else if (!found) fatal(process, `rpc error: code = NotFound desc = an error occurred when try to find container "${word}": not found`);
  return found;
}

const logs: Command = (args, node, process) => {
  const container = findContainer(args, node, process);
  if (!container) return 1;
  if (args.has('f', 'follow')) {
    process.emit('crictl: Wheelhouse does not simulate logs --follow; use kubectl logs -f\n', 'err');
    return 1;
  }
  const tail = args.value('tail');
  const since = args.value('since');
  const options = {
    ...WHOLE_LOG,
    timestamps: args.has('t', 'timestamps'),
    tailLines: tail === undefined || Number(tail) < 0 ? undefined : Number(tail),
    sinceSeconds: since === undefined ? 0 : (parseDurationUs(since) ?? 0) / 1_000_000,
  };
  process.emit(sendServiceRequest(process, { to: 'logs', containerId: container.id, options })?.text ?? '');
  return 0;
};

const inspect: Command = (args, node, process) => {
  const container = findContainer(args, node, process);
  if (!container) return 1;
  const { id, sandboxId, podUid, name, attempt, image, imageRef, state, pid, exitCode, reason, message } = container;
  const pod = node.sandboxes.find((each) => each.id === sandboxId);
  const timeOf = (unixUs: number): string => (unixUs === 0 ? '0001-01-01T00:00:00Z' : formatMicroTime(unixUs));
  const status = {
    createdAt: timeOf(container.createdUnixUs),
    exitCode,
    finishedAt: timeOf(container.finishedUnixUs),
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
    startedAt: timeOf(container.startedUnixUs),
    state,
  };
  process.emit(`${JSON.stringify({ info: { pid, sandboxID: sandboxId }, status }, undefined, 2)}\n`);
  return 0;
};

// ---- mutating commands ----

type Request = Extract<NodeCommand, { readonly to: 'containerd' }>['request'];
const call = (process: ProgramProcess, request: Request): DialResult | undefined =>
  sendServiceRequest(process, { to: 'containerd', request });

/** Runs an action on each argument and prints the argument as it was typed. */
function forEachArgument(
  args: LenientLine,
  node: ServicesView,
  process: ProgramProcess,
  act: (container: RuntimeContainer, word: string) => DialResult | number | undefined,
): number {
  for (let at = 1; at < Math.max(2, args.words.length); at++) {
    const container = findContainer(args, node, process, at);
    if (!container) return 1;
    const word = args.words[at] ?? '';
    const done = act(container, word);
    if (typeof done === 'number') return done;
    if (!done) return 0;
    process.emit(`${word}\n`);
  }
  return 0;
}

const stopRequest = ({ id }: RuntimeContainer, seconds: number): Request => ({
  type: 'cri-stop-container',
  requestId: 0,
  containerId: id,
  timeoutSeconds: seconds,
});

const stop: Command = (args, node, process) =>
  forEachArgument(args, node, process, (container) => call(process, stopRequest(container, Number(args.value('t', 'timeout') ?? 0))));

const rm: Command = (args, node, process) =>
  forEachArgument(args, node, process, (container, word) => {
    if (container.state === 'CONTAINER_RUNNING') {
      if (!args.has('f', 'force')) return fatal(process, `container "${word}" is running, please stop it first`);
      if (!call(process, stopRequest(container, 0))) return undefined;
      process.emit(`${word}\n`);
    }
    return call(process, { type: 'cri-remove-container', requestId: 0, containerId: container.id });
  });

const pull: Command = (args, _, process) => {
  const image = args.words[1] ?? '';
  if (image === '') return fatal(process, 'image name cannot be empty');
  const pulled = call(process, { type: 'cri-pull-image', requestId: 0, image });
  if (pulled?.outcome === 'refused') return fatal(process, `pulling image: ${pulled.text}`);
  const reference = parseImage(image);
  const name = typeof reference === 'string' ? '' : reference.familiar;
  const found = process.machine.node?.images.find(({ names }) => names.includes(name));
  if (found) process.emit(`Image is up to date for sha256:${digestOf(found.ref)}\n`);
  return 0;
};

const COMMANDS: Readonly<Record<string, Command>> = { ps, pods, images, image: images, img: images, logs, inspect, stop, rm, pull };
