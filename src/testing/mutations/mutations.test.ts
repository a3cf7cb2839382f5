// Makes slips in the samples and in the lessons' files and commands. Nothing may throw, and the advice must mark the changed line.
// MUTATION_SEEDS=1-500 runs more seeds; each takes the next file and makes ten slips in it.
import { beforeAll, expect, test } from 'vitest';
import { fnv1a } from '../../base/prng.ts';
import { LANGUAGES } from '../../i18n/index.ts';
import { LESSONS } from '../../lessons/content/index.ts';
import { type Act, type Lesson, appliedFile, filesBefore } from '../../lessons/lesson.ts';
import type { FieldProblem, FileText } from '../../protocol/index.ts';
import { parseLine } from '../../shell/parser.ts';
import { adviseOnText } from '../../ui/actions/advice/command-text.ts';
import { remedyFor } from '../../ui/actions/advice/remedies.ts';
import { locateProblems } from '../../ui/actions/files/answers.ts';
import { adviceAt } from '../../ui/panels/editor/advice/advice.ts';
import { findMistakes, mistakeAt } from '../../ui/panels/editor/advice/mistakes.ts';
import { startAdvice } from '../../ui/panels/editor/advice/testing.ts';
import { SAMPLES } from '../../ui/panels/editor/samples/index.ts';
import { sampleText } from '../../ui/panels/editor/samples/sample.ts';
import { locateFieldName } from '../../view/findings/fields.ts';
import { DiagnosedCluster } from '../diagnosis/cluster.ts';
import { PageTerminal } from '../page-terminal.ts';
import { StoryPlayer, apply } from '../story.ts';
import { type BrokenReference, brokenReferences } from './references.ts';
import { type Draw, type Mutation, mutateCommand, mutateFile } from './slips.ts';

const [FIRST_SEED = 1, LAST_SEED = FIRST_SEED] = (process.env['MUTATION_SEEDS'] ?? '1-5').split('-').map(Number);
const SEEDS = Array.from({ length: LAST_SEED - FIRST_SEED + 1 }, (_, index) => FIRST_SEED + index);
const SLIPS_PER_SEED = 10;
const TIMEOUT_MS = 60_000 * (SEEDS.length + 2);

const solutionsOf = ({ tasks }: Lesson): readonly Act[] => tasks.flatMap((task) => (task.kind === 'deed' ? task.solution : []));
const commandsOf = (lesson: Lesson): readonly string[] => solutionsOf(lesson).flatMap((act) => ('command' in act ? act.command : []));

/** These lessons start with gaps and YAML mistakes, so their files are taken as the solutions leave them. */
const UNFINISHED_IDS: ReadonlySet<string> = new Set(['yaml-and-objects', 'writing-a-manifest']);

function manifestsOf(lesson: Lesson): readonly FileText[] {
  const written = solutionsOf(lesson).flatMap((act) => ('apply' in act && act.text ? (appliedFile(act, []) ?? []) : []));
  const files = UNFINISHED_IDS.has(lesson.id) ? filesBefore(lesson, lesson.tasks.length) : [...lesson.files, ...written];
  return files
    .filter(({ name, text }) => name.endsWith('.yaml') && /^kind:/m.test(text))
    .map(({ name, text }) => ({ name: `${lesson.id}/${name}`, text }));
}

const FILES: readonly FileText[] = [
  ...SAMPLES.map((sample, index) => ({ name: sample.fileName, text: sampleText(sample, LANGUAGES[index % LANGUAGES.length] ?? 'en') })),
  ...LESSONS.flatMap(manifestsOf),
];

function drawFrom(seed: number): Draw {
  let draws = 0;
  return (count) => (fnv1a(`${draws++}/${seed}/slip`) >>> 8) % count;
}

function problemsOf(player: StoryPlayer, text: string): readonly FieldProblem[] {
  player.playToOutcome(apply(text));
  const output = player.model.outputs.find(({ inputIndex }) => inputIndex === player.model.inputs.length - 1);
  return output?.problems ?? [];
}

/** Returns the lines that the advice points to, or that kubectl's error does where there is no advice. */
async function markedLines(text: string, problems: readonly FieldProblem[]): Promise<readonly number[]> {
  const mistakes = findMistakes(text, true);
  const ranges = (await locateProblems(text, problems)).flatMap(({ problem: { message, field }, range }) => {
    if (!range || mistakeAt(mistakes, text, range)) return [];
    const advice = adviceAt(text, range, message, field);
    if (!advice && !remedyFor(message) && /Go (?:struct|value)|regex|regular expression/.test(message))
      throw new Error(`unexplained: ${message}`);
    return advice?.range ?? range;
  });
  return [...mistakes.map(({ range }) => range), ...ranges].map(({ startLine }) => startLine);
}

/** Applies and undoes each mutation. Returns an entry for each that is refused: empty if its line is marked, or else a description. */
async function judge(player: StoryPlayer, file: FileText, mutations: readonly Mutation[]): Promise<readonly string[]> {
  // Some lessons' files need a namespace or an add-on, and are refused as they are.
  const usual = new Set(problemsOf(player, file.text).map(({ message }) => message));
  player.send({ type: 'undo' });
  const verdicts: string[] = [];
  for (const { kind, text, lines } of mutations) {
    const place = `${kind} in ${file.name}:${lines[0]} ${JSON.stringify(text.split('\n')[lines[0] - 1])}`;
    try {
      const problems = problemsOf(player, text).filter(({ message }) => !usual.has(message));
      player.send({ type: 'undo' });
      const marked = await markedLines(text, problems);
      const isMarked = marked.some((line) => line >= lines[0] && line <= lines[1]);
      if (problems.length > 0) verdicts.push(isMarked ? '' : `${place} marks ${marked.join()}`);
    } catch (cause) {
      throw new Error(place, { cause });
    }
  }
  return verdicts;
}

