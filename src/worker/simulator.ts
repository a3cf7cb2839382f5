// The worker's side of the protocol. The simulation runs only here.
import { holdWhileAlive } from '#protocol/liveness.ts';
import { buffersOf } from './presenters/marks.ts';
import { preloadExpected, preloadFirstAction, preloadModules } from './session/preload.ts';
import { CommandRunner } from './runner.ts';
import type {
  CommandEnvelope,
  DownloadReport,
  LivenessMessage,
  PreloadRequest,
  ReplayProgressReport,
  ReplyEnvelope,
} from '#protocol/index.ts';

const PROGRESS_INTERVAL_MS = 100;
/** A seek that ends sooner than this reports no progress. */
const SEEK_DELAY_MS = 500;
/** A download that ends sooner than this is not reported. */
const DOWNLOAD_DELAY_MS = 300;
/** Leaves the page time to show an answer before more code is downloaded. */
const PRELOAD_DELAY_MS = 500;
let reportedMs = -Infinity;

function reportProgress(fraction: number): void {
  if (performance.now() - reportedMs < PROGRESS_INTERVAL_MS) return;
  reportedMs = performance.now();
  self.postMessage({ type: 'replayProgress', fraction } satisfies ReplayProgressReport);
}

const reportDownload = (isDownloading: boolean): void => self.postMessage({ type: 'download', isDownloading } satisfies DownloadReport);

async function followDownload(download: Promise<boolean>): Promise<void> {
  const timer = setTimeout(() => reportDownload(true), DOWNLOAD_DELAY_MS);
  if (!(await download)) self.postMessage('missingChunk');
  clearTimeout(timer);
  reportDownload(false);
}

const runner = new CommandRunner({ onReplayProgress: reportProgress, onDownload: (download) => void followDownload(download) });

async function handle({ id, command }: CommandEnvelope): Promise<void> {
  reportedMs = command.type === 'open' ? -Infinity : performance.now() + SEEK_DELAY_MS;
  const reply = await runner.run(command);
  const envelope: ReplyEnvelope = { id, reply };
  self.postMessage(envelope, { transfer: reply.type === 'update' ? [...buffersOf(reply.marks)] : [] });
  if (reply.type !== 'update') return;
  if (reply.outputs.some(({ exitCode }) => exitCode !== undefined)) setTimeout(() => void preloadModules(), PRELOAD_DELAY_MS);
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

/** Runs commands in arrival order, even if one has to wait for a download. */
let last: Promise<void> = Promise.resolve();

self.addEventListener('message', ({ data }: MessageEvent<CommandEnvelope | PreloadRequest>) => {
  if (data === 'commonModules') return void preloadModules();
  if ('inputs' in data) return void preloadExpected(data);

  last = last.then(announceLock).then(() => handle(data));
});
reportDownload(false);
// An import during this module's evaluation can make V8 parse the whole chunk again, for a stack trace.
queueMicrotask(() => void preloadFirstAction());
