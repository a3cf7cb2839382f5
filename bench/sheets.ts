// Measures the CPU time of opening and of rehearsing a sheet.
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import Markdown from 'react-markdown';
import { parseSheet } from '#app/sheets/read/parse.ts';
import { rehearse } from '#app/sheets/rehearsal.ts';
import type { Sheet } from '#app/sheets/sheet.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { hostDriver } from '#server/host-driver.ts';
import { PageTerminal } from '#testing/page-terminal.ts';
import { type Benchmark, median } from './lib.ts';

const ROUNDS = 7;
const SHORT_CHAPTERS = 25;
const REHEARSED_CHAPTERS = 4;

/** A chapter with prose, a file, printed output and the author's generated names. */
const chapterOf = (app: string): string => `## Run ${app}

A **Deployment** keeps its pods running. See [the manual](https://kubernetes.io/docs/), and save this as \`${app}.yaml\`:

\`\`\`yaml
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${app}}
spec:
  replicas: 2
  selector: {matchLabels: {app: ${app}}}
  template:
    metadata: {labels: {app: ${app}}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
\`\`\`

\`\`\`console
$ kubectl apply -f ${app}.yaml
$ kubectl get pods
NAME                     READY   STATUS
${app}-5d9f8b6c7d-x2k4j   1/1     Running
$ kubectl delete pod ${app}-5d9f8b6c7d-x2k4j
$ kubectl expose deployment ${app} --port=80
$ kubectl describe service ${app}
$ kubectl exec <pod-name> -- hostname
\`\`\`
`;
const STEPS_PER_CHAPTER = 7;

function sheetOf(chapters: number): Sheet {
  const sheet = parseSheet(Array.from({ length: chapters }, (_, index) => chapterOf(`web${index}`)).join('\n'), 'lab.md');
  if (typeof sheet === 'string' || sheet.steps.length !== chapters * STEPS_PER_CHAPTER) throw new Error('the sheet was not read');
  return sheet;
}

/** Reads a sheet and renders its prose, as the page does. */
function open(chapters: number): void {
  for (const part of sheetOf(chapters).chapters.flatMap(({ parts }) => parts))
    if (part.kind === 'prose') renderToStaticMarkup(createElement(Markdown, undefined, part.markdown));
}

async function spentUs(work: () => unknown): Promise<number> {
  const start = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(start);
  return user + system;
}

/** Measures both sides in turns, after a round that warms up the compiler, and divides their medians. */
async function ratioOf(measured: () => unknown, reference: () => unknown): Promise<number> {
  const rounds: (readonly [number, number])[] = [];
  for (let round = 0; round <= ROUNDS; round++) rounds.push([await spentUs(measured), await spentUs(reference)]);

  const warm = rounds.slice(1);
  return median(warm.map(([us]) => us)) / median(warm.map(([, us]) => us));
}

/** Returns the commands as they were run. */
async function rehearsed(sheet: Sheet): Promise<readonly string[]> {
  const commands: string[] = [];
  for await (const { step, text, verdict, cause } of rehearse(sheet, { config: DEFAULT_CONFIG, name: 'lab.md', files: [] }, hostDriver())) {
    if (step.kind === 'file') continue;
    if (verdict !== 'works') throw new Error(`${text}: ${cause}`);
    commands.push(text);
  }
  return commands;
}

/** Types the same commands into the terminal, and skips to the result of each. */
async function typed(sheet: Sheet, commands: readonly string[]): Promise<void> {
  const terminal = new PageTerminal();
  for (const step of sheet.steps) if (step.kind === 'file') terminal.files.set(step.name, step.text);

  const { host } = terminal.cluster;
  for (const command of commands) {
    const output = await terminal.type(command);
    if (terminal.exitCode !== 0) throw new Error(`${command}: ${output}`);

    const isOver = terminal.cluster.query({ type: 'storyStep' }).frame?.result !== undefined;
    if (!isOver) host.handle({ type: 'story', move: 'result', playing: false });
  }
}

async function rehearsalAgainstCommands(): Promise<number> {
  const sheet = sheetOf(REHEARSED_CHAPTERS);
  const commands = await rehearsed(sheet);
  return ratioOf(
    () => rehearsed(sheet),
    () => typed(sheet, commands),
  );
}

const openingGrowth = (): Promise<number> =>
  ratioOf(
    () => open(10 * SHORT_CHAPTERS),
    () => open(SHORT_CHAPTERS),
  );

export const benchmarks: readonly Benchmark[] = [
  { name: 'sheets: CPU to open 250 chapters, against 25', unit: '×', limit: 15, better: 'lower', run: openingGrowth },
  {
    name: 'sheets: CPU of a rehearsal, against running its commands',
    unit: '×',
    limit: 1.5,
    better: 'lower',
    run: rehearsalAgainstCommands,
  },
];
