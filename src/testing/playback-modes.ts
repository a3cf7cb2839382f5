// Follows one run of the cluster in every way of playing it, so that their verdicts can be compared.
import type { Feedback, LocalLine } from '#app/lessons/feedback/verdict.ts';
import type { TaskContext } from '#app/lessons/goals/check.ts';
import type { Lesson } from '#app/lessons/lesson.ts';
import { TaskPlayback } from '#app/lessons/playback-rules.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import type { Answer, StoryFrame, UserInput } from '#protocol/index.ts';
import type { Moment } from '#app/state/clusters/cluster.ts';
import type { Verdict } from '#app/state/player.ts';

const STEPS_MAX = 150;

type Mode = (rules: TaskPlayback, playhead: Moment, isAtRest: boolean) => Promise<Verdict>;

/** The calls that the page makes after a story step. Its timer also checks the goal, unless the steps come too quickly. */
const MODES: Readonly<Record<string, Mode>> = {
  async playing(rules, playhead, isAtRest) {
    const verdict = await rules.afterStep(playhead, isAtRest);
    await rules.check(verdict === 'play', playhead);
    return verdict;
  },
  '×256': (rules, playhead, isAtRest) => rules.afterStep(playhead, isAtRest),
  async skipping(rules, playhead, isAtRest) {
    const verdict = await rules.afterStep(playhead, isAtRest);
    // The timer takes a skip for a pause, and fires at some of its steps.
    if (playhead.position % 2 === 0) await rules.check(false, playhead);
    return verdict;
  },
  async stepping(rules, playhead, isAtRest) {
    await rules.afterStep(playhead, false);
    await rules.check(false, playhead);
    return rules.solvedAt ? 'hold' : isAtRest ? rules.afterStep(playhead, true) : 'play';
  },
};

/** This mode checks the goal only after story steps, as `playLesson` does. */
const UNAIDED_MODE = '×256';

/** One action, as a student sees it whom the page's timer does not help. */
export interface PlayedAction {
  /** The steps until playback stopped. */
  readonly frames: readonly StoryFrame[];
  readonly isEndless: boolean;
  /** Playback stopped short of the goal, and only the other modes went on. */
  readonly isStalled: boolean;
}

export class PlaybackModes {
  /** The rules of plain playing. */
  readonly playing: TaskPlayback;
  private readonly modes: readonly { readonly name: string; readonly follow: Mode; readonly rules: TaskPlayback }[];
  private readonly driver: ClusterDriver;
  /** The modes ask the same questions at each moment, so they share the answers. */
  private readonly answers = new Map<string, Promise<Answer>>();

  constructor(lesson: Lesson, at: number, driver: ClusterDriver, context: () => TaskContext) {
    const query = ((asked) => {
      const key = JSON.stringify(asked);
      if (!this.answers.has(key)) this.answers.set(key, driver.query(asked));
      return this.answers.get(key);
    }) as ClusterDriver['query'];

    this.driver = driver;
    this.modes = Object.entries(MODES).map(([name, follow]) => ({ name, follow, rules: new TaskPlayback(lesson, at, { query }, context) }));
    this.playing = this.modes[0]?.rules as TaskPlayback;
  }

  /** Gives an input, and plays until every mode has stopped, or with `toOutcome` at most to the first outcome. */
  async play(input: UserInput | undefined, toOutcome = false): Promise<PlayedAction> {
    if (input) await this.driver.update({ type: 'input', input });
    for (const { rules } of this.modes) rules.forget(input);

    const unaided = this.modes.find(({ name }) => name === UNAIDED_MODE);
    const frames: StoryFrame[] = [];
    let isStalled = false;
    let moving = this.modes;
    const isUnaidedMoving = (): boolean => moving.some((mode) => mode === unaided);

    for (let step = 0; step < STEPS_MAX && moving.length > 0; step++) {
      if (!isUnaidedMoving() && !toOutcome) isStalled = unaided?.rules.solvedAt === undefined;

      const { story, position, nowUs, quiet } = await this.driver.update({ type: 'story', move: 'next', playing: true });
      this.answers.clear();
      if (story && isUnaidedMoving()) frames.push(story);
      if (quiet && toOutcome) return { frames, isEndless: false, isStalled };

      const verdicts: Verdict[] = [];
      for (const { follow, rules } of moving) verdicts.push(await follow(rules, { position, atUs: nowUs }, quiet));
      moving = moving.filter((_mode, index) => verdicts[index] === 'play');
    }
    return { frames, isEndless: isUnaidedMoving(), isStalled };
  }

  /** Checks the goal while paused, and returns the names of the modes that have accepted it. */
  async accepting(): Promise<readonly string[]> {
    for (const { rules } of this.modes) await rules.check(false);
    return this.modes.filter(({ rules }) => rules.solvedAt).map(({ name }) => name);
  }

  async agree(): Promise<boolean> {
    return [0, this.modes.length].includes((await this.accepting()).length);
  }

  async feedback(localLine?: LocalLine): Promise<Feedback | undefined> {
    await this.playing.check(false);
    return this.playing.feedback({ localLine });
  }
}
