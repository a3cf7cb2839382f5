import { describe, expect, test } from 'vitest';
import { SHEET_LIMITS } from '#app/state/saved-sheet.ts';
import { fenced, readSheetLines as read } from '#testing/sheets/reading.ts';
import { type Sheet, unusedParts } from '../sheet.ts';
import { renumbered } from '../steps.ts';
import { parseSheet } from './parse.ts';

/** Lists the commands, and each file as `file NAME`. */
const labelsOf = ({ steps }: Sheet): readonly string[] =>
  steps.map((step) => (step.kind === 'file' ? `file ${step.name}` : step.edit ? `stop: ${step.text}` : step.text));

const stepsOf = (...lines: readonly string[]): readonly string[] => labelsOf(read(lines));

const unusedOf = (...lines: readonly string[]): readonly string[] =>
  unusedParts(read(lines)).map(({ reason, text }) => `${reason}: ${text.split('\n', 1).join()}`);

const POD = ['apiVersion: v1', 'kind: Pod', 'metadata:', '  name: web', 'spec:', '  containers:', '  - {name: web, image: nginx}'];
const TABLE = ['NAME   READY   STATUS', 'curl   1/1     Running'];
const GET = 'kubectl get pods';
const DELETE = 'kubectl delete pods --all';
const APPLY = 'kubectl apply -f pod.yaml';

