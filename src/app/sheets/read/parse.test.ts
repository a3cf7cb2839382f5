import { describe, expect, test } from 'vitest';
import { SHEET_LIMITS } from '#app/state/saved-sheet.ts';
import { fenced, readSheetLines as read } from '#testing/sheets/reading.ts';
import { type Sheet, unusedParts } from '../sheet.ts';
import { renumbered } from '../steps.ts';
import { parseSheet } from './parse.ts';
import { CURRENT_REVISION, parseSavedSheet } from './revisions.ts';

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

describe('a pattern', () => {
  test.each([
    "kubectl get deployments -l 'LABEL in (FIRST,SECOND,...)'",
    'kubectl delete pods -l KEY=VALUE',
    'kubectl delete pods --selector=app=VALUE',
    'kubectl delete pods -l key=value',
    'kubectl delete pods -l key1=value1,key2=value2',
    'cd lab && kubectl get pods; kubectl delete pods -l KEY=VALUE',
    "kubectl delete all -l '<key>=<value>'",
    'kubectl delete TYPE/NAME',
    'kubectl label pod web KEY_1=VAL_1',
    'kubectl get pods -n NAMESPACE',
    'kubectl scale deployment web --replicas=COUNT',
    'helm install RELEASE CHART',
  ])('such as %s is not run', (line) => {
    expect(unusedOf(fenced('console', line))).toEqual([`synopsis: ${line}`]);
  });

  test.each([
    "kubectl get nodes -l 'kubernetes.io/os in (linux,windows)'",
    'kubectl get pods -l TYPE=db,ENV=PROD',
    'kubectl set env deployment/web DB_NAME=shop FILE_PATH-',
    'kubectl create configmap a --from-literal=KEY=VALUE',
    'kubectl get pods -o custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[*].image',
    'kubectl get pods -n $NAMESPACE | grep -v NAME',
    'kubectl exec web -- printenv PATH',
    'kubectl logs POD_NAME',
    'kubectl logs web-...',
  ])('is not seen in %s', (line) => {
    expect(stepsOf(fenced('console', line))).toEqual([line]);
  });

  test('is not seen in a label that the sheet sets, but in a placeholder that it gives as syntax', () => {
    expect(stepsOf(fenced('sh', 'kubectl label pod web key=value', `${GET} -l key=value`))).toHaveLength(2);
    expect(stepsOf('The syntax is:', fenced('sh', 'kubectl delete pod <pod-name>'))).toEqual([]);
  });
});

describe('installations for several systems', () => {
  const [BREW, APT, CHOCO] = ['brew install helm', 'sudo apt install helm', 'choco install kubernetes-helm'];
  const block = (line: string): string => fenced('sh', line);

  test.each([
    ['headings', ['### macOS', block(BREW), '### Ubuntu', block(APT), '### Windows', block(CHOCO), 'Then check:', block(GET)]],
    ['sentences', ['**On a Mac:**', block(BREW), 'Linux 用户：', block(APT), 'If you have Windows:', block(CHOCO), 'Go on.', block(GET)]],
    ['comments', [fenced('sh', '# macOS', BREW, '# Linux', APT, '# Windows', CHOCO, '', GET)]],
    ['their programs', [block(BREW), block(APT), block(CHOCO), block(GET)]],
  ])('are alternatives, told apart by %s', (_, lines) => {
    expect(stepsOf(...lines)).toEqual([APT, GET]);
    expect(unusedOf(...lines).filter((each) => !each.startsWith('comment'))).toEqual([`alternative: ${BREW}`, `alternative: ${CHOCO}`]);
  });

  test('may be cluster commands below a mere label', () => {
    const starts = ['minikube start --driver=hyperkit', 'minikube start --driver=kvm2'];
    expect(stepsOf('macOS:', block(starts[0] ?? ''), 'Linux:', block(starts[1] ?? ''))).toEqual([starts[1]]);
  });

  test('are not seen in a single system, or in the images of pods', () => {
    expect(stepsOf('## macOS', block(BREW), '## Use it', block(GET))).toEqual([BREW, GET]);
    expect(stepsOf('Run an Ubuntu pod:', block(APPLY), 'Run a CentOS pod:', block(GET))).toEqual([APPLY, GET]);
  });
});

