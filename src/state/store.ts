// Opening, saving and changing the session. `world` is everything that the page can do to the cluster.
import { isQuiet } from '../protocol/index.ts';
import type { HttpRequest, Sent, SavedSession, TerminalAnswer, UserInput, WorldConfig } from '../protocol/index.ts';
import { configFromAddress, isAlike, withCurrentDefaults, DEFAULT_CONFIG } from './config.ts';
import { resetIdentities } from './identity.ts';
import { browserSessionStore, forgetPlayhead, notePlayhead, withNotedPlayhead } from './persistence.ts';
import { hold, playback, player, telling } from './playback.ts';
import type { WorldClient } from './worker-client.ts';
import { hooks, run, take, useWorld, worker } from './world.ts';

export { useWorld } from './world.ts';
export type { Flight, ReplayProblem, ShownStep, WorldState } from './world.ts';

const sessions = browserSessionStore();
let config: WorldConfig = DEFAULT_CONFIG;
let lastSaved: SavedSession | undefined;
/** The tab's own session could not be replayed: it stays in the database until somebody works on the one that stands in for it. */
let unreplayed: SavedSession | undefined;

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

hooks.onMoved = keepSoon;

/** Opens a world of `config`. A session whose replay throws is not a failure of the worker, but a `replayProblem`. */
async function replay(session: SavedSession | undefined, isLink = false): Promise<boolean> {
  resetIdentities();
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
  ...playback,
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
    config = withCurrentDefaults(next);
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
    hooks.onAnswers = listener;
  },
  async undo(): Promise<void> {
    hold();
    if (await run(() => worker().update({ type: 'undo' }))) await persist(true);
  },
  async fork(): Promise<void> {
    player.pause();
    if (await run(() => worker().update({ type: 'fork' }))) await persist(true);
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
