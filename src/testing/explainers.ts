// Checks an explainer: its form, and every stop and choice in a cluster.
import { findClosingProblem, parseCheck } from '#app/explainers/closing.ts';
import { EXPLAINER_IDS } from '#app/explainers/contents.ts';
import { type Branch, type Explainer, type Stop, paragraphsOf } from '#app/explainers/explainer.ts';
import { conditionsOf } from '#app/explainers/knobs/turn-parts.ts';
import { plainText, spansOf } from '#app/explainers/markup.ts';
import { Recorder, recordedIn, saveDemo } from '#app/explainers/recorder.ts';
import { checkGoal } from '#app/lessons/goals/check.ts';
import { lastError } from '#app/lessons/run/problem.ts';
import { EMPTY_MODEL, type Model, applyUpdate } from '#app/scenes/model.ts';
import { chaptersOf } from '#app/scenes/story/chapters.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import type { SavedSession, UserInput } from '#protocol/index.ts';
import { hostDriver } from '#server/host-driver.ts';
import { isPlacementNote } from '#worker/diagnosis/scheduling/placement-notes.ts';

/** About three minutes, with time to look at the pictures. */
const WORDS = { min: 120, max: 560 };

const trimmedLines = (text: string): readonly string[] => text.split('\n').map((line) => line.trim());
const fileTextsOf = (input: UserInput): readonly string[] => {
  if (input.type === 'kubectl') return input.files.map(({ text }) => text);
  return input.type === 'schedulerConfigure' ? [input.yaml] : [];
};

/** Whether every line that a branch quotes, apart from comments, is in one file that the cluster has been given. */
function quotesUsedFile({ lines, inputs }: Branch, earlier: readonly UserInput[]): boolean {
  if (lines === undefined) return true;

  const quoted = trimmedLines(lines).filter((line) => !line.startsWith('#'));
  return [...earlier, ...inputs].flatMap(fileTextsOf).some((text) => quoted.every((line) => trimmedLines(text).includes(line)));
}

function targetsIn(markup: string): string {
  const targets = spansOf(markup).flatMap((span) => (span.type === 'name' ? span.targets : []));
  return [...new Set(targets)].toSorted().join();
}

/** Lists the rules of the form that an explainer breaks. */
export function formProblems(explainer: Explainer): readonly string[] {
  const { answer, setup, stops, quiz, wordings } = explainer;
  const paragraphs = paragraphsOf(explainer);
  const sentences = plainText(answer.en).split(/[.?!][”)]?\s/).length;
  const words = [answer, ...paragraphs.map(({ text }) => text)].flatMap(({ en }) => plainText(en).split(' ')).length;
  const inputsBefore = (index: number): readonly UserInput[] => [
    ...setup,
    ...stops.slice(0, index).flatMap(({ branches }) => branches[0].inputs),
  ];

  const knobSets = stops.flatMap(({ knobSet }) => knobSet ?? []);
  const knobNames = knobSets.flatMap(({ knobs }) => knobs.map(({ name }) => name));
  const cells = (explainer.table ?? []).flat().flatMap((cell) => Object.values(cell));
  const linkedTopics = cells.flatMap(spansOf).flatMap((span) => (span.type === 'topic' ? span.id : []));

  const rules = {
    'the answer has two or three sentences': sentences >= 2 && sentences <= 3,
    'there are three to seven paragraphs': paragraphs.length >= 3 && paragraphs.length <= 7,
    [`there are ${WORDS.min} to ${WORDS.max} words (now ${words})`]: words >= WORDS.min && words <= WORDS.max,
    'the thumbnail names a paragraph': explainer.thumbnail <= paragraphs.length,
    'the table links only to explainers': linkedTopics.every((id) => EXPLAINER_IDS.includes(id)),
    'there are other wordings': Object.values(wordings).every(({ length }) => length > 0),
    'a paragraph has a choice or knobs': paragraphs.some(({ branches, knobSet }) => branches.length > 1 || knobSet),
    'a stop with knobs has a paragraph and inputs, and no choices': stops.every(
      ({ knobSet, text, branches }) => !knobSet || (text && branches.length === 1 && branches[0].inputs.length > 0),
    ),
    'the last result of a stop with knobs has no condition': knobSets.every(({ results }) => {
      const last = results.at(-1);
      return last !== undefined && last.seen === undefined && last.goal === undefined;
    }),
    'each condition of a turn has a part': knobSets.every(
      ({ turn }) => !turn || [...conditionsOf(turn).keys()].join() === Object.keys(turn.parts).join(),
    ),
    'no two knobs have the same name': new Set(knobNames).size === knobNames.length,

    'each branch of a choice has a label': stops.every(({ branches }) => branches.length === 1 || branches.every(({ label }) => label)),
    'a stop has a question for the class': stops.some(({ poll }) => poll?.options[poll.right] !== undefined),
    'each wrong option of a poll has its reason': stops.every(({ poll }) => !poll || poll.whyNot.length === poll.options.length - 1),
    'the closing question names a paragraph': quiz.stop <= paragraphs.length,
    'the last stop ends at an outcome': stops.at(-1)?.branches[0].until === undefined,
    'the closing question has one right option of three or more':
      quiz.options.length >= 3 && quiz.options.filter(({ right }) => right).length === 1,
    'all languages name the same things': paragraphs.every(({ text }) =>
      Object.values(text).every((each) => targetsIn(each) === targetsIn(text.en)),
    ),
    'quoted lines are in a file that was used': stops.every(({ branches }, index) =>
      branches.every((each) => quotesUsedFile(each, inputsBefore(index))),
    ),
  };
  return Object.entries(rules).flatMap(([rule, holds]) => (holds ? [] : `Broken rule: ${rule}`));
}

