// Types ordinary command lines into the page's terminal, on a new cluster.
import { beforeEach, describe, expect, it } from 'vitest';
import { PageTerminal } from '#testing/page-terminal.ts';
import { MISSING_PROGRAMS } from './missing-programs.ts';
import { isKubectlLine } from './verbs.ts';

const terminal = new PageTerminal();
const type = (line: string): Promise<string> => terminal.type(line);
const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;

beforeEach(() => type('set +eux; cd; unset KUBECONFIG; rm -rf * /tmp/*'));

describe('verbs without the word kubectl', () => {
  it.each([
    'cp a.txt web:/tmp/a.txt',
    'cp shop/web:/etc/hosts hosts',
    'diff -f web.yaml',
    'diff -k shop',
    'top nodes',
    'top -n shop pod',
    'wait --for=condition=Ready pod/web',
    'set image pod/web main=nginx',
    'exec web -- ls',
    'exec -it web -- sh',
    'patch pod web -p {}',
    'cp --help',
    '--context intern auth can-i delete nodes',
    '-n kube-system get pods',
    '--insecure-skip-tls-verify get pods',
  ])('gives %s to kubectl', (line) => expect(isKubectlLine(line.split(' '))).toBe(true));

  it.each([
    'cp a.txt b.txt',
    'cp -r a b',
    'diff -u a b',
    'top',
    'top -b -n 1',
    'wait',
    'wait $!',
    'set -euo pipefail',
    'set -- image',
    'exec kubectl exec web -- ls',
    'patch -p1',
    '-n get',
  ])('leaves %s to the shell', (line) => expect(isKubectlLine(line.split(' '))).toBe(false));
});

it('advises a pod only for addresses that the terminal cannot reach', async () => {
  expect(await type('curl -m 1 10.96.9.9')).toContain('reached from a pod');
  expect(await type('curl http：//shop')).toMatch(/^curl: \(6\).*\n$/);
  expect(await type('curl -m 1 http://172.18.0.99:30080')).toMatch(/^curl: \(28\).*\n$/);
});

describe('flags before the verb', () => {
  it('lists the pods of kube-system with KUBECONFIG set', async () => {
    await type('kubectl config view --raw > lab.conf');
    await type('export KUBECONFIG=lab.conf');
    expect(await type('kubectl -n kube-system get pods')).toContain('coredns');
    expect(await type('mkdir elsewhere; export KUBECONFIG=$PWD/lab.conf; cd elsewhere; -n kube-system get pods')).toContain('coredns');
  });

  it('edits and builds', async () => {
    expect(await type('kubectl -n kube-system edit configmap coredns')).toContain('coredns.yaml is open');
    terminal.files.set('shop/kustomization.yaml', 'resources: [a.yaml]').set('shop/a.yaml', configMap('a'));
    expect(await type('kubectl -n shop kustomize shop')).toContain('name: a');
  });
});

