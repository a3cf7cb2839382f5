// Generated sheets: the form in which a lab is written does not change its steps, and every line of code gets a class.
import { expect, test } from 'vitest';
import { decodeText } from '#lib/base/decode-text.ts';
import { Prng } from '#lib/base/prng.ts';
import type { Sheet } from '#app/sheets/sheet.ts';
import { DIALECTS, type WrittenBlock } from './dialects.ts';
import { readSheetLines } from './reading.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['SHEET_SEEDS'] ?? '1').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);

const pick = <Item>(random: Prng, items: readonly Item[]): Item => items[random.below(items.length)] as Item;

const PROMPTS = [
  '',
  '$ ',
  '# ',
  '% ',
  '> ',
  '~# ',
  '❯ ',
  '[root@master ~]# ',
  '[root@k8s-master01 pods]#',
  'anna@laptop:~/lab$ ',
  '(base) anna@laptop:~$ ',
  '(.venv) [anna@fedora lab]$ ',
  'anna@mac lab % ',
  'controlplane $ ',
  'controlplane:~$ ',
  'master:~ # ',
  'k8s-master# ',
  '└─$ ',
  '~/lab (main) ❯ ',
  '➜  lab git:(main) ✗ ',
  '(base) ➜  lab git:(main) ✗ ',
  'PS C:\\Users\\Anna Li> ',
  'C:\\lab>',
];

/** The bytes of 说明 in GBK, which Node cannot encode. */
const GBK_WORD = Buffer.from('cbb5c3f7', 'hex').toString('latin1');
const ENCODINGS: Readonly<Record<string, (text: string) => Uint8Array>> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a BOM and CRLF': (text) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`),
  'UTF-8 with CR': (text) => Buffer.from(text.replaceAll('\n', '\r')),
  'UTF-16LE': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'UTF-16BE': (text) => Buffer.from(text, 'utf16le').swap16(),
  GBK: (text) => Buffer.from(text.replaceAll('说明', GBK_WORD), 'latin1'),
};

interface Lab {
  readonly name: string;
  readonly manifest: readonly string[];
  readonly commands: readonly (readonly [command: string, ...printed: string[]])[];
}

function labOf(random: Prng): Lab {
  const app = pick(random, ['shop', 'ferry', 'blue-api', 'web2']);
  const name = `${pick(random, ['', 'k8s/'])}${pick(random, [app, 'settings'])}.${pick(random, ['yaml', 'yml'])}`;
  const manifest = [
    'apiVersion: v1',
    'kind: ConfigMap',
    'metadata:',
    `  name: ${app}`,
    'data:',
    '  # The page',
    '  page: |',
    '    <p>a & b</p>',
    '',
    '    ...',
  ];
  const others: Lab['commands'] = [
    [`kubectl create deployment ${app} \\\n  --image=nginx:1.27`, `deployment.apps/${app} created`],
    [`kubectl get pods -l app=${app} | grep -v Pending > pods.txt`],
    [`kubectl get pod ${app} -o jsonpath='{.items[*].metadata.name}'`, app],
    [`kubectl exec ${app} -- sh -c 'echo $HOME && ls'`, '/root', 'bin   etc   usr'],
    [`export APP=${app}`],
    [`curl -s "http://${app}/?a=1&copy=2"`, '<h1>Welcome</h1>'],
    [`kubectl delete pod <pod-name>`, `pod "${app}" deleted`],
  ];
  const commands = [
    [`kubectl apply -f ${name}`, `configmap/${app} created`] as const,
    ...Array.from({ length: 5 }, () => pick(random, others)),
  ];
  return { name, manifest, commands };
}

/** Killercoda runs every line of a marked block, so its authors put no output there. */
function written({ name, manifest, commands }: Lab, dialect: string, prompt: string): string {
  const write = DIALECTS[dialect] ?? (() => []);
  const hasOutput = dialect !== 'Killercoda' || prompt !== '';
  const transcript = commands.flatMap(([command, ...printed]) => [...(prompt + command).split('\n'), ...(hasOutput ? printed : [])]);
  const terminal = write({ language: prompt === '' ? 'bash' : 'console', lines: transcript });
  return [
    '# Lab 说明',
    '',
    `Save this as \`${name}\`:`,
    '',
    ...write({ language: 'yaml', lines: manifest }),
    '',
    'Go on.',
    '',
    ...terminal,
    '',
  ].join('\n');
}

