// Runs an explainer in a cluster, as a teacher would, and marks each stop as the chapter of a demo.
//
// For a reader, the recorder runs only as far as the current stop, and forks the session to go back or to try a choice. The first picture
// therefore waits only for its own inputs, and a stop looks the same however the reader reached it.
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { Text } from '#app/lessons/lesson.ts';
import { EMPTY_MODEL, type Model, applyUpdate } from '#app/scenes/model.ts';
import { chaptersOf, isWaiting, markAt } from '#app/scenes/story/chapters.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import {
  type ChapterMark,
  type PodSummary,
  type SavedDemo,
  type SavedSession,
  type StoryFrame,
  type UserInput,
  type WorldConfig,
  isQuiet,
} from '#protocol/index.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import type { Branch, Explainer, Stop } from './explainer.ts';
import type { KnobValues } from './knobs/knob.ts';
import type { PlayedTry } from './knobs/result.ts';
import { plainText } from './markup.ts';
import { withPodNames } from './pod-names.ts';
import { NEW_PODS } from './targets.ts';

/** The cluster in which a recording is made. */
export interface RecordedCluster extends Pick<ClusterDriver, 'update'> {
  /** Boots a new cluster, and returns its state. */
  readonly boot: (config: WorldConfig) => Promise<Model>;
}

export function recordedIn(driver: Pick<ClusterDriver, 'open' | 'update'>): RecordedCluster {
  return {
    boot: async (config) => applyUpdate(EMPTY_MODEL, await driver.open(config, undefined)),
    update: (command) => driver.update(command),
  };
}

const MAX_STEPS = 100;

/** The end of everything that comes before a stop. */
export interface StopStart {
  readonly inputCount: number;
  readonly endPosition: number;
  /** A story step is on screen there. */
  readonly isAtStep: boolean;
}

/** The set-up or a stop, as it was played. */
interface Recorded extends StopStart {
  readonly branch: Branch | undefined;
  readonly marks: readonly ChapterMark[];
  /** The keys of the pods that it created. */
  readonly newPods: readonly string[];
}

export const withoutMarkup = (text: Text): Text => inEachLanguage((language) => plainText(text[language]));

/** Returns the index of the input with which a branch's lanes begin. A branch that only waits goes on with the lanes before it. */
function firstShownInput({ inputs, since }: Branch): number | undefined {
  const index = since === undefined ? inputs.findIndex((input) => !isWaiting(input)) : Math.min(since, inputs.length) - 1;
  return index < 0 ? undefined : index;
}

const isListing = (input: UserInput): boolean => input.type === 'kubectl' && input.program === undefined && input.args[0] === 'get';
const keyOfPod = ({ key }: PodSummary): string => `pods/${key}`;

/** Replaces a subject such as `pods/default/web-*` with the keys of those pods. */
function withPodsMatching(subject: string, pods: readonly PodSummary[]): readonly string[] {
  return subject.endsWith('*') ? pods.map(keyOfPod).filter((key) => key.startsWith(subject.slice(0, -1))) : [subject];
}

export class Recorder {
  private readonly explainer: Explainer;
  private readonly cluster: RecordedCluster;
  private config: WorldConfig | undefined;
  /** The set-up, and then the stops. */
  private recorded: Recorded[] = [];
  private model = EMPTY_MODEL;
  private frame: StoryFrame | undefined;

  constructor(explainer: Explainer, cluster: RecordedCluster) {
    this.explainer = explainer;
    this.cluster = cluster;
  }

  get marks(): readonly ChapterMark[] {
    return this.recorded.flatMap(({ marks }) => marks);
  }

  /** The mark of an empty chapter that begins where the recording ends. */
  get endMark(): ChapterMark {
    return markAt(this.model.inputs, this.model);
  }

  /** The position at which the last recorded stop begins. */
  get lastStartPosition(): number {
    return this.recorded.at(-2)?.endPosition ?? 0;
  }

  /** The position after the inputs that only prepare the last recorded stop, if it has any. A reader finds these done. */
  get lastPreparedPosition(): number | undefined {
    const { since = 1 } = this.recorded.at(-1)?.branch ?? {};
    const action = this.model.inputs[this.lastMark?.fromInput ?? -1];
    // Before a command that only lists objects, the changes are what the stop shows.
    const isPrepared = since > 1 && action !== undefined && !isListing(action.input) && action.position > this.lastStartPosition;
    return isPrepared ? action.position : undefined;
  }

