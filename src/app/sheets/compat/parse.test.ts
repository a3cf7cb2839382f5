// The sheets that release 1.4.0 saved must keep these steps.
import { describe, expect, test } from 'vitest';
import { SHEET_LIMITS } from '#app/state/saved-sheet.ts';
import type { Sheet } from '../sheet.ts';
import { parseEarlierSheet } from './parse.ts';

function read(...lines: readonly string[]): Sheet {
  const sheet = parseEarlierSheet(lines.join('\n'), 'lab.md');
  if (typeof sheet === 'string') throw new Error(sheet);
  return sheet;
}

const fenced = (info: string, ...lines: readonly string[]): string => ['```' + info, ...lines, '```'].join('\n');

/** Lists the commands, and each file as `file NAME`. */
const stepsOf = (...lines: readonly string[]): readonly string[] =>
  read(...lines).steps.map((step) => (step.kind === 'file' ? `file ${step.name}` : step.edit ? `stop: ${step.text}` : step.text));

const POD = ['apiVersion: v1', 'kind: Pod', 'metadata:', '  name: web', 'spec:', '  containers:', '  - {name: web, image: nginx}'];
const TABLE = ['NAME   READY   STATUS', 'curl   1/1     Running'];
const GET = 'kubectl get pods';

describe('commands', () => {
  test.each([
    '$ ',
    '# ',
    '~# ',
    '% ',
    '❯ ',
    '[root@master ~]# ',
    '[root@k8s-master01 pods]#',
    'anna@laptop:~/lab$ ',
    'controlplane $ ',
    'controlplane:~$ ',
    'PS C:\\Users\\anna> ',
    '➜  lab git:(main) ✗ ',
  ])('follow the prompt "%s", and the lines between them are output', (prompt) => {
    expect(stepsOf(fenced('', prompt + GET, ...TABLE, `${prompt}kubectl delete pod curl`, 'pod "curl" deleted'))).toEqual([
      GET,
      'kubectl delete pod curl',
    ]);
  });

  test.each([
    ['a table', TABLE],
    ['a report', ['service "web" deleted', 'deployment.apps/web created']],
    ['a manifest', POD],
    ['help', ['kubectl controls the Kubernetes cluster manager.', '', '  kubectl get pods -o wide']],
    ['a log', ['for more information see the manual', 'exit code is 1', 'kind: Event']],
  ])('need no prompt, and %s below one is no command', (_, output) => {
    expect(stepsOf(fenced('bash', GET, ...output))).toEqual([GET]);
  });

  test('are not taken from printed advice', () => {
    const notes = ['NOTES:', '  export POD=$(kubectl get pods -o name)', 'kubectl port-forward $POD 8080'];
    expect(stepsOf(fenced('console', '$ helm install web ./web', ...notes), 'The output is:', fenced('', ...notes))).toEqual([
      'helm install web ./web',
    ]);
  });

  test('are not taken from comments, and lose a remark in Chinese', () => {
    const block = fenced('shell', '# List them', '查看 Pod', `${GET}   查看状态`, '# kubectl delete pod web', `${GET} //再看一次`);
    expect(stepsOf(block)).toEqual([GET, GET]);
  });

  test('go on over continued lines, loops and here-documents', () => {
    const continued = ['kubectl run web \\', '  --image=nginx'];
    const loop = ['for i in 1 2; do', '  kubectl get pod web', 'done'];
    const document = ['cat <<EOF | kubectl apply -f -', ...POD, 'EOF'];
    expect(stepsOf(fenced('sh', ...continued, ...loop, ...document, GET))).toEqual(
      [continued, loop, document, [GET]].map((lines) => lines.join('\n')),
    );
  });

  test('lose the prompts that a shell prints in a here-document', () => {
    expect(stepsOf(fenced('', '$ cat > a.txt <<EOF', '> one', '> EOF'))).toEqual(['cat > a.txt <<EOF\none\nEOF']);
  });

  test.each([
    ['an indented block', ['List them:', '', `    ${GET}`, '', 'Done.']],
    ['an indented block in a list', ['1. List them:', '', `       $ ${GET}`, `       ${TABLE[0]}`, '', '    Then look at the result.']],
    ['a fence in a list', ['- List them:', '  ```bash', `  ${GET}`, '  ```']],
    ['a fence in a quote', ['> ```', `> ${GET}`, '> ```']],
    ['a fence in HTML', ['<details><summary>Solution</summary>', fenced('bash', GET), '</details>']],
    ['a block with another language', [fenced('yaml', GET)]],
    ['a fence that ends with a mark', ['```', GET, '```{{exec}}', 'Then go on.']],
    ['a marked span', [`Now \`${GET}\`{{exec}} lists them.`]],
    ['a sentence that asks for it', [`Run \`${GET}\` again. \`kubectl describe pod web\` would say more.`]],
    ['a numbered line of a block', [fenced('shell', `2. ${GET}`)]],
    ['a line with a stray backtick', [fenced('', `${GET}\``)]],
    ['a pre element', [`<pre><code>${GET}</code></pre>`]],
    ['a line of its own', ['List them', GET]],
  ])('are found in %s', (_, lines) => {
    expect(stepsOf(...lines)).toEqual([GET]);
  });

  test('are not taken from comments of HTML, from code or from a synopsis', () => {
    const hidden = ['<!--', fenced('bash', GET), '-->'];
    expect(stepsOf(...hidden, fenced('go', 'for i := range pods {', '}'), fenced('', 'kubectl [command] [TYPE]'))).toEqual([]);
  });

  test('know their line and their printed output, also with Windows line ends', () => {
    const [step] = read(['# Lab', '', '```', `$ ${GET}`, ...TABLE, '```'].join('\r\n')).steps;
    expect(step).toMatchObject({ line: 4, text: GET, prompt: '$', printed: TABLE.join('\n') });
  });
});