beforeAll(startAdvice);

test('sound files and commands get no advice, except on the images that are wrong on purpose', () => {
  const sentences = FILES.flatMap(({ name, text }) => findMistakes(text, true).map(({ sentence }) => `${name}: ${sentence}`));
  expect(sentences.filter((sentence) => !sentence.includes('The image ngnix'))).toEqual([]);
  expect(LESSONS.flatMap(commandsOf).filter((line) => adviseOnText(line))).toEqual([]);
});

test('no slip in a file throws, and nine in ten refusals mark the changed line', { timeout: TIMEOUT_MS }, async ({ annotate }) => {
  const player = new StoryPlayer();
  const verdicts: string[] = [];
  for (const seed of SEEDS) {
    const file = FILES[seed % FILES.length] as FileText;
    const draw = drawFrom(seed);
    const mutations = Array.from({ length: SLIPS_PER_SEED }, () => mutateFile(file.text, draw));
    verdicts.push(...(await judge(player, file, mutations)));
    player.playToOutcome(apply(file.text));
    verdicts.push(...(await judge(player, file, mutations)));
    player.send({ type: 'undo' });
  }
  const missed = verdicts.filter((verdict) => verdict !== '');
  const report = [`${missed.length} of ${verdicts.length} refusals miss the line`, ...new Set(missed)].join('\n');
  await annotate(report);
  expect(missed.length / verdicts.length, `${report}`).toBeLessThanOrEqual(0.1);
});

test('no slip in a command throws, and the fix restores nine in ten', { timeout: TIMEOUT_MS }, async ({ annotate }) => {
  const lessons = LESSONS.filter((lesson) => commandsOf(lesson).length > 0);
  const missed: string[] = [];
  let count = 0;
  for (const seed of SEEDS) {
    const lesson = lessons[seed % lessons.length] as Lesson;
    const draw = drawFrom(seed);
    const terminal = new PageTerminal();
    for (const { name, text } of lesson.files) terminal.files.set(name, text);
    for (const act of [...lesson.before, ...solutionsOf(lesson)]) {
      if ('apply' in act) await terminal.type(`kubectl apply -f ${act.apply}`);
      if (!('command' in act)) continue;
      const { text } = mutateCommand(act.command, draw);
      const lines = [text, act.command].filter((line) => parseLine(line).kind === 'script');
      for (const line of lines) await terminal.type(line);
      if (adviseOnText(text)?.fixed !== act.command) missed.push(text);
      count++;
    }
  }
  const report = [`${missed.length} of ${count} commands are not restored`, ...missed].join('\n');
  await annotate(report);
  expect(missed.length / count, `${report}`).toBeLessThanOrEqual(0.1);
});

/** Applies and undoes a broken reference. Returns whether its line is marked, or undefined if nothing fails. */
async function isReferenceMarked(cluster: DiagnosedCluster, { text, line }: BrokenReference): Promise<boolean | undefined> {
  const refusals = problemsOf(cluster, text);
  const { result } = cluster.move('stay');
  const fields = cluster.findings.flatMap((finding) => finding.fields);
  cluster.send({ type: 'undo' });
  // An update of an immutable field is refused whatever its value.
  if (result === 'done' || refusals.some(({ message }) => /immutable|Forbidden|cannot change/.test(message))) return undefined;
  return [...(await markedLines(text, refusals)), ...fields.map((field) => locateFieldName(text, field)?.startLine)].includes(line);
}

test('no broken reference throws, and nine in ten failures mark the changed line', { timeout: TIMEOUT_MS }, async ({ annotate }) => {
  const files = FILES.filter(({ text }) => brokenReferences(text).length > 0);
  const cluster = new DiagnosedCluster('ingress');
  const missed: string[] = [];
  let count = 0;
  for (const seed of SEEDS) {
    const file = files[seed % files.length] as FileText;
    const choices = brokenReferences(file.text);
    const broken = choices[drawFrom(seed)(choices.length)] as BrokenReference;
    // Some files are broken on purpose, or need their lesson's cluster.
    const isSound = cluster.outcomeOf(apply(file.text)).result === 'done';
    const asUpdate = isSound ? await isReferenceMarked(cluster, broken) : undefined;
    cluster.send({ type: 'undo' });
    const asNew = isSound ? await isReferenceMarked(cluster, broken) : undefined;
    for (const isMarked of [asUpdate, asNew]) {
      if (isMarked !== undefined) count++;
      if (isMarked === false) missed.push(`${file.name}:${broken.line} ${broken.text.split('\n')[broken.line - 1]?.trim()}`);
    }
  }
  const report = [`${missed.length} of ${count} broken references miss the line`, ...missed].join('\n');
  await annotate(report);
  expect(missed.length / count, `${report}`).toBeLessThanOrEqual(0.1);
});

test.each([
  ['spec:\n  containers: [{name: a, image: nginx}]\n  priorityClassName: high', 7, 'no PriorityClass'],
  ['spec:\n  template: {spec: {}}', 2, 'write kind: Deployment'],
  ['  labels:\n  job-name: a', 6, 'belongs under metadata.labels'],
])('a pod that is refused for %j marks line %i', async (rest, line, says) => {
  const text = `apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n${rest}\n`;
  const [located] = await locateProblems(text, problemsOf(new StoryPlayer(), text));
  const { problem, range } = located!;
  const shown = adviceAt(text, range!, problem.message, problem.field) ?? { range, sentence: problem.message };
  expect(shown).toMatchObject({ range: { startLine: line }, sentence: expect.stringContaining(says) });
});