describe('directories', () => {
  it('makes, enters and lists them', async () => {
    expect(await type('mkdir -p app/conf && cd app && pwd && echo a > conf/a.txt && touch .env b && ls; cd -; ls app/conf')).toBe(
      '/home/student/app\nb\nconf\n/home/student\na.txt\n',
    );
    expect([...terminal.files.keys()]).toEqual(['app/conf/a.txt', 'app/.env', 'app/b']);
    expect(await type('(cd app/conf; cat ../conf/a.txt $(pwd)/a.txt ~/app/conf/a.txt); pwd')).toBe('a\na\na\n/home/student\n');
  });

  it.each([
    ['cd nowhere', 'cd: nowhere: No such file or directory'],
    ['touch a; cd a', 'cd: a: Not a directory'],
    ['mkdir a; mkdir a', "mkdir: cannot create directory 'a': File exists"],
    ['mkdir a/b', "mkdir: cannot create directory 'a/b': No such file or directory"],
    ['mkdir a; cp a b', "cp: -r not specified; omitting directory 'a'"],
    ['mkdir a; cp -r a a/b', "cp: cannot copy a directory, 'a', into itself, 'a/b'"],
    ['mkdir a; rm a', "rm: cannot remove 'a': Is a directory"],
    ['mkdir a; echo x > a', 'sh: a: Is a directory'],
    ['touch a; cp --backup a b', 'cp: The option --backup is not simulated.'],
    ['sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config', 'as with ssh node-1'],
  ])('refuses %s', async (line, message) => {
    expect(await type(line)).toContain(message);
    expect(terminal.exitCode).not.toBe(0);
  });

  it('goes on after a write to the default kubeconfig, and after an option that changes only what is printed', async () => {
    expect(await type('mkdir -p ~/.kube && echo a > ~/.kube/config && kubectl get ns default -o name')).toMatch(
      /Changing this file directly is not simulated.*\nnamespace\/default\n$/,
    );
    expect(await type('mkdir -pv a && touch a/b && ls -t a')).toMatch(/^mkdir: The option -v .*\nls: The option -t .* no effect.\nb\n$/);
  });

  it('reads a folder with -f, and says which folder -f . leaves out', async () => {
    terminal.files.set('z.yaml', configMap('z')).set('app/a.yaml', configMap('a'));
    const names = (flags: string): Promise<string> => type(`kubectl create ${flags} --dry-run=client -o name`);
    for (const path of ['app', 'app/', './app/']) expect(await names(`-f ${path}`)).toBe('configmap/a\n');
    expect(await names('-f .')).toMatch(/^configmap\/z\n.* not those in app\/\. Add -R/);
    expect(await names('-R -f .')).toBe('configmap/a\nconfigmap/z\n');
    expect(await names('-Rf .')).toBe('configmap/a\nconfigmap/z\n');
  });

  it('records the path of a certificate as it is written, and reads /dev/stdin', async () => {
    await type('mkdir lab; cd lab; kubectl config --kubeconfig=demo set-cluster a --certificate-authority=ca.crt');
    expect(terminal.files.get('lab/demo')).toContain('certificate-authority: ca.crt');
    expect(await type(`echo '${configMap('a')}' | kubectl create -f /dev/stdin --dry-run=client -o name`)).toBe('configmap/a\n');
  });

  it('copies, moves and compares files and folders', async () => {
    await type('mkdir a; seq 3 > a/n.txt; cp -r a b; cp a/*.txt .; mv b c; sed -i "s/2/two/;3d" c/n.txt; echo 4 >> n.txt');
    expect(await type('diff a/n.txt c/n.txt; echo $?; diff a/n.txt n.txt; diff n.txt a')).toBe(
      '2,3c2\n< 2\n< 3\n---\n> two\n1\n3a4\n> 4\n4d3\n< 4\n',
    );
    expect(await type('diff -u a/n.txt n.txt')).toBe('--- a/n.txt\n+++ n.txt\n@@ -1,3 +1,4 @@\n 1\n 2\n 3\n+4\n');
    expect(await type('touch c/new; diff -rq a c; seq 3 | diff - a/n.txt; echo $?')).toBe(
      'Files a/n.txt and c/n.txt differ\nOnly in c: new\n0\n',
    );
    expect(await type('cp ~/.kube/config mine; grep current-context mine')).toBe('current-context: kubernetes-admin@kubernetes\n');
  });

  it.each(['shop', '/tmp/shop'])('resolves the paths of kubectl and kustomize in %s', async (folder) => {
    terminal.files
      .set('a.yaml', configMap('home'))
      .set(`${folder}/base/a.yaml`, configMap('base'))
      .set(`${folder}/base/kustomization.yaml`, 'resources: [a.yaml]')
      .set(`${folder}/dev/kustomization.yaml`, 'resources: [../base]\nnamePrefix: dev-')
      .set(`${folder}/a.yaml`, configMap('shop'));
    const names = (flags: string): Promise<string> => type(`kubectl create ${flags} --dry-run=client -o name`);
    await type(`cd ${folder}`);
    expect(await names('-f a.yaml')).toBe('configmap/shop\n');
    expect(await names('-f .')).toBe('configmap/shop\n');
    expect(await names('--filename=base/a.yaml,$HOME/a.yaml')).toBe('configmap/base\nconfigmap/home\n');
    await type('cd dev');
    expect(await names('-k .')).toBe('configmap/dev-base\n');
    expect(await names('-f ../a.yaml')).toBe('configmap/shop\n');
    expect(await type('kubectl kustomize | grep name:; kustomize build ../base | grep name:')).toBe('  name: dev-base\n  name: base\n');
    expect(await type('create cm c --from-file=. --from-file k=../a.yaml --dry-run=client -o jsonpath={.data} | jq -c keys')).toBe(
      '["k","kustomization.yaml"]\n',
    );
  });

  it('resolves the paths of docker', async () => {
    terminal.files.set('Dockerfile', 'FROM nowhere').set('site/Dockerfile', 'FROM busybox\nCOPY a.txt /a.txt').set('site/a.txt', 'site\n');
    await type('cd site; sudo docker build -t site .');
    expect(await type('docker run --name site -v $(pwd):/x -v ./a.txt:/b site cat /a.txt /x/a.txt /b 2>/dev/null')).toBe(
      'site\nsite\nsite\n',
    );
    await type('docker cp site:/a.txt copy.txt');
    expect(terminal.files.get('site/copy.txt')).toBe('site\n');
  });
});

