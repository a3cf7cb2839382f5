// Makes seeded slips in the examples and in the lessons' files and commands, and checks the advice on them.
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { memoize } from '#lib/base/memoize.ts';
import { fnv1a } from '#lib/base/prng.ts';
import { LANGUAGES } from '#app/i18n/index.ts';
import { LESSONS } from '#app/lessons/content/index.ts';
import { type Act, type Lesson, appliedFile, filesBefore } from '#app/lessons/lesson.ts';
import type { FieldProblem, FileText } from '#protocol/index.ts';
import { parseLine } from '#lib/shell/parser.ts';
import { adviseOnText } from '#app/advice/commands/command-text.ts';
import { remedyFor } from '#app/advice/remedies.ts';
import { locateProblems } from '#app/advice/files/locate-problems.ts';
import { adviceAt } from '#app/advice/files/advice.ts';
import type { Advice } from '#app/advice/files/documents.ts';
import { findMistakes, mistakeAt } from '#app/advice/files/mistakes.ts';
import { locateFieldName } from '#app/scenes/findings/fields.ts';
import { DiagnosedCluster } from '../diagnosis/cluster.ts';
import { FILE_EXAMPLES } from '../examples.ts';
import { PageTerminal } from '../page-terminal.ts';
import { StoryPlayer, apply } from '../story.ts';
import { type BrokenReference, brokenReferences } from './references.ts';
import { type Draw, type Mutation, mutateCommand, mutateFile } from './slips.ts';

const SLIPS_PER_SEED = 10;
/** One slip may have several symptoms, each with a Fix of its own. */
const FIXES_MAX = 3;
const SEED_TIMEOUT_MS = 180_000;

const solutionsOf = ({ tasks }: Lesson): readonly Act[] => tasks.flatMap((task) => (task.kind === 'deed' ? task.solution : []));
export const commandsOf = (lesson: Lesson): readonly string[] =>
  solutionsOf(lesson).flatMap((act) => ('command' in act ? act.command : []));

/** These lessons start with gaps and YAML mistakes, so their files are taken as the solutions leave them. */
const UNFINISHED_IDS: ReadonlySet<string> = new Set(['yaml-and-objects', 'writing-a-manifest']);

function manifestsOf(lesson: Lesson): readonly FileText[] {
  const written = solutionsOf(lesson).flatMap((act) => ('apply' in act && act.text ? (appliedFile(act, []) ?? []) : []));
  const files = UNFINISHED_IDS.has(lesson.id) ? filesBefore(lesson, lesson.tasks.length) : [...lesson.files, ...written];
  return files
    .filter(({ name, text }) => name.endsWith('.yaml') && /^kind:/m.test(text))
    .map(({ name, text }) => ({ name: `${lesson.id}/${name}`, text }));
}

/** The examples, and then the lessons' files. A seed is an index into this list, and wraps around. */
export const FILES: readonly FileText[] = [
  ...FILE_EXAMPLES.map(({ file }, index) => file[LANGUAGES[index % LANGUAGES.length] ?? 'en']),
  ...LESSONS.flatMap(manifestsOf),
];

export function drawFrom(seed: number): Draw {
  let draws = 0;
  return (count) => (fnv1a(`${draws++}/${seed}/slip`) >>> 8) % count;
}

export function problemsOf(player: StoryPlayer, text: string): readonly FieldProblem[] {
  player.playToOutcome(apply(text));
  const output = player.model.outputs.find(({ inputIndex }) => inputIndex === player.model.inputs.length - 1);
  return output?.problems ?? [];
}

/** Returns the lines that the advice points to, or that kubectl's error does where there is no advice. */
async function markedLines(text: string, problems: readonly FieldProblem[]): Promise<readonly number[]> {
  const mistakes = findMistakes(text, true);
  const ranges = (await locateProblems([{ id: 'a', name: 'a.yaml', text }], problems)).flatMap(({ problem: { message, field }, range }) => {
    if (!range || mistakeAt(mistakes, text, range)) return [];
    const advice = adviceAt(text, range, message, field);
    if (!advice && !remedyFor(message) && /Go (?:struct|value)|regex|regular expression/.test(message))
      throw new Error(`unexplained: ${message}`);
    return advice?.range ?? range;
  });
  return [...mistakes.map(({ range }) => range), ...ranges].map(({ startLine }) => startLine);
}

/** Returns the result of each Fix that the editor offers. */
async function fixedTexts(text: string, problems: readonly FieldProblem[]): Promise<readonly string[]> {
  const mistakes = findMistakes(text, problems.length > 0);
  const others = (await locateProblems([{ id: 'a', name: 'a.yaml', text }], problems)).flatMap(
    ({ problem: { message, field }, range }): Advice | [] =>
      range && !mistakeAt(mistakes, text, range) ? (adviceAt(text, range, message, field) ?? []) : [],
  );
  return [...new Set([...mistakes, ...others].flatMap(({ mended }) => mended?.() ?? []))];
}