  /** Returns the position at which a stop ends, if the stops that were recorded after it only play its story on. */
  continuedFrom(index: number): number | undefined {
    const [own, ...later] = this.recorded.slice(index + 1);
    return later.every(({ inputCount }) => inputCount === own?.inputCount) ? own?.endPosition : undefined;
  }

  get lastEndPosition(): number {
    return this.recorded.at(-1)?.endPosition ?? 0;
  }

  /** The mark of the last recorded stop. */
  get lastMark(): ChapterMark | undefined {
    return this.recorded.at(-1)?.marks[0];
  }

  get newPods(): readonly string[] {
    return this.recorded.at(-1)?.newPods ?? [];
  }

  /** Describes the last recorded stop as a try with some values of its knobs. */
  lastTry(values: KnobValues): PlayedTry {
    return { values, model: this.model, fromPosition: this.lastStartPosition, fromInput: this.lastMark?.fromInput };
  }

  /**
   * Leaves the cluster at the end of a stop, with no future. Only the stops that differ from the last recording are played.
   *
   * Example: after `recordThrough(3)`, `recordThrough(2, other)` goes back to the end of stop 1, and plays that branch of stop 2.
   *
   * @param stops takes the place of the explainer's, if the reader has chosen another thing or has added actions
   */
  async recordThrough(lastIndex: number, lastBranch?: Branch, stops = this.explainer.stops): Promise<void> {
    const wanted = stops.slice(0, lastIndex + 1).map((stop, index) => {
      const chosen = index === lastIndex ? lastBranch : undefined;
      return { stop, branch: chosen ?? stop.branches[0] };
    });
    await this.bootIfOther(wanted.at(-1)?.branch.config ?? this.explainer.config);

    const firstChanged = wanted.findIndex(({ branch }, index) => this.recorded[index + 1]?.branch !== branch);
    const keptStops = firstChanged < 0 ? wanted.length : firstChanged;

    this.recorded = this.recorded.slice(0, keptStops + 1);
    const last = this.recorded.at(-1);
    if (last) await this.rewindTo(last);
    else this.keep(undefined, await this.give(this.explainer.setup), []);

    for (const { stop, branch } of wanted.slice(keptStops)) await this.recordStop(stop, branch);
  }

  /** Plays a stop in another way in a cluster that already has the whole demo, from the input with which the stop begins. */
  async recordInPlace(stop: Stop, branch: Branch, model: Model, start: StopStart): Promise<void> {
    this.model = model;
    this.recorded = [];
    await this.rewindTo(start);
    this.keep(undefined, [], []);
    await this.recordStop(stop, branch);
  }

  private async bootIfOther(config: WorldConfig): Promise<void> {
    if (config === this.config) return;

    this.model = await this.cluster.boot(config);
    this.config = config;
    this.frame = undefined;
    this.recorded = [];
  }

  private async update(command: Parameters<RecordedCluster['update']>[0]): Promise<void> {
    const update = await this.cluster.update(command);
    this.model = applyUpdate(this.model, update);
    this.frame = update.story;
  }

  private async rewindTo({ inputCount, endPosition, isAtStep }: StopStart): Promise<void> {
    await this.update({ type: 'seek', to: { position: endPosition } });

    // A fork here would keep an input that was given at this very position.
    if (this.model.inputs[inputCount]?.position === endPosition) await this.update({ type: 'seek', to: { beforeInput: inputCount } });

    await this.update({ type: 'fork' });
    if (isAtStep) await this.update({ type: 'story', move: 'snap', playing: false });
  }

  private keep(branch: Branch | undefined, marks: readonly ChapterMark[], newPods: readonly string[]): void {
    const { inputs, position } = this.model;
    this.recorded.push({ branch, marks, newPods, inputCount: inputs.length, endPosition: position, isAtStep: this.frame !== undefined });
  }

  /** Plays the running story to the step with a caption code, or to its outcome. */
  private async playTo(code: string | undefined): Promise<void> {
    const passed: string[] = [];
    while (passed.length < MAX_STEPS && this.model.inputs.length > 0 && !this.frame?.result) {
      await this.update({ type: 'story', move: code ? 'next' : 'result', playing: false });
      passed.push(this.frame?.caption.code ?? '');
      if (passed.at(-1) === code) return;
    }
    if (code) throw new Error(`the story in ${this.explainer.id} has no step ${code}, only ${passed.join(', ')}`);
  }

