// Checks what a lesson tells a student: after the commands of its texts, and after a slip in its solutions.
import '#app/lessons/format/with-includes.ts';
import { verdictText } from './verdict-text.ts';
import type { Fix } from '#app/advice/refusal.ts';
import { appliedBy, solutionInputs, typedLine } from '#app/lessons/feedback/actions.ts';
import type { Feedback } from '#app/lessons/feedback/verdict.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import { type SlippedSolution, withSlip } from './mutations/solution-slips.ts';
import { plainObservation } from '#app/lessons/feedback/plain.ts';
import { type TaskContext, contextOf } from '#app/lessons/goals/check.ts';
import { hasCondition } from '#app/lessons/goals/goal.ts';
import { type ActionTask, type Lesson, filesBefore } from '#app/lessons/lesson.ts';
import type { TaskPlayback } from '#app/lessons/playback-rules.ts';
import { type ClusterDriver, returnTo, settle } from '#app/state/driver.ts';
import { asTyped, inputsWithEvents } from '#app/lessons/run/play.ts';
import { withFieldValue } from '#app/scenes/findings/fields.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { UserInput } from '#protocol/index.ts';
import type { TaskRecord } from '#app/state/clusters/cluster.ts';
import { findBlamedSteps } from './harmless-steps.ts';
import { PlaybackModes } from './playback-modes.ts';