export async function placementNoteCodes(cluster: ClusterDriver): Promise<readonly (string | undefined)[]> {
  const { findings } = await cluster.query<'findings'>({ type: 'findings' });
  return findings.filter(isPlacementNote).map(({ cause }) => cause?.code);
}

interface PlayedExplainer {
  /** The stops and choices whose goal or subject fails. */
  readonly problems: readonly string[];
  /** The demo of the stops, each with its first choice. */
  readonly demo: SavedSession;
}

/** Plays every stop and choice as a reader does. `onPlayed` sees the end of each. */
export async function playExplainer(
  explainer: Explainer,
  onPlayed?: (place: string, recorder: Recorder, cluster: ClusterDriver, branch: Branch) => Promise<void>,
  cluster = hostDriver(),
): Promise<PlayedExplainer> {
  let model = EMPTY_MODEL;
  const send: ClusterDriver['update'] = async (command) => {
    const update = await cluster.update(command);
    model = applyUpdate(model, update);
    return update;
  };
  const recorder = new Recorder(explainer, { boot: async (config) => (model = await recordedIn(cluster).boot(config)), update: send });

  async function problemAt(index: number): Promise<string | undefined> {
    const chapters = chaptersOf(model.inputs, recorder.marks);
    const mark = chapters[index]?.mark;
    if (!mark || chapters.length !== index + 1) return 'the stop is not one chapter';

    const fromPosition = model.inputs[chapters[index]?.inputIndex ?? -1]?.position ?? 0;
    const problem = await findClosingProblem(mark, cluster, model, fromPosition);
    if (problem?.code !== 'unmet') return problem && JSON.stringify(problem);

    const { culprit, finding } = await checkGoal(parseCheck(problem.detail) ?? [], cluster, { setupInputs: 0, fromPosition });
    return JSON.stringify({ unmet: culprit, finding, lastError: await lastError(cluster) });
  }

  const problems: string[] = [];
  const restartsOf = ({ pods }: Model): ReadonlyMap<string, number> =>
    new Map([...pods.values()].map(({ uid, restarts }) => [uid, restarts]));
  let restartsBefore = restartsOf(model);
  /** The pods that were restarted in a stop that is only presented. A reader must not meet them, having seen no reason. */
  const restartedUnseen = new Set<string>();

  function checkRestarts({ name, text }: Stop): void {
    for (const { uid, restarts, key, namespace } of model.pods.values()) {
      if (namespace === 'kube-system') continue;
      if (!text && restarts > (restartsBefore.get(uid) ?? 0)) restartedUnseen.add(uid);
      if (text && restartedUnseen.has(uid)) problems.push(`${name.en}: ${key} has restarts that no paragraph explains`);
    }
    restartsBefore = restartsOf(model);
  }

  for (const [index, stop] of explainer.stops.entries())
    // The first branch comes last, because the next stop goes on from it.
    for (const [branch, played] of [...stop.branches.entries()].toReversed()) {
      const place = `${stop.name.en}, branch ${branch + 1}`;
      await recorder.recordThrough(index, played);
      if (branch === 0) checkRestarts(stop);

      const problem = await problemAt(index);
      if (problem) problems.push(`${place}: ${problem}`);
      await onPlayed?.(place, recorder, cluster, played);
    }
  return { problems, demo: await saveDemo(explainer, recorder.marks, cluster) };
}