describe('commands', () => {
  test.each([
    ['a table', TABLE],
    ['a report', ['service "web" deleted', 'deployment.apps/web created']],
    ['a manifest', POD],
    ['help', ['kubectl controls the Kubernetes cluster manager.', '', '  kubectl get pods -o wide']],
    ['a log', ['for more information see the manual', 'exit code is 1', 'kind: Event']],
    ['text with the signs of prompts', ['100% done', '<p> costs 5$ </p>', 'cpu: 50% of 2', 'a -> b']],
  ])('need no prompt, and %s below one is no command', (_, output) => {
    expect(stepsOf(fenced('bash', GET, ...output))).toEqual([GET]);
  });

  test.each(['ls /tmp > cat', 'make # kubectl get pods', './run.sh > ls', 'echo $ ls'])('keep "%s" whole, which has no prompt', (line) => {
    expect(stepsOf(fenced('bash', line))).toEqual([line]);
  });

  test.each([
    ['a test', '[ -d work ] || mkdir work'],
    ['an assignment', 'NS=dev'],
    ['a long dash', 'kubectl –n kube-system get pods'],
    ['a watch of plain words', 'watch kubectl get pods'],
    ['a misspelt verb', 'kubectl gte pods'],
  ])('may begin a script with %s', (_, line) => {
    expect(stepsOf(fenced('bash', line, 'export A=b', GET))).toEqual([line, 'export A=b', GET]);
  });

  test('may have a prompt only where output follows', () => {
    const block = fenced('shell', 'kk expose deployment web --port=80', '', '$ kk get svc web', ...TABLE);
    expect(stepsOf(block)).toEqual(['kk expose deployment web --port=80', 'kk get svc web']);
  });

  test('may lack the prompt that others have, unless they begin a sentence', () => {
    expect(stepsOf(fenced('', `$ ${GET}`, '', 'docker build .', `${GET} 命令会列出 Pod`))).toEqual([GET, 'docker build .']);
  });

  test('are two steps if one line has a change and its watch', () => {
    expect(stepsOf(fenced('sh', `${APPLY} && ${GET} -w`, `${APPLY} && ${GET}`))).toEqual([APPLY, `${GET} -w`, `${APPLY} && ${GET}`]);
  });

  test('know the output that stands below them as a comment', () => {
    const { steps } = read([fenced('sh', GET, ...TABLE.map((row) => `# ${row}`), GET, '# Now wait')]);
    expect(steps).toMatchObject([{ printed: TABLE.join('\n') }, { printed: '' }]);
  });

  test('lose a remark in Chinese', () => {
    expect(stepsOf(fenced('shell', `${GET}   ----三个`))).toEqual([GET]);
    expect(stepsOf(fenced('shell', '查看 Pod', `${GET}   查看状态`, `${GET} //再看一次`, `${GET} \`第三次\``))).toEqual([GET, GET, GET]);
  });

  test('go on over continued lines, loops and here-documents', () => {
    const continued = ['kubectl run web \\', '  --image=nginx'];
    const loop = ['for i in 1 2; do', '  kubectl get pod web', 'done'];
    const document = ['cat <<EOF | kubectl apply -f -', ...POD, 'EOF'];
    expect(stepsOf(fenced('sh', ...continued, ...loop, ...document, GET))).toEqual(
      [continued, loop, document, [GET]].map((lines) => lines.join('\n')),
    );
  });

  test('lose the prompts that a shell prints before their further lines', () => {
    expect(stepsOf(fenced('', '$ cat > a.txt <<EOF', '> one', '> EOF'))).toEqual(['cat > a.txt <<EOF\none\nEOF']);
    expect(stepsOf(fenced('powershell', 'PS C:\\lab> kubectl run web `', '>> --image=nginx'))).toEqual([
      'kubectl run web \\\n  --image=nginx',
    ]);
  });

  test.each([
    ['an indented block directly below a sentence', ['List them:', `    ${GET}`]],
    ['a fence after a tab in a list', ['1.\t```bash', `\t${GET}`, '\t```', '', '## Next']],
    ['a fence whose content has left its list', ['1. List them:', '   ```bash', GET, '```']],
    ['a fence that is indented too far', ['List them:', '      ```bash', `      ${GET}`, '      ```']],
    ['a fence that closes on the last line', ['```', `${GET}\`\`\``, 'Done.']],
    ['a fence that has the command for its info', [`\`\`\`${GET}`, '```']],
    ['a fence in HTML', ['<details><summary>Solution</summary>', fenced('bash', GET), '</details>']],
    ['a pre element within a line', [`<details><summary>Solution</summary><pre>${GET}</pre></details>`]],
    ['a block with another language', [fenced('yaml', GET)]],
    ['a marked span', [`Now \`${GET}\`{{exec}} lists them.`]],
    ['a span that is alone on its line', ['List them:', '', `- \`${GET}\``]],
    ['a numbered line of a block', [fenced('shell', `2. ${GET}`)]],
    ['a line of its own', ['List them', GET]],
    ['the tab that is not for Windows', ['=== "Windows"', `    \`${DELETE}\``, '=== "Linux"', `    \`${GET}\``]],
  ])('are found in %s', (_, lines) => {
    expect(stepsOf(...lines)).toEqual([GET]);
  });

  test('are found after a block that is never closed', () => {
    expect(stepsOf('```bash', GET, '', fenced('bash', APPLY))).toEqual([GET, APPLY]);
  });

  test('know their line and their printed output', () => {
    const { steps } = read(['# Lab', '', fenced('', `$ ${GET}`), 'You should see:', fenced('', ...TABLE)]);
    expect(steps).toMatchObject([{ line: 4, text: GET, prompt: '$', printed: TABLE.join('\n') }]);
  });
});

