// Opens sessions and runs the page's commands, loading the code that each one needs first. An exception costs only the action that
// caused it.
//
// Only this runner recovers from exceptions. Unit tests use `WorldHost` directly, which throws, and the page logs each exception, which
// fails a browser test. Recovery therefore hides no bug from the tests. A query that throws without simulating anything undoes nothing.
import { loadAllModules, takeMissedModules } from '#lib/base/lazy-module.ts';
import type { LazyModule } from '#lib/base/lazy-module.ts';
import type { Command, Failure, Reply, SavedSession, Update, UserInput, WorldConfig } from '#protocol/index.ts';
import { EventBudgetError } from '#sim/kernel/kernel.ts';
import { WorldHost } from './host.ts';
import { needsOf } from './session/needs.ts';
import { disableInput, findFailingInput, removeInput } from './session/recovery.ts';

export interface RunnerHooks {
  /** Receives the progress of opening a session, of each seek, and of a rebuild. */
  readonly onReplayProgress: (fraction: number) => void;
  /** Receives each download. It resolves with false if it has failed. */
  readonly onDownload: (download: Promise<boolean>) => void;
}

const NOT_DOWNLOADED: Failure = { type: 'failure', what: 'notDownloaded', detail: 'part of the simulator could not be downloaded' };

/** The size of the recorded commands, in characters of JSON, at which the remaining modules are loaded so that the record can end. */
export const HISTORY_SIZE_MAX = 250_000;

const PLAYS_FORWARD: ReadonlySet<Command['type']> = new Set(['story', 'step', 'advance']);

/** A session that opens, and the inputs that were given up for that. */
interface Repair {
  readonly session: SavedSession;
  readonly removed: readonly UserInput[];
}

export class CommandRunner {
  private readonly hooks: RunnerHooks;
  private host: WorldHost | undefined;
  /**
   * The command that opened the host, and every command since. A saved session would not rebuild the host exactly, because it lacks the
   * state of the story, of open connections and of what the page has been told. Undefined once no module can be missed.
   */
  private history: Command[] | undefined = [];
  private historySize = 0;
  /** Whether the newest input has yet to be played to its end. */
  private isActionOpen = false;
  /** The virtual time at which the last replay threw. Undefined if it did not, or if no input can be the cause. */
  private replayThrownUs: number | undefined;

  constructor(hooks: RunnerHooks) {
    this.hooks = hooks;
  }

  /** Runs a command. Its reply is the same whichever modules were loaded before, and a failed download leaves the session as it was. */
  async run(command: Command): Promise<Reply> {
    let needs = needsOf(command);
    while (await this.load(needs)) {
      const replaced = command.type === 'open' ? this.host : undefined;
      const before = command.type === 'open' ? command.session : this.host?.recoveryPoint();
      const progressKey = this.host?.progressKey;
      const reply = this.attempt(command, this.hooks.onReplayProgress);
      needs = takeMissedModules();
      if (needs.length === 0) {
        const hasThrown = reply.type === 'failure' && (reply.what === 'crashed' || reply.what === 'notReplayed');
        if (hasThrown && before) return this.recover(command, before, reply, progressKey !== this.host?.progressKey);
        if (command.type !== 'open' || reply.type === 'update') this.record(command);
        if (command.type === 'open' || command.type === 'input' || command.type === 'request') this.isActionOpen = true;
        else if (command.type === 'undo' || (reply.type === 'update' && reply.quiet)) this.isActionOpen = false;
        return reply;
      }
      if (command.type === 'open') this.host = replaced;
      else this.rebuild(this.history ?? []);
    }
    return NOT_DOWNLOADED;
  }

  /** Replaces the host after an exception. Returns `failure` if no part of the session can be opened. */
  private async recover(command: Command, before: SavedSession, failure: Failure, hasSimulated: boolean): Promise<Failure> {
    const recovered = (removed: readonly UserInput[], update?: Update): Failure => {
      const error = {
        detail: failure.detail,
        command: command.type === 'open' ? { type: command.type } : command,
        session: before,
        removed,
      };
      return { ...failure, what: 'internalError', recovery: { error, ...(update && { update }) } };
    };
    const isRead = command.type === 'query' || command.type === 'save';
    if (isRead && !hasSimulated) return recovered([]);
    const broken = this.host;
    let repair: Repair | undefined =
      command.type === 'open'
        ? await this.disableNext({ session: before, removed: [] })
        : await this.withModules(() => this.repairAfter(command, before, broken?.simulatedUs ?? before.nowUs));
    while (repair) {
      const open: Command = { type: 'open', config: before.config, session: repair.session };
      const reply = await this.withModules(() => this.attempt(open, this.hooks.onReplayProgress));
      if (reply?.type === 'update') {
        this.record(open);
        this.isActionOpen = false;
        const answers = broken?.disconnectClients() ?? [];
        // An update would make the page ask the failing query again.
        const isUnchanged = isRead && repair.removed.length === 0 && answers.length === 0;
        return recovered(repair.removed, isUnchanged ? undefined : { ...reply, truncateAfter: 0, answers });
      }
      repair = await this.disableNext(repair);
    }
    return failure;
  }