describe('the tools that containers also have', () => {
  it.each([
    ['seq 2 > a; seq 3 > b; grep 2 a b; wc -l a', 'a:2\nb:2\n2 a\n'],
    ['mkdir d; touch d/.e f; ls d f; ls -a d', 'f\n\nd:\n.\n..\n.e\n'],
    ['echo a > a; echo b | cat - a', 'b\na\n'],
    ['mkdir a; mkdir a b; ls', "mkdir: cannot create directory 'a': File exists\na\nb\n"],
    ['touch a; rm -rf . ""; ls', "rm: refusing to remove '.' or '..' directory: skipping '.'\na\n"],
    ['touch a; mv a a; ls', "mv: 'a' and 'a' are the same file\na\n"],
    ['printf -- -a; seq 2 -1 1', '-a2\n1\n'],
  ])('runs %s', async (line, printed) => expect(await type(line)).toBe(printed));
});

describe('scripts', () => {
  it('runs a script in a shell of its own, and sources it into this one', async () => {
    terminal.files.set('a.sh', '#!/bin/bash\necho "$0 $1 $# [$own] [$shared]"\nmade=1\ncd /tmp\n');
    expect(await type('own=a; export shared=b; sh a.sh x; own=c bash a.sh; echo "[$made] $PWD"')).toBe(
      'a.sh x 1 [] [b]\na.sh  0 [c] [b]\n[] /home/student\n',
    );
    expect(await type('source a.sh y; echo "[$made] $PWD"')).toBe('a.sh y 1 [a] [b]\n[1] /tmp\n');
    expect(await type(`echo 'echo piped' | sh; bash -c 'echo $1' x y; sudo A=1 sh -c 'echo $A'`)).toBe('piped\ny\n1\n');
  });

  it('runs a file only once it is executable', async () => {
    terminal.files.set('a.sh', 'kubectl get ns default -o name\nexit 3\necho never').set('a.py', '#!/usr/bin/env python3\n');
    expect(await type('./a.sh; echo $?; chmod +x a.sh; ./a.sh; echo $?; chmod 644 a.sh; ./a.sh')).toBe(
      'sh: ./a.sh: Permission denied\n126\nnamespace/default\n3\nsh: ./a.sh: Permission denied\n',
    );
    expect(await type('chmod 755 *.py; ./a.py')).toMatch(/^python3 is not simulated/);
  });

  it.each([
    ['set -e; false; echo no', ''],
    ['set -eo pipefail; false | cat; echo no', ''],
    ['set -u; echo $none; echo no', 'sh: none: parameter not set\n'],
    ['set -x; echo a; echo b', '+ echo a\na\n+ echo b\nb\n'],
    ['set -a; A=1; sh -c "echo \\$A"', '1\n'],
    ['set -- a b; echo $2', 'b\n'],
    ['exec echo a; echo no', 'a\n'],
    ['(sleep 1; echo a) & wait; echo b', 'a\nb\n'],
  ])('runs %s', async (script, printed) => expect(await type(`bash -c '${script}'`)).toBe(printed));
});