describe('what is uncertain is not run', () => {
  test.each([
    ['inSentence', [`Do not run \`${DELETE}\` yet.`]],
    ['inSentence', [`Run \`${DELETE}\` again.`]],
    ['inSentence', ['Later you can use', `\`${DELETE}\``, 'to clean up.']],
    ['warned', ['Never run this on a shared cluster:', fenced('bash', DELETE)]],
    ['warned', ['请不要执行下面的命令：', fenced('bash', DELETE)]],
    ['warned', [fenced('bash', '# do not run this', DELETE)]],
    ['warned', ['The following would be a mistake:', fenced('bash', DELETE)]],
    ['warned', ['错误示范：', fenced('bash', DELETE)]],
    ['unclear', [fenced('console', `12:01 anna in lab on main took 3s :: ${DELETE}`, 'pod "web" deleted')]],
    ['unclear', [fenced('', `\uE0B0 anna \uE0B0 lab \uE0B0 ${DELETE}`)]],
    ['alternative', ['Or:', fenced('bash', DELETE)]],
    ['commentedOut', [fenced('bash', `# ${DELETE}`)]],
    ['hidden', ['<!--', fenced('bash', DELETE), '-->']],
    ['hidden', ['{/*', fenced('bash', DELETE), '*/}']],
    ['hidden', ['{% comment %}', fenced('bash', DELETE), '{% endcomment %}']],
    ['unclear', [fenced('console', '$ helm status web', 'NOTES:', DELETE)]],
    ['unclear', ['Example:', fenced('', 'like so', `    ${DELETE}`)]],
    ['unclear', ['The output is:', fenced('', 'NOTES:', DELETE)]],
  ])('%s: %j', (reason, lines) => {
    const sheet = [fenced('bash', GET), ...lines];
    expect(stepsOf(...sheet)).not.toContain(DELETE);
    expect(unusedOf(...sheet)).toContain(`${reason}: ${DELETE}`);
  });

  test('an unknown program and a synopsis hide none of the commands after them', () => {
    const block = fenced('bash', 'kubectl get [flags]', 'frobnicate web', GET);
    expect(stepsOf(block)).toEqual([GET]);
    expect(unusedOf(block)).toEqual(['synopsis: kubectl get [flags]', 'unclear: frobnicate web']);
  });

  test('a diagram is no test, and another program’s line in the text is only offered', () => {
    expect(stepsOf(fenced('bash', '[ Control plane ]'), 'ctr images list -q')).toEqual([]);
    expect(unusedOf('ctr images list -q')).toEqual(['unclear: ctr images list -q']);
  });

  test('a warning about one command leaves the next block alone', () => {
    expect(stepsOf(`Do not run \`${DELETE}\` yet.`, '', fenced('bash', GET))).toEqual([GET]);
  });

  test('a script is saved if it has a name, and offered if not', () => {
    const script = fenced('bash', '#!/bin/sh', DELETE);
    expect(stepsOf('Save this as `clean.sh`:', script)).toEqual(['file clean.sh']);
    expect(unusedOf(script)).toEqual(['script: #!/bin/sh']);
  });
});