function contentOf(text: string): string | undefined {
  const documents = parseAllDocuments(text, { logLevel: 'silent' });
  return documents.some(({ errors }) => errors.length > 0) ? undefined : JSON.stringify(documents);
}

/** Returns the refusals of a text that its sound original does not get, and leaves the cluster as it was. */
type Refusals = (text: string) => readonly FieldProblem[];

function refusalsFor(player: StoryPlayer, file: FileText): Refusals {
  const tryOut = (text: string): readonly FieldProblem[] => {
    const problems = problemsOf(player, text);
    player.send({ type: 'undo' });
    return problems;
  };
  // Some lessons' files need a namespace or an add-on, and are refused as they are.
  const usual = new Set(tryOut(file.text).map(({ message }) => message));
  const original = contentOf(file.text);
  return memoize((text: string) =>
    original !== undefined && contentOf(text) === original ? [] : tryOut(text).filter(({ message }) => !usual.has(message)),
  );
}

/** Whether every Fix for a text leads to one that the cluster accepts, at once or by further Fixes. The cluster judges, not the editor. */
async function doFixesHelp(text: string, refusalsOf: Refusals, left = FIXES_MAX): Promise<boolean> {
  const problems = refusalsOf(text);
  const isFirst = left === FIXES_MAX;
  if (problems.length === 0 && !isFirst) return true;

  const results = left > 0 ? await fixedTexts(text, problems) : [];
  for (const fixed of results) if (!(await doFixesHelp(fixed, refusalsOf, left - 1))) return false;
  return isFirst || results.length > 0;
}

/** Applies and undoes each mutation. Returns an entry for each that is refused: empty if its line is marked, or else a description. */
async function judge(refusalsOf: Refusals, file: FileText, mutations: readonly Mutation[]): Promise<readonly string[]> {
  const verdicts: string[] = [];
  for (const { kind, text, lines } of mutations) {
    const place = `${kind} in ${file.name}:${lines[0]} ${JSON.stringify(text.split('\n')[lines[0] - 1])}`;
    try {
      const problems = refusalsOf(text);
      const marked = await markedLines(text, problems);
      const isMarked = marked.some((line) => line >= lines[0] && line <= lines[1]);
      if (problems.length > 0) verdicts.push(isMarked ? '' : `${place} marks ${marked.join()}`);
    } catch (cause) {
      throw new Error(place, { cause });
    }
  }
  return verdicts;
}

export function testFileSlips(seeds: readonly number[]): void {
  const timeout = SEED_TIMEOUT_MS * seeds.length;
  test('no slip in a file throws, every Fix helps, and nine in ten refusals mark the line', { timeout }, async ({ annotate }) => {
    const player = new StoryPlayer();
    const unhelpful: string[] = [];
    const verdicts: string[] = [];
    for (const seed of seeds) {
      const file = FILES[seed % FILES.length] as FileText;
      const draw = drawFrom(seed);
      const mutations = Array.from({ length: SLIPS_PER_SEED }, () => mutateFile(file.text, draw));
      const refusalsOf = refusalsFor(player, file);
      verdicts.push(...(await judge(refusalsOf, file, mutations)));
      for (const { kind, text, lines } of mutations)
        if (!(await doFixesHelp(text, refusalsOf))) unhelpful.push(`${kind} in ${file.name}:${lines[0]}`);

      // Then the same slips as an update, which takes another path through kubectl.
      player.playToOutcome(apply(file.text));
      verdicts.push(...(await judge(refusalsFor(player, file), file, mutations)));
      player.send({ type: 'undo' });
    }
    const missed = verdicts.filter((verdict) => verdict !== '');
    const report = [`${missed.length} of ${verdicts.length} refusals miss the line`, ...new Set(missed)].join('\n');
    await annotate(report);
    expect(unhelpful).toEqual([]);
    expect(missed.length / verdicts.length, `${report}`).toBeLessThanOrEqual(0.1);
  });
}

export function testCommandSlips(seeds: readonly number[]): void {
  const timeout = SEED_TIMEOUT_MS * seeds.length;
  test('no slip in a command throws, and the fix restores nine in ten', { timeout }, async ({ annotate }) => {
    const lessons = LESSONS.filter((lesson) => commandsOf(lesson).length > 0);
    const missed: string[] = [];
    let count = 0;
    for (const seed of seeds) {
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
}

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

export function testBrokenReferences(seeds: readonly number[]): void {
  const timeout = SEED_TIMEOUT_MS * seeds.length;
  test('no broken reference throws, and nine in ten failures mark the changed line', { timeout }, async ({ annotate }) => {
    const files = FILES.filter(({ text }) => brokenReferences(text).length > 0);
    const cluster = new DiagnosedCluster('ingress');
    const missed: string[] = [];
    let count = 0;
    for (const seed of seeds) {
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
}
