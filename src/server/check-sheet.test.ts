import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { checkLessons } from './check-lesson.ts';

const folder = mkdtempSync(join(tmpdir(), 'sheet-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function check(
  contents: string | Uint8Array,
  ...flags: readonly string[]
): Promise<{ readonly exitCode: number; readonly output: string }> {
  const file = join(folder, 'lab.md');
  writeFileSync(file, contents);

  const lines: string[] = [];
  const exitCode = await checkLessons(['--lang', 'en', ...flags, file], (line) => lines.push(line.replace(file, 'lab.md')));
  return { exitCode, output: lines.join('\n') };
}

test('a sheet with a failing line exits with 1, and names the line and the cause', async () => {
  const { exitCode, output } = await check('# Lab\n\n```sh\nkubectl get nodes\nkubectl logs web\n```\n');
  expect(exitCode).toBe(1);
  expect(output).toMatch(/^lab\.md:5: fails: kubectl logs web\n {4}.*"web" not found/);
});

test('a sheet in GBK uses the manifests of its folder and the nodes of its course, and a limit of the simulator is no failure', async () => {
  writeFileSync(join(folder, 'settings.yaml'), 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n');
  const heading = Buffer.from('2320cab5d1e9d2bb0d0a', 'hex');
  const commands = ['```', 'kubectl apply -f settings.yaml', 'kubectl cordon worker02', 'git pull', '```'].join('\r\n');

  const { exitCode, output } = await check(Buffer.concat([heading, Buffer.from(commands)]));
  expect(output).toContain('with the nodes worker01, worker02, worker03');
  expect(output).toContain('lab.md: works: 2, not simulated: 1');
  expect(exitCode).toBe(0);
});

test('a sheet without a command fails, and lists what might be one', async () => {
  const { exitCode, output } = await check('# Lab\n\nDo not run `kubectl delete pods --all` yet.\n');
  expect(exitCode).toBe(1);
  expect(output).toMatch(/has no commands[^]*lab\.md:3: not used: kubectl delete pods --all\n {4}It stands in a sentence/);
});

test('--json prints each step with its result, and each line that is not used', async () => {
  const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: notice}\n';
  const apply = 'kubectl apply -f notice.yaml';
  const { output } = await check(`~~~yaml\n${manifest}~~~\n~~~sh\n# Send it\n${apply}\n~~~\nEdit \`notice.yaml\`.\n`, '--json');

  expect(JSON.parse(output)).toMatchObject({
    steps: [
      { line: 2, kind: 'file', name: 'notice.yaml', text: manifest, result: 'written' },
      { line: 8, kind: 'command', text: apply, result: 'works' },
      { line: 10, kind: 'edit', text: 'Edit notice.yaml.', result: 'edit' },
    ],
    skipped: [{ line: 7, text: '# Send it', reason: 'comment' }],
  });
  await expect(checkLessons(['--json', 'lesson.yaml'])).rejects.toThrow('--json takes one Markdown file');
});

test('a sheet that is too long is refused', async () => {
  await expect(check('a'.repeat(400_000))).rejects.toThrow('300,000 characters');
});

/** Writes a scenario's files into a folder of its own, and returns that folder. */
function scenarioFolder(name: string, files: Readonly<Record<string, string>>): string {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name, path)), { recursive: true });
    writeFileSync(join(folder, name, path), text);
  }
  return join(folder, name);
}

const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;
const marked = (command: string): string => `\`\`\`\n${command}\n\`\`\`{{exec}}\n`;

test('a page of a Killercoda scenario is checked with the scripts, the assets and the other pages', async () => {
  const details = {
    intro: { text: 'intro.md', background: 'prepare.sh', foreground: 'wait.sh' },
    steps: [{ title: 'Load', text: 'step1/text.md', verify: 'step1/verify.sh' }, { text: 'step2.md' }],
    assets: { host01: [{ file: '*.yaml', target: '/root/extra' }] },
  };
  const scenario = scenarioFolder('kiosk', {
    'index.json': JSON.stringify({ title: 'The kiosk', details }),
    'intro.md': 'This takes two minutes.',
    'prepare.sh': `cat > /root/kiosk.yaml <<'END'\n${configMap('kiosk')}END\ntouch /tmp/finished\n`,
    'wait.sh': 'while [ ! -f /tmp/finished ]; do sleep 1; done\nexport NAME=kiosk\n',
    'assets/prices.yaml': configMap('prices'),
    'step1/text.md': `# Load them\n\n${marked('kubectl apply -f /root/kiosk.yaml -f ~/extra/prices.yaml\ngrep name kiosk.yaml')}`,
    'step2.md': `---\ntitle: Look\n---\n${marked('kubectl get configmap $NAME prices\nkubectl get configmap hours')}`,
  });

  const lines: string[] = [];
  await checkLessons(['--lang', 'en', '--json', join(scenario, 'step1/text.md')], (line) => lines.push(line));
  expect(JSON.parse(lines.join('\n'))).toMatchObject({
    steps: [
      { file: join(scenario, 'prepare.sh'), line: 1, text: 'bash ~/kiosk/prepare.sh', result: 'works' },
      { file: join(scenario, 'wait.sh'), line: 1, text: 'source ~/kiosk/wait.sh', result: 'works' },
      { file: join(scenario, 'step1/text.md'), line: 4, result: 'works', details: [] },
      { line: 5, result: 'works' },
      { file: join(scenario, 'step2.md'), line: 5, result: 'works' },
      { line: 6, result: 'fails' },
    ],
    skipped: [],
  });
});

test('a scenario’s folder is checked whole, and a file that it lacks is named', async () => {
  const details = { steps: [{ text: 'one.md', background: 'gone.sh' }] };
  const scenario = scenarioFolder('short', { 'index.json': JSON.stringify({ details }), 'one.md': marked('kubectl logs web') });

  const lines: string[] = [];
  expect(await checkLessons(['--lang', 'en', scenario], (line) => lines.push(line))).toBe(1);
  expect(lines[0]).toContain('names gone.sh, which is not among the opened files');
  expect(lines[1]).toBe(`${join(scenario, 'one.md')}:2: fails: kubectl logs web`);
});

test.each([
  ['{"details": {"steps": [,]}}', 'index.json is not valid JSON'],
  ['{"details": {"steps": [{"text": "gone.md"}, 7]}}', 'None of the pages'],
])('the index %s is refused', async (text, message) => {
  const scenario = scenarioFolder('broken', { 'index.json': text });
  await expect(checkLessons(['--lang', 'en', join(scenario, 'index.json')])).rejects.toThrow(message);
});