  /** Removes the input that made a command throw. A command that was itself an input is not in `before`. */
  private repairAfter(command: Command, before: SavedSession, thrownUs: number): Repair {
    const found = findFailingInput(WorldHost, before, thrownUs);
    const newest = before.inputs.at(-1);
    const isPlayingNewest = this.isActionOpen && PLAYS_FORWARD.has(command.type) && newest && newest.position <= before.position;
    // If the simulation is sound, the exception came from the story or a caption of the action that is being played.
    const index = found === 'notReproduced' && isPlayingNewest ? before.inputs.length - 1 : found;
    const own = command.type === 'input' ? [command.input] : [];
    if (typeof index !== 'number') return { session: before, removed: own };
    return { session: removeInput(before, index), removed: [...before.inputs.slice(index, index + 1).map(({ input }) => input), ...own] };
  }

  /** Disables the first input that keeps a session from opening. */
  private async disableNext({ session, removed }: Repair): Promise<Repair | undefined> {
    const thrownUs = this.replayThrownUs;
    if (thrownUs === undefined) return undefined;
    const index = await this.withModules(() => findFailingInput(WorldHost, session, thrownUs));
    if (typeof index !== 'number') return undefined;
    const given = session.inputs[index];
    return given && !given.disabled ? { session: disableInput(session, index), removed: [...removed, given.input] } : undefined;
  }

  /** Repeats `work` until it misses no module. Returns undefined if a download fails. */
  private async withModules<T>(work: () => T): Promise<T | undefined> {
    for (;;) {
      const result = work();
      const missed = takeMissedModules();
      if (missed.length === 0) return result;
      if (!(await this.load(missed))) return undefined;
    }
  }

  private record(command: Command): void {
    if (!this.history) return;
    if (command.type === 'open') [this.history, this.historySize] = [[], 0];
    else this.historySize += JSON.stringify(command).length;
    this.history.push(command);
    if (this.historySize < HISTORY_SIZE_MAX) return;
    // A failed download is tried again when as much has been recorded once more.
    this.historySize = 0;
    loadAllModules().then(
      () => (this.history = undefined),
      () => undefined,
    );
  }

  private load(modules: readonly LazyModule[]): Promise<boolean> | true {
    const missing = new Set(modules.filter(({ value }) => value === undefined));
    if (missing.size === 0) return true;
    const download = Promise.all([...missing].map((module) => module.load())).then(
      () => true,
      () => false,
    );
    this.hooks.onDownload(download);
    return download;
  }

  /** Replaces a host that a missing module has stopped in the middle of a command with one that has not begun that command. */
  private rebuild(history: readonly Command[]): void {
    this.host = undefined;
    for (const [index, command] of history.entries()) {
      this.attempt(command, () => this.hooks.onReplayProgress(index / history.length));
      this.hooks.onReplayProgress((index + 1) / history.length);
    }
  }

  private attempt(command: Command, onProgress: (fraction: number) => void): Reply {
    try {
      if (command.type === 'open') return this.open(command.config, command.session, onProgress);
      return this.host ? this.host.handle(command, onProgress) : { type: 'failure', what: 'notOpen', detail: command.type };
    } catch (error) {
      return {
        type: 'failure',
        // A replay runs in a separate host, so its failure leaves the worker usable.
        what: command.type === 'open' && command.session ? 'notReplayed' : 'crashed',
        detail: error instanceof Error ? `${error.message}\n${error.stack ?? ''}` : String(error),
      };
    }
  }

  private open(config: WorldConfig, session: SavedSession | undefined, onProgress: (fraction: number) => void): Update {
    this.replayThrownUs = undefined;
    const opened = new WorldHost(config);
    try {
      const divergence = session && opened.restore(session, onProgress);
      const update = opened.fullUpdate();
      this.host = opened;
      return { ...update, ...(divergence && { divergence }) };
    } catch (error) {
      // A replay runs out of events if the session's clock is damaged.
      if (!(error instanceof EventBudgetError)) this.replayThrownUs = opened.simulatedUs;
      throw error;
    }
  }
}
