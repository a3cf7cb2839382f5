// The worker's side of the protocol. The simulation runs only here.
import { loadDocumentsFor } from './documents.ts';
import { WorldHost } from './host.ts';
import { holdWhileAlive } from '../protocol/liveness.ts';
import { buffersOf } from './marks.ts';
import type {
  Command,
  CommandEnvelope,
  FromPage,
  LivenessMessage,
  ReplayProgressReport,
  Reply,
  ReplyEnvelope,
  SavedSession,
  Update,
  WorldConfig,
} from '../protocol/index.ts';

let host: WorldHost | undefined;
/** A cluster booted ahead of the first `open`, with its configuration as JSON. */
let prepared: { readonly config: string; readonly host: WorldHost } | undefined;

function prepare(config: WorldConfig): void {
  try {
    prepared = { config: JSON.stringify(config), host: new WorldHost(config) };
  } catch {
    // Ignore the error here. `open` will report it.
    prepared = undefined;
  }
}

const PROGRESS_INTERVAL_MS = 100;

function progressReporter(): (fraction: number) => void {
  let reportedMs = -Infinity;
  return (fraction) => {
    if (performance.now() - reportedMs < PROGRESS_INTERVAL_MS) return;
    reportedMs = performance.now();
    self.postMessage({ type: 'replayProgress', fraction } satisfies ReplayProgressReport);
  };
}

function open(config: WorldConfig, session: SavedSession | undefined): Update {
  const ready = prepared?.config === JSON.stringify(config) ? prepared.host : undefined;
  prepared = undefined;
  const opened = ready ?? new WorldHost(config);
  const divergence = session && opened.restore(session, progressReporter());
  host = opened;
  return { ...host.fullUpdate(), ...(divergence && { divergence }) };
}

function reply(command: Command): Reply {
  if (command.type === 'open') return open(command.config, command.session);
  return host ? host.handle(command) : { type: 'failure', what: 'notOpen', detail: command.type };
}

function handle({ id, command }: CommandEnvelope): void {
  let answer: Reply;
  try {
    answer = reply(command);
  } catch (error) {
    answer = {
      type: 'failure',
      // A replay runs in a separate host, so its failure leaves the worker usable.
      what: command.type === 'open' && command.session ? 'notReplayed' : 'crashed',
      detail: error instanceof Error ? `${error.message}\n${error.stack ?? ''}` : String(error),
    };
  }
  const envelope: ReplyEnvelope = { id, reply: answer };
  self.postMessage(envelope, { transfer: answer.type === 'update' ? [...buffersOf(answer.marks)] : [] });
}

const holding = holdWhileAlive(self.name);
let alive: Promise<void> | undefined;

/** Sends the name of the liveness lock before the first command, which may take long. */
function announceLock(): Promise<void> {
  const sign: LivenessMessage = { type: 'alive', lock: self.name };
  alive ??= holding.then((held) => {
    if (held) self.postMessage(sign);
  });
  return alive;
}

/** Runs commands in arrival order, even if one has to wait for the OpenAPI documents. */
let last: Promise<void> = Promise.resolve();

self.addEventListener('message', ({ data }: MessageEvent<FromPage>) => {
  if ('type' in data) prepare(data.config);
  else
    last = last
      .then(announceLock)
      .then(() => loadDocumentsFor(data.command))
      .then(() => handle(data));
});