describe('files', () => {
  const named = (name: string): string => fenced('yaml', ...POD.with(3, `  name: ${name}`));

  test.each([
    ['the sentence before', ['Save this as `pod.yaml`:', fenced('yaml', ...POD)]],
    ['the sentence after', [fenced('yaml', ...POD), 'Save it as `pod.yaml`.']],
    ['a Chinese sentence', ['创建pod.yaml，内容如下：', fenced('', ...POD)]],
    ['their first line', [fenced('yaml', '# pod.yaml', ...POD)]],
    ['their title', [fenced('yaml title="pod.yaml"', ...POD)]],
    ['a cell’s magic', [fenced('python', '%%writefile pod.yaml', ...POD)]],
    ['an editor', [fenced('bash', 'vim pod.yaml'), 'Paste this:', fenced('yaml', ...POD)]],
    ['cat', [fenced('', '[root@master ~]# cat pod.yaml', ...POD)]],
  ])('get their name from %s', (_, lines) => {
    expect(read(lines).steps).toMatchObject([{ kind: 'file', name: 'pod.yaml', text: expect.stringContaining(`${POD.join('\n')}\n`) }]);
  });

  test('get their name from the next command, also on the next slide', () => {
    expect(stepsOf('# One', fenced('yaml', ...POD), '---', fenced('', APPLY))).toEqual(['file pod.yaml', APPLY]);
  });

  test('are written before the command that the sheet gives first, and a form to fill in is none', () => {
    const form = fenced('yaml', ...POD.with(3, '  name: # yours'));
    expect(stepsOf(form, fenced('', APPLY), 'With this content:', fenced('yaml', ...POD))).toEqual(['file pod.yaml', APPLY]);
  });

  test('get their names from their headings, in whichever order they are applied', () => {
    const { steps } = read([
      '### k8s/one.yaml',
      named('alpha'),
      '### k8s/two.yaml',
      named('beta'),
      fenced('', 'kubectl apply -f k8s/two.yaml,k8s/one.yaml'),
    ]);
    expect(steps.slice(0, 2)).toMatchObject([
      { name: 'k8s/one.yaml', text: expect.stringContaining('alpha') },
      { name: 'k8s/two.yaml', text: expect.stringContaining('beta') },
    ]);
  });

  test('share out the names that one command lists, but only by their objects', () => {
    const apply = fenced('', 'kubectl apply -f api.yaml,db.yaml');
    expect(stepsOf(named('db'), named('api'), apply).slice(0, 2)).toEqual(['file db.yaml', 'file api.yaml']);
    expect(unusedOf(named('one'), named('two'), apply)).toEqual(['noName: apiVersion: v1', 'noName: apiVersion: v1']);
  });

  test('keep a fence and dots that are within a value', () => {
    const lines = [
      '# a.yaml',
      'apiVersion: v1',
      'kind: ConfigMap',
      'metadata: {name: a}',
      'data:',
      '  help: |',
      '    ```',
      '    ....',
      '    ```',
      '  mode: test',
    ];
    expect(read([fenced('yaml', ...lines)]).steps).toMatchObject([{ text: `${lines.join('\n')}\n` }]);
  });

  test('are not made from printed or abridged objects', () => {
    const blocks = [
      fenced('yaml', ...POD.toSpliced(3, 0, '  uid: 1234')),
      fenced('yaml', ...POD.toSpliced(4, 0, '...')),
      fenced('', APPLY),
    ];
    expect(stepsOf(...blocks)).toEqual([APPLY]);
    expect(stepsOf(fenced('', 'kubectl get pod web -o yaml'), fenced('yaml', ...POD), fenced('', APPLY))).toHaveLength(2);
  });

  test('are not applied unless a command does so', () => {
    const file = ['`pod.yaml`:', fenced('yaml', ...POD)];
    expect(stepsOf(...file, fenced('', 'kubectl logs web'))).toEqual(['file pod.yaml', 'kubectl logs web']);
    expect(unusedOf(...file)).toEqual([`notApplied: ${APPLY}`]);
    expect(unusedOf(...file, 'Apply the file.')).toEqual(['applySentence: Apply the file.']);
    expect(unusedOf('部署 `web.yaml` 作为后端。')).toEqual(['applySentence: 部署 web.yaml 作为后端。']);
    expect(unusedOf(...file, 'Apply the file:', fenced('', APPLY))).toEqual([]);
  });
});

describe('edits', () => {
  const applied = fenced('', APPLY);

  test('stop the reader, with the lines that the author shows', () => {
    const { steps } = read([applied, 'Change the image in `pod.yaml`:', fenced('yaml', 'image: httpd'), applied]);
    expect(steps[1]).toMatchObject({
      line: 4,
      edit: { name: 'pod.yaml', instruction: 'Change the image in pod.yaml:', excerpt: 'image: httpd' },
    });
    expect(stepsOf(fenced('', 'kubectl edit pod web'))).toEqual(['stop: kubectl edit pod web']);
  });

  test.each([
    ['before a comment', ['Edit `pod.yaml` so that it has one label.', fenced('', '# send it again', APPLY)]],
    ['that is not the last', ['Now update the selector. Both versions then get requests.', applied]],
    ['before a command that changes something else', ['Edit `pod.yaml` to add a port.', fenced('', 'echo done')]],
    ['in Chinese', ['把副本数改为 3，再应用一次：', applied]],
  ])('are found in a sentence %s', (_, lines) => {
    expect(stepsOf(applied, ...lines)).toEqual([APPLY, 'stop: vi pod.yaml', expect.not.stringContaining('stop')]);
  });

  test('come before the offer to apply their file', () => {
    expect(labelsOf(read([applied, 'Edit `pod.yaml`. Then apply it.'], ['4.1']))).toEqual([APPLY, 'stop: vi pod.yaml', APPLY]);
  });

  test('are only offered if the file is not certain, or the sentence is a comment', () => {
    expect(unusedOf(applied, 'Change the port in the manifest.', fenced('', GET))).toEqual([
      'editSentence: Change the port in the manifest.',
    ]);
    expect(stepsOf(fenced('', APPLY, '# edit pod.yaml', APPLY))).toEqual([APPLY, APPLY]);
  });

  test('are not made of a Chinese sentence about the effect of a change', () => {
    expect(stepsOf(applied, '修改容器配置会触发重启：', applied)).toEqual([APPLY, APPLY]);
  });

  test('are not made of a sentence that describes the next command', () => {
    const lines = [
      applied,
      'Change the image:',
      fenced('', 'kubectl set image pod/web web=httpd'),
      'Update the app:',
      fenced('', 'kubectl apply -f v2.yaml'),
    ];
    expect([stepsOf(...lines).length, unusedOf(...lines)]).toEqual([3, []]);
  });
});

