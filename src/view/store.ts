import { create } from 'zustand';
import { Abandoned, WorldClient, WorldFailure } from '../worker/client.ts';
import type { WorkerLike } from '../worker/client.ts';
import { isQuiet } from '../worker/protocol.ts';
import type {
  Divergence,
  Granularity,
  HttpRequest,
  Narration,
  Sent,
  SavedSession,
  TerminalAnswer,
  Update,
  UserInput,
  WorldConfig,
} from '../worker/protocol.ts';
import { configFromAddress, isAlike, DEFAULT_CONFIG } from './config.ts';
import { MarkStore } from './mark-store.ts';
import { EMPTY_MODEL, applyUpdate } from './model.ts';
import type { Model } from './model.ts';
import { browserSessionStore, forgetPlayhead, notePlayhead, withNotedPlayhead } from './persistence.ts';
import { Player, paceOf } from './player.ts';
import type { Pace, Told } from './player.ts';
import { isAutoscaled, restHorizonUs } from './rest.ts';
import { readStored, writeStored } from './storage.ts';
import { Telling } from './telling.ts';
import type { Weight } from './telling.ts';
import { takeWorker } from './world-worker.ts';

/** The messages that are being shown travelling, since when and for how long (wall clock). */
export interface Flight {
  readonly ids: readonly number[];
  readonly count: number;
  readonly startedMs: number;
  readonly durationMs: number;
}

/** Why the page does not show a saved session as it was. `failed`: the replay threw, and another session is open in its place. */
export type ReplayProblem =
  | ({ readonly kind: 'diverged' } & Divergence)
  | { readonly kind: 'failed'; readonly session: SavedSession; readonly isLink: boolean };

export interface WorldState {
  /** opening: the world boots or a session is replayed; dead: the worker died and nothing is lost; see `restart`. */
  readonly status: 'opening' | 'ready' | 'dead';
  /** What failed last, as a code for i18n with the technical detail, until dismissed. */
  readonly failure: { readonly code: string; readonly detail: string } | undefined;
  readonly model: Model;
  /** Mutable; follow `marksVersion`. */
  readonly marks: MarkStore;
  readonly marksVersion: number;
  /** What is told: the stage has it in focus. */
  readonly flight: Flight | undefined;
  /** While playing: what passes by beside it, and the sentence that goes on being told. */
  readonly passing: Flight | undefined;
  readonly told: Narration | undefined;
  readonly playing: boolean;
  /** Somebody has stopped or stepped the world: requests from outside wait until it is moved. */
  readonly held: boolean;
  /** Why playing stopped last. */
  readonly stopped: 'asked' | 'quiet' | 'failed';
  readonly pace: Pace;
  readonly granularity: Granularity;
  /** A command is under way that takes long enough to say so (opening, until quiet, seeking far). */
  readonly busy: boolean;
  readonly restored: boolean;
  readonly replayProblem: ReplayProblem | undefined;
  /** The worker has answered nothing for seconds although it was asked: it computes, or is stuck. */
  readonly slow: boolean;
  /** Virtual time that the last move let pass. */
  readonly skippedUs: number;
}

const STEP_HORIZON_US = 600_000_000;
const STEP_SHOW_MS = 600;

/** The chosen speed outlives a reload; who comes another day begins at the usual one. */
const PACE = 'pace';

export const useWorld = create<WorldState>(() => ({
  status: 'opening',
  failure: undefined,
  model: EMPTY_MODEL,
  marks: new MarkStore(),
  marksVersion: 0,
  flight: undefined,
  passing: undefined,
  told: undefined,
  playing: false,
  held: false,
  stopped: 'asked',
  pace: paceOf(readStored(PACE, 'tab') ?? ''),
  granularity: 'message',
  busy: true,
  restored: false,
  replayProblem: undefined,
  slow: false,
  skippedUs: 0,
}));