  /** Plays inputs, and returns a mark for each action that keeps it from being a chapter of its own. */
  private async give(inputs: readonly UserInput[], until?: string): Promise<readonly ChapterMark[]> {
    const marks: ChapterMark[] = [];
    for (const [index, input] of inputs.entries()) {
      if (index > 0) await this.playTo(undefined);
      await this.update({ type: 'input', input: withPodNames(input, this.model) });

      const action = isQuiet(input) ? undefined : chaptersOf(this.model.inputs).at(-1);
      if (action) marks.push({ ...action.mark, joined: true });
    }

    await this.playTo(until);
    return marks;
  }

  private async recordStop({ name, poll, text, isDeeper }: Stop, branch: Branch): Promise<void> {
    const oldUids = new Set([...this.model.pods.values()].map(({ uid }) => uid));
    const start = this.endMark;
    const ownInput = firstShownInput(branch);
    const fromInput = ownInput === undefined ? undefined : this.model.inputs.length + ownInput;
    const actions = await this.give(branch.inputs, branch.until);
    const shownPods = [...this.model.pods.values()].filter(({ namespace }) => branch.scene.system || !isSystemNamespace(namespace));
    const newPods = shownPods.filter(({ uid }) => !oldUids.has(uid)).map(keyOfPod);

    const beginsWithAction = branch.inputs[0] !== undefined && !isQuiet(branch.inputs[0]);
    const [anchor = start, ...joined] = beginsWithAction ? actions : [start, ...actions];
    const mark: ChapterMark = {
      ...anchor,
      joined: undefined,
      ...withPodNames(branch.scene, this.model),
      ...(poll && { question: poll.question, options: poll.options, right: poll.right }),
      ...((isDeeper || !text) && { deeper: true }),
      fromInput,
      name,
      closing: withoutMarkup(branch.says),
      subject: withPodNames(branch.subject, this.model).flatMap((id) => (id === NEW_PODS ? newPods : withPodsMatching(id, shownPods))),
      check: JSON.stringify(withPodNames(branch.goal, this.model)),
    };
    this.keep(branch, [mark, ...joined], newPods);
  }
}

const OTHER_CHOICES: Text = { en: 'Other choices to discuss:', 'zh-CN': '还可以讨论其他选择：' };

/** A class sees only a stop's first branch, so the teacher's note lists the others with their results. */
function noteWithChoices({ text, note = text, branches: [, ...others] }: Stop): Text | undefined {
  if (others.length === 0) return note && withoutMarkup(note);

  const noteIn = (language: keyof Text): string => {
    const choices = others.map(({ label, says }) => `• ${label?.[language] ?? ''} → ${says[language]}`);
    return [note?.[language], '', OTHER_CHOICES[language], ...choices].join('\n').trim();
  };
  return withoutMarkup(inEachLanguage(noteIn));
}

/** Adds the parts that a reader finds in the article to the recorded marks. */
function demoOf({ id, title, question, answer, table, stops }: Explainer, recorded: readonly ChapterMark[]): SavedDemo {
  const chapterMarks = recorded.filter(({ joined }) => !joined);
  const marks = recorded.map((mark) => {
    const stop = stops[chapterMarks.indexOf(mark)];
    return stop ? { ...mark, note: noteWithChoices(stop), lines: stop.branches[0].lines } : mark;
  });

  const summary = { title: question, text: withoutMarkup(answer), table: table?.map((row) => row.map(withoutMarkup)) };
  return { title: title ?? question, readyId: id, locked: true, marks, summary };
}

type DemoCluster = Omit<ClusterDriver, 'query'>;

/** Returns the session of an explainer's demo, from the cluster in which its last stop has been recorded. */
export async function saveDemo(explainer: Explainer, marks: readonly ChapterMark[], cluster: DemoCluster): Promise<SavedSession> {
  // Save the demo at its start, so that its ending is not visible while it opens.
  const first = (await cluster.save()).inputs[explainer.setup.length];
  if (first) await cluster.update({ type: 'seek', to: { position: first.position } });
  return { ...(await cluster.save()), demo: demoOf(explainer, marks) };
}

/** Records a whole explainer, and returns the session of its demo. */
export async function recordDemo(explainer: Explainer, cluster: DemoCluster): Promise<SavedSession> {
  const recorder = new Recorder(explainer, recordedIn(cluster));
  await recorder.recordThrough(explainer.stops.length - 1);
  return saveDemo(explainer, recorder.marks, cluster);
}