const stepsOf = ({ steps }: Sheet): readonly string[] =>
  steps.map((step) => (step.kind === 'file' ? `${step.name}\n${step.text}` : step.text));

test.each(SEEDS)('lab %i has the same steps in every dialect, with every prompt and in every encoding', (seed) => {
  const random = Prng.stream(seed, 'lab');
  const lab = labOf(random);
  const steps = [`${lab.name}\n${lab.manifest.join('\n')}\n`, ...lab.commands.map(([command]) => command)];

  for (const dialect of Object.keys(DIALECTS))
    for (const [index, prompt] of PROMPTS.entries()) {
      // The encodings take turns. GBK lacks the symbols of some prompts.
      const possible = Object.entries(ENCODINGS).filter(([name]) => name !== 'GBK' || /^[ -~]*$/.test(prompt));
      const [encoding, encode] = possible[(index + seed) % possible.length] ?? [];
      const decoded = decodeText(encode?.(written(lab, dialect, prompt)) ?? new Uint8Array());

      const found = typeof decoded === 'string' ? decoded : stepsOf(readSheetLines([decoded.text]));
      expect({ dialect, prompt, encoding, steps: found }).toEqual({ dialect, prompt, encoding, steps });
    }
});

const CODE_LINES = [
  'kubectl get pods',
  '$ kubectl apply -f pod.yaml',
  '[root@master ~]# cat pod.yaml',
  '# kubectl delete pod web',
  '# Edit pod.yaml',
  'vi pod.yaml',
  '查看状态',
  '$',
  '^C',
  'kubectl run web \\',
  '  --image=nginx',
  'cat <<EOF',
  'EOF',
  'for i in 1 2; do',
  'done',
  'echo "open',
  'NAME   READY   STATUS',
  'pod/web created',
  'A=b',
  'frobnicate web',
  'kubectl [command]',
  'apiVersion: v1\nkind: Pod\nmetadata:\n  name: web',
  '---',
  '  replicas: 2',
  '...',
  '#!/bin/sh',
  '!ls',
  'print(1)',
  '',
];
const SENTENCES = [
  'Go on.',
  'Save this as `pod.yaml`:',
  'The output is:',
  'Do not run this:',
  'Or:',
  'Change the image in `pod.yaml`:',
  '## Next',
];

function randomBlock(random: Prng): WrittenBlock {
  const lines = Array.from({ length: 1 + random.below(7) }, () => pick(random, CODE_LINES));
  return {
    language: pick(random, ['', 'bash', 'console', 'yaml', 'python', 'text', 'json', 'output']),
    lines: lines.join('\n').split('\n'),
  };
}

/** Returns the numbers of the lines that each command, file, output and unused part stands for. */
function classedLines({ chapters }: Sheet): readonly number[] {
  return chapters
    .flatMap(({ parts }) => parts)
    .flatMap((part) => {
      // These repeat a line that another part has, or stand for a sentence.
      const isAdded = part.kind === 'unused' ? /^notApplied$|Sentence$/.test(part.reason) : part.kind === 'command' && part.isImplied;
      if (part.kind === 'prose' || isAdded) return [];
      return part.text.split('\n').flatMap((text, index) => (text.trim() === '' ? [] : part.line + index));
    });
}

/** Returns a sheet of random blocks, and the numbers of its lines of code. */
function randomSheet(random: Prng): { readonly lines: readonly string[]; readonly code: readonly number[] } {
  const lines: string[] = [];
  const code: number[] = [];

  for (let count = 0; count < 6; count++) {
    const block = randomBlock(random);
    const write = pick(random, Object.values(DIALECTS));
    lines.push(pick(random, SENTENCES), '');

    // A dialect's own lines are the same around any content, so a mark shows where the content begins.
    const start = lines.length + write({ ...block, lines: ['MARK'] }).findIndex((line) => line.includes('MARK'));
    code.push(...block.lines.flatMap((line, index) => (line === '' ? [] : start + index + 1)));
    lines.push(...write(block), '');
  }
  return { lines, code };
}

test.each(SEEDS)('in the sheets of seed %i, every line of code has exactly one class', (seed) => {
  const random = Prng.stream(seed, 'classes');
  for (let count = 0; count < 100; count++) {
    const { lines, code } = randomSheet(random);
    const classed = classedLines(readSheetLines(lines));

    const wrong = code.filter((line) => classed.filter((each) => each === line).length !== 1);
    expect(wrong.map((line) => `line ${line} of\n${lines.join('\n')}`)).toEqual([]);
  }
});