const sessions = browserSessionStore();
let config: WorldConfig = DEFAULT_CONFIG;
let client: WorldClient | undefined;
let lastSaved: SavedSession | undefined;
/** The tab's own session could not be replayed: it stays in the database until somebody works on the one that stands in for it. */
let unreplayed: SavedSession | undefined;

function worker(): WorldClient {
  client ??= new WorldClient({
    create: () => takeWorker() as unknown as WorkerLike,
    onDeath: (detail) => {
      player.pause('failed');
      useWorld.setState({ status: 'dead', busy: false, failure: { code: 'workerDied', detail } });
    },
    onSlow: (slow) => useWorld.setState({ slow }),
  });
  return client;
}

/** Who carries answers to clients outside of the page. */
let hearAnswers: (answers: readonly TerminalAnswer[]) => void = () => undefined;

/** Takes an update over into the page's state; `showMs` is how long its messages are seen travelling, `passes`: beside what is told. */
function take(update: Update, showMs: number, passes = false): Update {
  const { model, marks, flight, told } = useWorld.getState();
  if (update.truncateAfter !== undefined) marks.truncate(update.truncateAfter);
  marks.append(update.marks, update.actors);
  // Behind a jump the messages of the moment have arrived already.
  const [startedMs, durationMs] = update.full ? [0, STEP_SHOW_MS] : [performance.now(), showMs];
  const began = update.beat.length > 0 && durationMs > 0 ? { ids: update.beat, count: update.beatCount, startedMs, durationMs } : undefined;
  // What a client outside asks meanwhile does not cut short what is being shown.
  const isKept = passes || (update.position === model.position && !update.full);
  useWorld.setState({
    model: applyUpdate(model, update),
    marksVersion: marks.version,
    flight: (passes ? undefined : began) ?? (isKept ? flight : undefined),
    passing: passes ? began : undefined,
    told: passes ? told : update.narration,
    status: 'ready',
    skippedUs: update.full ? 0 : update.nowUs - model.nowUs,
  });
  keepSoon();
  if (update.answers) hearAnswers(update.answers);
  return update;
}

const telling = new Telling();

/** Puts what playing has brought before the viewer; a single beat for as long as what it says needs. */
function tell(update: Update, { isTold, beats }: Weight = { isTold: true, beats: 1 }): Told {
  take(update, showMsOf(), !isTold);
  return { quiet: update.quiet, beats: update.beatCount > 0 ? beats : 0 };
}

const player = new Player(
  {
    async step(granularity, horizonUs) {
      const update = await worker().update({ type: 'step', granularity, background: false, horizonUs });
      return tell(update, update.narration && telling.weigh(update.narration));
    },
    advance: async (us, maxMessages) => tell(await worker().update({ type: 'advance', us, maxMessages })),
    schedule(callback, ms) {
      if (ms > 0) {
        const timer = setTimeout(callback, ms);
        return () => clearTimeout(timer);
      }
      const frame = requestAnimationFrame(callback);
      return () => cancelAnimationFrame(frame);
    },
    nowMs: () => performance.now(),
    isAtRest: () => useWorld.getState().model.quiet,
    restHorizonUs() {
      const { model } = useWorld.getState();
      return model.quiet ? STEP_HORIZON_US : restHorizonUs(model.inputs, model.nowUs, isAutoscaled(model.objects));
    },
    // Where playing stops, the playhead's own message is what is told.
    onPlaying: (playing, stopped) =>
      useWorld.setState(({ passing, flight, model }) =>
        playing ? { playing, held: false } : { playing, stopped, flight: passing ?? flight, passing: undefined, told: model.narration },
      ),
  },
  () => useWorld.getState().pace,
);

/** A message is seen travelling for most of its beat; in a blur of beats only marks and counts change. */
function showMsOf(): number {
  if (player.isHurried) return 0;
  const { mode, speed } = useWorld.getState().pace;
  return mode === 'beats' ? Math.min(STEP_SHOW_MS, STEP_SHOW_MS / speed) : 120;
}