describe('programs that are not simulated', () => {
  it('says so for each, and what to do instead', async () => {
    for (const name of [...Object.values(MISSING_PROGRAMS).flatMap((names) => names.split(' ')), 'unheard-of']) {
      const printed = await type(name);
      expect(printed).toMatch(new RegExp(`^${name} is not simulated.*\\. \\w`));
      expect(printed).not.toMatch(/not found|\{\{/);
      expect(terminal.exitCode).toBe(127);
    }
  });

  it.each([
    ['lsns', 'ssh node-1'],
    ['sudo systemctl restart kubelet', 'ssh node-1'],
    ['top', 'ssh node-1'],
    ['helmfile apply', 'the bridge'],
    ['minikube image save web', 'minikube image load'],
    ['kind get clusters', 'kind is not simulated'],
    ['minikube mount .:/a', 'minikube mount is not simulated'],
    ['set -f', '-f is not simulated'],
    ['cat ~/.docker/config.json', 'kubectl create secret docker-registry'],
  ])('answers %s with %s', async (line, advice) => expect(await type(line)).toContain(advice));
});

describe('HTTP clients', () => {
  it('reaches the same addresses with wget as with curl', async () => {
    await type('kubectl create deployment front --image=nginx');
    await type('kubectl expose deployment front --port=80 --type=NodePort');
    await type('kubectl rollout status deployment front');
    await type('sleep 5');
    expect(await type('wget -qO- $(minikube service front --url)')).toContain('Welcome to nginx!');
    await type('kubectl expose deployment front --name=balanced --port=80 --type=LoadBalancer; sleep 10');
    await type('kubectl port-forward deployment/front 8080:80');
    await type('docker run -d -p 8081:80 nginx; sleep 2');
    for (const address of ['localhost:8080', 'localhost:8081', '$(get svc balanced -o jsonpath={.status.loadBalancer.ingress[0].ip})'])
      for (const client of ['wget -qO-', 'curl -s']) expect(await type(`${client} ${address}`)).toContain('Welcome to nginx!');
    expect(await type('wget -qO- front')).toMatch(/bad address[^]*from a pod/);
  });

  it('saves a response in the current directory', async () => {
    await type('mkdir pages; cd pages; wget localhost:8080; curl -so ../b.html localhost:8080; wget -qO /tmp/c.html localhost:8080');
    expect([...terminal.files.keys()]).toEqual(['pages/index.html', 'b.html', '/tmp/c.html']);
    expect(terminal.files.get('b.html')).toContain('Welcome to nginx!');
    expect(await type('cd ..; curl -sO localhost:8080/index.html; grep -c Welcome index.html')).toBe('2\n');
    terminal.interrupt();
  });
});

describe('the clock while a command waits', () => {
  const idle = new PageTerminal();

  it.each([
    ['get pods -w', 0, 15],
    ['sleep 5', 5, 5],
    ['sleep 5; get pods; sleep 1m', 65, 66],
    ['ssh node-1 sleep 5', 5, 20],
    ['wait --for=condition=Never node/node-1 --timeout=5s', 5, 20],
    // The connection times out after 131 s.
    ['curl 10.96.0.99', 131, 145],
  ])('passes the time that %s takes', async (line, least, most) => {
    const before = Number(await idle.type('date +%s'));
    await idle.type(line);
    const seconds = Number(await idle.type('date +%s')) - before;
    expect(seconds).toBeGreaterThanOrEqual(least);
    expect(seconds).toBeLessThanOrEqual(most);
  });
});