describe('a correction', () => {
  const lines = [`Run \`${GET}\` or \`${DELETE}\`.`, fenced('', '$ ls', 'frob web', 'frob db'), fenced('yaml', ...POD)];

  test.each([
    ['uses the second command of a sentence', ['1.1'], [DELETE, 'ls']],
    ['drops a command', ['3'], []],
    ['makes commands of output', ['4'], ['ls', 'frob web', 'frob db']],
    ['drops one of the commands that another has made', ['4', '4/1'], ['ls', 'frob web']],
    ['writes and applies a manifest without a name', ['8'], ['ls', 'file web-pod.yaml', 'kubectl apply -f web-pod.yaml']],
    ['that names no part is ignored', ['99', '__proto__'], ['ls']],
  ])('%s', (_, corrections, steps) => {
    expect(labelsOf(read(lines, corrections))).toEqual(steps);
  });

  test('keeps the reader’s progress with the steps that were run', () => {
    const progress = { next: 1, runs: [{ step: 0, atUs: 5 }], written: [] };
    expect(renumbered(progress, read(lines), read(lines, ['1']))).toEqual({ next: 2, runs: [{ step: 1, atUs: 5 }], written: [] });
    expect(renumbered(progress, read(lines), read(lines, ['3']))).toMatchObject({ next: 0, runs: [{ atUs: 5 }] });
  });
});

describe('chapters', () => {
  test('begin at headings and slide separators, after the front matter', () => {
    const slides = ['---', 'title: "Pods"', 'marp: true', '---', 'Welcome', '', '---', 'class: center', '', '## The **first** pod', 'Text'];
    const { title, chapters } = read([...slides, '---', 'More', '', '二、服务', '=====', '###删除', 'End']);
    expect(title).toBe('Pods');
    expect(chapters.map((chapter) => [chapter.level, chapter.title, chapter.parts.length])).toEqual([
      [0, 'Pods', 1],
      [2, 'The first pod', 1],
      [0, 'The first pod', 1],
      [1, '二、服务', 0],
      [3, '删除', 1],
    ]);
  });

  test('have no HTML and no components, but keep a placeholder', () => {
    const { chapters } = read([
      '<script>alert(1)</script>',
      '<v-click>',
      'Use <b onclick="x()">your</b> <pod-name> `<!--`.<img src="a.png">',
      '-->',
    ]);
    expect(chapters[0]?.parts).toEqual([{ kind: 'prose', markdown: 'Use your <pod-name> `<!--`.\n-->' }]);
  });
});

test('a sheet above a limit is refused', () => {
  expect(parseSheet('a'.repeat(SHEET_LIMITS.characters + 1), 'lab.md')).toBe('tooLong');
  expect(parseSheet(fenced('sh', 'ls\n'.repeat(SHEET_LIMITS.parts)), 'lab.md')).toBe('tooManyParts');
});