describe('tabs', () => {
  const [OTHER, MEANT] = [fenced('sh', DELETE), fenced('sh', GET)];
  const indented = (block: string): string => block.replaceAll(/^/gm, '    ');
  const items = (mark: string): readonly string[] => [
    '<TabItem value="a" label="The default one">',
    OTHER,
    '</TabItem>',
    `<TabItem value="b" ${mark}>`,
    MEANT,
    '</TabItem>',
    '</Tabs>',
  ];
  const WITH_DEFAULT: readonly (readonly [string, readonly string[]])[] = [
    ['MkDocs’ plus', ['=== "kind"', indented(OTHER), '===+ "minikube"', indented(MEANT)]],
    ['Docusaurus’s attribute', ['<Tabs>', ...items('default')]],
    ['Docusaurus’s group', ['<Tabs', '  defaultValue="b"', '  groupId="os">', ...items('')]],
    ['Hugo’s attribute', ['{{< tabs >}}', '{{% tab name="a" %}}', OTHER, '{{% tab name="b" selected="true" %}}', MEANT, '{{< /tabs >}}']],
  ];

  test.each<readonly [string, readonly string[]]>([
    ...WITH_DEFAULT,
    ['MkDocs’ option', ['/// tab | kind', OTHER, '///', '', '/// tab | minikube', '    select: True', '', MEANT, '///']],
    ['order, within a note', ['//// note | Try it', '/// tab | kind', MEANT, '///', '/// tab | minikube', OTHER, '///', '////']],
  ])('follow the default that is given by %s', (_, lines) => {
    expect([stepsOf(...lines), unusedOf(...lines)]).toEqual([[GET], [`otherTab: ${DELETE}`]]);
  });

  test.each([
    [['=== "a"', indented(MEANT), '=== "b"', indented(OTHER), '===! "c"', indented(MEANT), '=== "d"', indented(OTHER)]],
    [['/// tab | a', MEANT, '///', '/// tab | b', OTHER, '///', '/// tab | c', '    new: true', MEANT, '///']],
  ])('begin a new group where the author says so: %j', (lines) => {
    expect(stepsOf(...lines)).toEqual([GET, GET]);
  });

  test.each(WITH_DEFAULT)('of a sheet that was saved with the first revision ignore %s', (_, lines) => {
    expect(parseSavedSheet(lines.join('\n'), 'lab.md', { corrections: [], keptFiles: [] })).toMatchObject({ steps: [{ text: DELETE }] });
  });
});

describe('a sentence', () => {
  test.each([
    `2. You can confirm your guess via \`${GET}\``,
    `1. List the pods: \`${GET}\``,
    `Now run \`${GET}\` to see them.`,
    `Check the result with \`${GET}\`.`,
    `3. 使用 \`${GET}\` 查看状态。`,
    `然后执行 \`${GET}\`。`,
  ])('runs its command: %s', (line) => {
    expect(stepsOf(line)).toEqual([GET]);
  });

  test.each([
    `1. \`${GET}\` lists the pods.`,
    `1. If that fails, run \`${GET}\`.`,
    `1. Do not run \`${GET}\` yet.`,
    `1. What happens when you run \`${GET}\`?`,
    `1. 也可以使用 \`${GET}\`。`,
    '1. Make one with `kubectl create deployment web`.',
    '1. Run `kubectl logs --previous` on it.',
    'Run `modprobe br_netfilter` on each machine.',
    `You can list them with \`${GET}\`.`,
    `1. You can clean up with \`${DELETE}\`.`,
  ])('only offers its command: %s', (line) => {
    expect([stepsOf(line), unusedOf(line)]).toEqual([[], [expect.stringMatching(/^inSentence/)]]);
  });

  test('leaves its command to the block that repeats it', () => {
    expect(stepsOf(`Run \`${GET}\`:`, fenced('sh', GET))).toEqual([GET]);
  });

  test.each([
    ['1. 阅读 [pod.yaml](pod.yaml)，然后把它应用到集群；'],
    ['Read [the manifest](pod.yaml). Then apply it.'],
    ['Create the Pod defined in [pod.yaml](pod.yaml).'],
  ])('applies the file that it links: %s', (line) => {
    expect([stepsOf(line, fenced('sh', GET)), unusedOf(line, fenced('sh', GET))]).toEqual([[APPLY, GET], []]);
    expect(stepsOf(line, fenced('sh', APPLY))).toEqual([APPLY]);
  });

  test.each([
    'Read [pod.yaml](pod.yaml). Deploy a second application by yourself.',
    'If you like, apply [it](pod.yaml).',
    'We apply [pod.yaml](pod.yaml) in the next lab.',
    'Deploy the chart with [these values](values.yaml).',
  ])('applies no file in: %s', (line) => {
    expect(stepsOf(line)).toEqual([]);
  });

  test('is listed if the sheet goes on as if its change had been made', () => {
    expect(unusedOf('Create a namespace called shop.', fenced('sh', `${GET} -n shop`))).toEqual([
      'taskSentence: Create a namespace called shop.',
    ]);
    expect(unusedOf('Create a namespace:', fenced('sh', 'kubectl create namespace shop'))).toEqual([]);
  });
});