/** Runs one command; failures become `failure` in the state and end playing, never an exception in the page. */
async function run(work: () => Promise<Update>, showMs = 0): Promise<boolean> {
  useWorld.setState({ busy: true });
  try {
    take(await work(), showMs);
    useWorld.setState({ busy: false });
    return true;
  } catch (error) {
    // The visitor stopped the worker that was asked; its successor is opening.
    if (error instanceof Abandoned) return false;
    const code = error instanceof WorldFailure ? error.what : 'workerDied';
    useWorld.setState({ busy: false, failure: { code, detail: error instanceof Error ? error.message : String(error) } });
    return false;
  }
}

/** A person takes the world into the hand. */
function hold(): void {
  player.pause();
  useWorld.setState({ held: true });
}

/** `worked`: because of something that a person did. */
async function persist(worked = false): Promise<void> {
  if (useWorld.getState().status !== 'ready') return;
  lastSaved = await worker().save();
  if (worked) unreplayed = undefined;
  if (unreplayed) return;
  // Unless the playhead has moved on meanwhile.
  if ((await sessions.save(lastSaved, worked)) && useWorld.getState().model.position === lastSaved.position) forgetPlayhead();
}

const KEEP_MS = 700;
let keeping: ReturnType<typeof setTimeout> | undefined;
/** Keeps the playhead soon after it moved: a reload comes back to where the visitor was. */
function keepSoon(): void {
  keeping ??= setTimeout(() => {
    keeping = undefined;
    persist().catch(() => undefined);
  }, KEEP_MS);
}

/** Opens a world of `config`. A session whose replay throws is not a failure of the worker, but a `replayProblem`. */
async function replay(session: SavedSession | undefined, isLink = false): Promise<boolean> {
  const ok = await run(async () => {
    const update = await worker().open(config, session);
    useWorld.setState({ replayProblem: update.divergence && { kind: 'diverged', ...update.divergence } });
    return update;
  });
  if (ok || !session || useWorld.getState().failure?.code !== 'notReplayed') return ok;
  useWorld.setState({ failure: undefined });
  // Its configuration may be what was wrong.
  config = configFromAddress() ?? DEFAULT_CONFIG;
  if (!isLink) unreplayed = session;
  await (isLink ? world.open() : replay(undefined));
  // If the visitor's own session has failed as well, that is what they need to hear.
  if (!isLink || !unreplayed) useWorld.setState({ replayProblem: { kind: 'failed', session, isLink } });
  return false;
}