/** Matches a path's selector, a status field, an Event's name, a missing value, and a missing text. */
const INTERNALS = /\w\[(?:\*|\w+=)|jsonpath|\bstatus\.|\.[0-9a-f]{16}\b|undefined|\{\{|^(?:finding|now)\./;

/** Lists the sentences about the cluster's state that show the checker. Those about the student's own command may quote anything. */
export function internalsIn(feedback: Feedback | undefined, { lastCheck }: TaskPlayback): readonly string[] {
  const ofItems = (lastCheck?.items ?? []).flatMap(({ finding }) =>
    finding && plainObservation(finding) ? { now: finding, condition: {} } : [],
  );
  const states = [...ofItems, ...(feedback?.unmet && !feedback.unmet.condition.ran ? [feedback.unmet] : [])];
  return states.flatMap((unmet) => {
    const { now = '' } = verdictText({ state: 'missed', unmet });
    const showsCommand =
      unmet.now.params?.['command'] !== undefined && now.includes(`“${String(unmet.now.params['command']).slice(0, 20)}`);
    return now === '' || INTERNALS.test(now) || showsCommand ? `shows internals: ${now}` : [];
  });
}

/** An open task. `records` has an entry for it and for each earlier one. */
export interface Run {
  readonly lesson: Lesson;
  readonly at: number;
  readonly task: ActionTask;
  readonly driver: ClusterDriver;
  readonly records: TaskRecord[];
}

export const contextIn =
  ({ lesson, at, records }: Run) =>
  (): TaskContext =>
    contextOf(lesson, records, at);

async function playAll(inputs: readonly UserInput[], modes: PlaybackModes, { driver }: Run): Promise<void> {
  for (const [index, input] of inputs.entries()) {
    if (modes.playing.solvedAt) return;
    await modes.play(await asTyped(input, driver), index < inputs.length - 1);
  }
}

function withFix(input: UserInput, fix: Fix): UserInput {
  if (input.type !== 'kubectl') return input;
  if (fix.kind === 'command') return { type: 'kubectl', ...commandLineOf(fix.line, [], input.files) };
  return { ...input, files: input.files.map((file) => (file.name === fix.name ? { name: fix.name, text: fix.text } : file)) };
}

/** The card offers a finding's Fix once it has worked in a copy. An object that cannot be changed is deleted first. */
async function findingFix(finding: Finding, input: UserInput, { driver }: Run): Promise<Fix | undefined> {
  const [file, field] = [appliedBy(input), finding.fields[0]];
  const text = file && field && finding.fix !== undefined ? withFieldValue(file.text, field, finding.fix) : undefined;
  if (!file || text === undefined) return undefined;

  const { works, deletion } = await driver.query<'checkFix'>({ type: 'checkFix', finding: finding.id, text });
  if (!works) return undefined;

  if (deletion) {
    await driver.update({ type: 'input', input: { type: 'kubectl', args: deletion.args, files: [] } });
    await settle(driver);
  }
  return { kind: 'file', name: file.name, text, line: 1 };
}

/** Presses the verdict's Fix. That must remove the cause, and one that was proven must lead to the goal. */
async function fixProblems(feedback: Feedback, { step, inputs }: SlippedSolution, run: Run): Promise<readonly string[]> {
  const { because } = feedback;
  const proven = because?.kind === 'difference' ? because : undefined;
  const slipped = inputs[step];
  const ofFinding = because?.kind === 'finding' && slipped ? await findingFix(because.finding, slipped, run) : undefined;
  const fix = because?.kind === 'refusal' ? because.refusal.fix : (proven?.fix ?? ofFinding);
  if (!fix || !slipped) return [];

  const { lesson, at, task, driver } = run;
  for (let count = proven?.undoCount ?? 0; count > 0; count--) await driver.update({ type: 'undo' });
  const modes = new PlaybackModes(lesson, at, driver, contextIn(run));
  await playAll([withFix(slipped, fix), ...(proven ? inputs.slice(step + 1) : [])], modes, run);

  const after = await modes.feedback();
  const cause = verdictText(feedback).because;
  if (after && verdictText(after).because === cause) return [`the Fix leaves its cause: ${cause}`];

  const isMet = modes.playing.solvedAt !== undefined || after?.unmet?.condition.answer !== undefined;
  return proven && !isMet && !task.checklist ? [`the goal is not met after the Fix for: ${cause}`] : [];
}

/** The student follows the slipped solution until the verdict names a cause, or else to its end. */
async function slipProblems(run: Run, seed: number): Promise<readonly string[]> {
  const { lesson, at, task, driver } = run;
  const slip = withSlip(solutionInputs(lesson, at), filesBefore(lesson, at), seed + at);
  const start = await driver.save();
  const modes = new PlaybackModes(lesson, at, driver, contextIn(run));
  await modes.accepting();

  await playAll(slip.inputs.slice(0, slip.step + 1), modes, run);
  let feedback = await modes.feedback();
  if (!feedback?.because && slip.step + 1 < slip.inputs.length) {
    await playAll(slip.inputs.slice(slip.step + 1), modes, run);
    feedback = await modes.feedback();
  }

  const problems = [...internalsIn(feedback, modes.playing)];
  if (!(await modes.agree())) problems.push(`passes only by ${(await modes.accepting()).join(', ')}`);

  const { solvedAt, lastCheck } = modes.playing;
  const hasVerdict = task.checklist ? lastCheck?.items.some(({ holds, finding }) => !holds && finding) : feedback?.unmet !== undefined;
  // Until the student has taken and left a seat, its own panel judges each move.
  const isLeftToSeat = hasCondition(task.goal, 'seat') && feedback?.state === 'untouched';
  if (!solvedAt && !hasVerdict && !isLeftToSeat) problems.push(`gets no verdict: ${feedback?.state}`);
  if (!solvedAt && feedback) problems.push(...(await fixProblems(feedback, slip, run)));

  await returnTo(start, driver);
  return problems.map((problem) => `${slip.kind} in “${slip.inputs.map(typedLine)[slip.step]}”: ${problem}`);
}

/** Tries harmless commands and a slip, and returns to the start of the task. */
export async function findFeedbackProblems(run: Run, seed: number): Promise<readonly string[]> {
  const { lesson, at, task, driver } = run;
  const inputs = inputsWithEvents(lesson, at, task);
  const openingEvents = inputs[0]?.event ? inputs.filter(({ event }) => event) : [];
  const start = openingEvents.length > 0 ? await driver.save() : undefined;
  for (const input of openingEvents) {
    await driver.update({ type: 'input', input });
    await settle(driver);
  }

  const problems = [...(await findBlamedSteps(run, contextIn(run), seed)), ...(await slipProblems(run, seed))];
  if (start) await returnTo(start, driver);
  return problems;
}