describe('no line is dropped without a word', () => {
  test.each(['direnv allow .', 'pulumi stack init dev', './setup.sh', 'k9s'])('%s in a list is offered', (command) => {
    const lines = [`1. \`${APPLY}\``, `2. \`${command}\``, `3. \`${GET}\``];
    expect(unusedOf(...lines)).toEqual([`unclear: ${command}`]);
    expect(labelsOf(read(lines, ['2']))).toEqual([APPLY, command, GET]);
  });

  test('a list of terms has no commands', () => {
    expect(unusedOf('- `replicas: 3`', '- `kubectl get`', '- `Pending`', '- `docker`')).toEqual([]);
  });

  test('a program that a word processor has capitalised is run, but a sentence about it is not', () => {
    const lines = ['Kubectl create namespace dev', 'Helm list', 'KUBECTL get pods'];
    expect(stepsOf(fenced('', ...lines))).toEqual(lines.map((line) => line.toLowerCase()));
    expect(stepsOf('Kubectl get pods', '', 'Kubectl apply is the command to use.', '', '- `Kubectl get pods`')).toEqual([GET, GET]);
  });

  test.each([
    ['$ns = "dev"', 'ns="dev"'],
    ['PS C:\\lab> $env:NS = "dev"', 'export NS="dev"'],
    [`$pod = (${GET} -o name)`, `pod=$(${GET} -o name)`],
    ['helm.exe install web .\\charts\\web -n $env:NS', 'helm install web ./charts/web -n $NS'],
  ])('PowerShell’s %s is run as %s', (line, command) => {
    expect(stepsOf(fenced('powershell', line))).toEqual([command]);
  });

  test('PowerShell’s variable is set between commands, and an assignment that needs PowerShell is offered', () => {
    const lines = [GET, '$ns = "dev"', 'kubectl.exe create namespace $ns', '$now = Get-Date'];
    expect(stepsOf(fenced('powershell', ...lines))).toEqual([GET, 'ns="dev"', 'kubectl.exe create namespace $ns']);
    expect(unusedOf(fenced('powershell', ...lines))).toEqual(['unclear: $now=Get-Date']);
  });
});

test('a saved sheet keeps the steps and the corrections of the revision that it was saved with', () => {
  const text = [
    `1. Run \`${GET}\``,
    '2. `direnv allow .`',
    '3. Apply [it](pod.yaml).',
    fenced('sh', 'brew install helm', 'apt install helm', `${GET} -l KEY=VALUE`),
  ].join('\n');
  const stepsWith = (revision: number | undefined, corrections: readonly string[]): unknown => {
    const sheet = parseSavedSheet(text, 'lab.md', { revision, corrections, keptFiles: [] });
    return typeof sheet === 'string' ? sheet : labelsOf(sheet);
  };

  expect(stepsWith(undefined, ['1'])).toEqual([GET, 'brew install helm', 'apt install helm', `${GET} -l KEY=VALUE`]);
  expect(stepsWith(CURRENT_REVISION, [])).toEqual([GET, APPLY, 'apt install helm']);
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
    const progress = { chapter: 0, next: 1, runs: [{ step: 0, atUs: 5 }], written: [] };
    expect(renumbered(progress, read(lines), read(lines, ['1']))).toEqual({
      chapter: 0,
      next: 2,
      runs: [{ step: 1, atUs: 5 }],
      written: [],
    });
    expect(renumbered(progress, read(lines), read(lines, ['3']))).toMatchObject({ next: 0, runs: [{ atUs: 5 }] });
  });
});

describe('chapters', () => {
  test('begin at headings and slide separators, after the front matter', () => {
    const slides = ['---', 'title: "Pods"', '---', 'Welcome', '', '---', 'class: center', '', '## The **first** pod', 'Text'];
    const { title, chapters } = read([...slides, '---', 'More', '', '二、服务', '=====', '###删除', 'End']);
    expect(title).toBe('Pods');
    expect(chapters.map((chapter) => [chapter.level, chapter.title, chapter.parts.length])).toEqual([
      [0, 'Pods', 1],
      [2, 'The first pod', 1],
      [1, '二、服务', 3],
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