/** Everything that the page can do to the world. */
export const world = {
  /** Opens a given session (a link), else the kept one, else a new world of the wanted shape. */
  async open(given?: SavedSession, wanted?: WorldConfig): Promise<void> {
    // The worker loads while the kept session is being read.
    worker();
    const stored = given ? undefined : await sessions.load();
    const kept = given ?? (stored && withNotedPlayhead(stored));
    // A link that asks for another cluster than the kept one gets what it asks for.
    const session = given || !wanted || (kept && isAlike(kept.config, wanted)) ? kept : undefined;
    config = session?.config ?? wanted ?? config;
    if (!(await replay(session, given !== undefined))) return;
    useWorld.setState({ restored: session !== undefined && session.inputs.length > 0 });
    lastSaved = session;
  },
  /** What the world was made of. */
  get config(): WorldConfig {
    return config;
  },
  /** A new world, empty or of another shape. */
  async reset(next: WorldConfig = config): Promise<void> {
    player.pause();
    config = { ...next, ...(DEFAULT_CONFIG.addons && { addons: DEFAULT_CONFIG.addons }) };
    useWorld.getState().marks.clear();
    if (await replay(undefined)) await persist(true);
    useWorld.setState({ restored: false });
  },
  /** Keeps the session for `comeBack`; the next ones do not touch it. */
  async setAside(): Promise<void> {
    if (useWorld.getState().status === 'ready') await sessions.setAside(unreplayed ?? (await worker().save()));
  },
  /** The session that was set aside, else a new one. */
  async comeBack(): Promise<void> {
    player.pause();
    const session = await sessions.takeBack();
    config = session?.config ?? DEFAULT_CONFIG;
    useWorld.getState().marks.clear();
    if (await replay(session)) await persist(true);
    else if (session) await sessions.save(session, true);
  },
  /** After the worker died, or to stop what takes too long: a new one, with the session as it was last kept. */
  async restart(): Promise<void> {
    player.pause();
    worker().restart();
    useWorld.getState().marks.clear();
    useWorld.setState({ status: 'opening', failure: undefined, flight: undefined });
    const session = lastSaved ?? (await sessions.load());
    await replay(session);
  },
  async input(input: UserInput, thenPlay = true): Promise<boolean> {
    if (!isQuiet(input)) telling.restart();
    const ok = await run(() => worker().input(input));
    if (ok) await persist(!isQuiet(input));
    if (ok && thenPlay) player.play();
    return ok;
  },
  /**
   * A request of a client outside of the page. It is answered at once and sets the world going, as an input of the page does,
   * but not while somebody holds it. Returns true if what it did waits to be shown until they go on.
   */
  async request(connection: string, http: HttpRequest): Promise<boolean> {
    const { model, held } = useWorld.getState();
    take(await worker().update({ type: 'request', connection, http }), 0);
    const isGiven = useWorld.getState().model.inputs.length > model.inputs.length;
    if (isGiven && !held) player.play();
    return isGiven && held;
  },
  /** A client outside of the page sends something on what it has open. */
  async sendOn(connection: string, sent: Sent): Promise<void> {
    take(await worker().update({ type: 'send', connection, sent }), 0);
    if (!useWorld.getState().held) player.play();
  },
  /** A client outside of the page has gone. */
  async hangUp(connection: string): Promise<void> {
    take(await worker().update({ type: 'hangUp', connection }), 0);
  },
  onAnswers(listener: (answers: readonly TerminalAnswer[]) => void): void {
    hearAnswers = listener;
  },
  async undo(): Promise<void> {
    hold();
    if (await run(() => worker().update({ type: 'undo' }))) await persist(true);
  },
  async step(granularity: Granularity = useWorld.getState().granularity): Promise<void> {
    hold();
    // After a leap to rest nothing travels any more, and the stage is as quiet as the cluster.
    await run(
      () => worker().update({ type: 'step', granularity, background: false, horizonUs: STEP_HORIZON_US }),
      granularity === 'quiet' ? 0 : STEP_SHOW_MS,
    );
  },
  async stepBack(granularity: Granularity = useWorld.getState().granularity): Promise<void> {
    hold();
    await run(() => worker().update({ type: 'stepBack', granularity, background: false }));
  },
  async seek(to: { readonly position: number } | { readonly timeUs: number } | { readonly messageId: number }): Promise<void> {
    hold();
    await run(() => worker().update({ type: 'seek', to }));
  },
  async fork(): Promise<void> {
    player.pause();
    if (await run(() => worker().update({ type: 'fork' }))) await persist(true);
  },
  play(): void {
    player.play();
  },
  /** Plays as fast as it goes until all is at rest. */
  hurry(): void {
    player.hurry();
  },
  pause(): void {
    hold();
  },
  toggle(): void {
    if (player.isPlaying) hold();
    else player.play();
  },
  setPace(pace: Pace): void {
    writeStored(PACE, `${pace.mode} ${pace.speed}`, 'tab');
    useWorld.setState({ pace });
  },
  setGranularity(granularity: Granularity): void {
    useWorld.setState({ granularity });
  },
  dismissFailure(): void {
    useWorld.setState({ failure: undefined });
  },
  /** The session as it is now, for a link. */
  save: (): Promise<SavedSession> => worker().save(),
  query: ((query) => worker().query(query)) as WorldClient['query'],
  /** Saves the playhead; call when the page is hidden. */
  keep: () => persist(),
  /** The page is closing and may not live until the database has written. */
  leave(): void {
    if (useWorld.getState().status === 'ready' && !unreplayed) notePlayhead(useWorld.getState().model);
  },
};