describe('files', () => {
  const APPLY = 'kubectl apply -f pod.yaml';

  test.each([
    ['the sentence before', ['Save this as `pod.yaml`:', fenced('yaml', ...POD)]],
    ['a Chinese sentence', ['创建pod.yaml，内容如下：', fenced('', ...POD)]],
    ['their first line', [fenced('yaml', '# pod.yaml', ...POD)]],
    ['their title', [fenced('yaml title="pod.yaml"', ...POD)]],
    ['an editor', [fenced('bash', 'vim pod.yaml'), 'Paste this:', fenced('yaml', ...POD)]],
    ['cat', [fenced('', '[root@master ~]# cat pod.yaml', ...POD)]],
  ])('get their name from %s', (_, lines) => {
    const [file, ...others] = read(...lines).steps;
    expect(file).toMatchObject({ kind: 'file', name: 'pod.yaml', text: expect.stringContaining(`${POD.join('\n')}\n`) });
    expect(others).toEqual([]);
  });

  test('get their name from the next command, also on the next slide', () => {
    expect(stepsOf('# One', fenced('yaml', ...POD), '---', fenced('', APPLY))).toEqual(['file pod.yaml', APPLY]);
  });

  test('keep the name under which the text has them created', () => {
    expect(stepsOf('Create a secret.yaml:', fenced('yaml', ...POD), fenced('', APPLY))).toEqual(['file secret.yaml', APPLY]);
  });

  test('share out the names that one command lists', () => {
    const named = (name: string): string => fenced('yaml', ...POD.with(3, `  name: ${name}`));
    expect(stepsOf(named('db'), named('api'), fenced('', 'kubectl apply -f api.yaml,db.yaml')).slice(0, 2)).toEqual([
      'file db.yaml',
      'file api.yaml',
    ]);
  });

  test('are applied if the sheet uses their object, but never applies them', () => {
    const { steps } = read('`pod.yaml`:', fenced('yaml', ...POD), fenced('', 'kubectl logs web'));
    expect(steps[1]).toMatchObject({ text: APPLY, isImplied: true });
  });

  test('are not made from printed or abridged objects', () => {
    const printed = POD.toSpliced(3, 0, '  uid: 1234');
    expect(stepsOf(fenced('yaml', ...printed), fenced('yaml', ...POD.toSpliced(4, 0, '...')), fenced('', APPLY))).toEqual([APPLY]);
  });

  test('without a name are applied only if the text goes on with their object', () => {
    expect(stepsOf('A pod looks like this:', fenced('yaml', ...POD), fenced('', 'kubectl get nodes'))).toEqual(['kubectl get nodes']);
    expect(stepsOf(fenced('yaml', ...POD), fenced('', 'kubectl logs web'))).toEqual([
      'file web-pod.yaml',
      'kubectl apply -f web-pod.yaml',
      'kubectl logs web',
    ]);
  });

  test('stop the reader where the text says to edit one', () => {
    const lines = [
      fenced('yaml', '# pod.yaml', ...POD),
      fenced('', APPLY),
      'Change the image in `pod.yaml`:',
      fenced('yaml', 'image: httpd'),
    ];
    const { steps } = read(...lines, fenced('', APPLY));
    expect(steps.slice(2)).toMatchObject([
      { text: 'vi pod.yaml', edit: { instruction: 'Change the image in pod.yaml:', excerpt: 'image: httpd' } },
      { text: APPLY },
    ]);
    expect(stepsOf(fenced('', 'kubectl edit pod web'))).toEqual(['stop: kubectl edit pod web']);
  });
});

describe('chapters', () => {
  test('begin at headings and slide separators, after the front matter', () => {
    const slides = ['---', 'title: "Pods"', 'marp: true', '---', 'Welcome', '', '---', 'class: center', '', '## The **first** pod', 'Text'];
    const { title, chapters } = read(...slides, '', '---', 'More', '', '二、服务', '=====', '###删除', 'End');
    expect(title).toBe('Pods');
    expect(chapters.map((chapter) => [chapter.level, chapter.title, chapter.parts.length])).toEqual([
      [0, 'Pods', 1],
      [2, 'The first pod', 1],
      [0, 'The first pod', 1],
      [1, '二、服务', 0],
      [3, '删除', 1],
    ]);
  });

  test('lose the properties and components of a slide tool', () => {
    const { chapters } = read('# One', 'Text', '', '---', 'level: 2', '---', '', '<v-click>', '', 'More `</p>`', '</v-click>');
    expect(chapters.map(({ parts }) => parts)).toEqual([
      [{ kind: 'prose', markdown: 'Text' }],
      [{ kind: 'prose', markdown: 'More `</p>`' }],
    ]);
  });

  test('have no HTML, but keep a placeholder', () => {
    const { chapters } = read(
      '<script>alert(1)</script>',
      'Use <b onclick="x()">your</b> <pod-name>.<img src="https://example.com/a.png">',
    );
    expect(chapters[0]?.parts).toEqual([{ kind: 'prose', markdown: 'Use your <pod-name>.' }]);
  });
});

test('a sheet above a limit is refused', () => {
  expect(parseEarlierSheet('a'.repeat(SHEET_LIMITS.characters + 1), 'lab.md')).toBe('tooLong');
  expect(parseEarlierSheet(fenced('sh', 'ls\n'.repeat(SHEET_LIMITS.parts)), 'lab.md')).toBe('tooManyParts');
});
