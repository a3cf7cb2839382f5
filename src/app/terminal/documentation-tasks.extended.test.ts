// Steps of the kind that the tasks on kubernetes.io have, typed into the terminal of a new cluster.
import { beforeAll, describe, expect, test } from 'vitest';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { pod, service } from '#testing/page-cluster.ts';
import { PageTerminal } from '#testing/page-terminal.ts';
import { withBehavior } from '#lib/base/compat/versions.ts';

const OLD_CONFIG = withBehavior(DEFAULT_CONFIG, 3);

describe('a container gets the current value of a ConfigMap', () => {
  const paint = (COLOUR: string): object => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'paint' }, data: { COLOUR } });
  const fromVariable = { command: ['sh', '-c', 'echo $COLOUR'], envFrom: [{ configMapRef: { name: 'paint' } }] };
  const fromFile = { command: ['sh', '-c', 'echo $(cat /paint/COLOUR)'], volumeMounts: [{ name: 'paint', mountPath: '/paint' }] };

  /** Runs a pod, changes the ConfigMap, and returns what a second pod on that node prints. */
  function secondOutput(terminal: PageTerminal, second: object, spec: object = {}): Promise<string> {
    const run = (name: string, container: object, more: object): void =>
      terminal.cluster.apply([pod(name, { image: 'busybox', ...container }, { nodeName: 'node-1', restartPolicy: 'Never', ...more })], 8);
    terminal.cluster.apply([paint('red')], 1);
    run('first', fromVariable, {});
    terminal.cluster.apply([paint('green')], 1);
    run('second', second, spec);
    return terminal.type('kubectl logs second');
  }

  test('in a variable', async () => {
    expect(await secondOutput(new PageTerminal(), fromVariable)).toBe('green\n');
  });

  test('in a volume', async () => {
    expect(await secondOutput(new PageTerminal(), fromFile, { volumes: [{ name: 'paint', configMap: { name: 'paint' } }] })).toBe(
      'green\n',
    );
  });

  test('except in an old cluster, which keeps a copy for a minute', async () => {
    expect(await secondOutput(new PageTerminal(OLD_CONFIG), fromVariable)).toBe('red\n');
  });
});

test('-f . stands for all manifests, in the order of their tabs, in an old cluster', async () => {
  const terminal = new PageTerminal(OLD_CONFIG);
  for (const name of ['z', 'app/a'])
    terminal.files.set(`${name}.yaml`, `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name.at(-1)}}}`);
  expect(await terminal.type('kubectl apply -f .')).toBe('configmap/z created\nconfigmap/a created\n');
});

describe('programs in and outside pods', () => {
  const terminal = new PageTerminal();
  const inBox = (line: string): Promise<string> => terminal.type(`kubectl exec box -- sh -c '${line}'`);

  beforeAll(() => {
    const pods = [pod('echo', { image: 'registry.k8s.io/echoserver:1.10' }), pod('box', { image: 'nginx:alpine' })];
    terminal.cluster.apply([...pods, service('echo', 'echo', 8080)], 20);
  });

  test.each([
    [String.raw`printf "a=1\nb" > f; curl -s -d @f -d c=2 echo`, /method=POST.*\ta=1b&c=2\n/s],
    ['echo a=1 | curl -s --data-binary @- echo', /\ta=1\n/],
    ['curl -d @absent echo', /curl: \(26\) Failed to open absent/],
    ['curl -s --json [1] -u a:b echo', /authorization=Basic YTpi.*content-type=application\/json.*\t\[1\]/s],
    ['curl -s -F a=1 echo', /does not simulate -F, so it has no effect/],
    ['curl -sO echo/page; grep -c method=GET page', /^1\n$/],
    ['wget -qO- --post-data a=1 echo', /method=POST.*\ta=1\n/s],
    [String.raw`echo "case  ab-1" | tr -s "[[:space:]]" "\n" | tr -cd "a-z\n"`, /^case\nab\n$/],
    ['kill -HUP 1', /does not simulate this signal/],
    ['mv /usr/bin/curl /tmp', /only partly simulates/],
  ])('runs %s', async (line, printed) => expect(await inBox(line)).toMatch(printed));

  test('sends a tab from the terminal', async () => {
    terminal.files.set('body', 'a=1\n');
    await terminal.type('kubectl port-forward echo 8080');
    for (const client of ['curl -sd @body', 'curl -s --data-binary @body', 'wget -qO- --post-file=body', 'wget -qO- --post-data a=1'])
      expect(await terminal.type(`${client} localhost:8080`)).toMatch(/method=POST.*\ta=1\n/s);
    terminal.interrupt();
  });

  test('nginx refuses a certificate or a key that is not PEM', async () => {
    await inBox('echo "server { listen 443 ssl; ssl_certificate /c; ssl_certificate_key /k; }" > /etc/nginx/conf.d/a.conf');
    expect(await inBox('echo x > /c; echo y > /k; nginx -t')).toContain('cannot load certificate "/c": PEM_read_bio_X509_AUX() failed');
    expect(await inBox('echo -----BEGIN CERTIFICATE----- > /c; nginx -t')).toContain('cannot load certificate key "/k"');
    expect(await inBox('echo -----BEGIN PRIVATE KEY----- > /k; nginx -t')).toMatch(
      /does not check whether the certificate in \/c .*test is successful/s,
    );
  });

  test('ZooKeeper writes its flags into zoo.cfg', async () => {
    const command = ['sh', '-c', 'start-zookeeper --max_client_cnxns=7 --purge_interval=12'];
    terminal.cluster.apply([pod('zk-0', { image: 'registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10', command })], 30);
    expect(await terminal.type('kubectl exec zk-0 -- cat /opt/zookeeper/conf/zoo.cfg')).toMatch(/maxClientCnxns=7\n.*purgeInterval=12\n/s);
  });
});

describe('apply --applyset', () => {
  const APPLY = 'kubectl apply -f shop --prune --applyset=shop -n default';

  function withFiles(terminal: PageTerminal): PageTerminal {
    terminal.files.set('shop/a.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: prices}\n');
    terminal.files.set('shop/b.yaml', 'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: clerk}\n');
    return terminal;
  }

  test('prunes only the members that have left the files', async () => {
    const terminal = withFiles(new PageTerminal());
    const kinds = (): Promise<string> => terminal.type('kubectl get secret shop -o yaml | grep group-kinds');
    expect(await terminal.type(APPLY)).toContain('unknown flag: --applyset');
    await terminal.type(`export KUBECTL_APPLYSET=true; kubectl create role other --verb=get --resource=pods; ${APPLY}`);
    expect(await kinds()).toContain(': ConfigMap,Role.rbac.authorization.k8s.io\n');
    expect(await terminal.type(`rm shop/b.yaml; ${APPLY}`)).toBe(
      'configmap/prices unchanged\nrole.rbac.authorization.k8s.io/clerk pruned\n',
    );
    expect(await kinds()).toContain(': ConfigMap\n');
    expect(await terminal.type(`${APPLY} --all`)).toContain('--all is incompatible with --applyset');
    expect(await terminal.type(`${APPLY} --applyset=widgets.example.com/shop`)).toContain('is not simulated');
    await terminal.type('kubectl label secret shop --overwrite applyset.kubernetes.io/id=other');
    expect(await terminal.type(APPLY)).toContain('has incorrect value for label');
    await terminal.type('kubectl annotate secret shop --overwrite applyset.kubernetes.io/tooling=helm/v3');
    expect(await terminal.type(APPLY)).toContain('is managed by tooling "helm"');
  });

  test('stays unknown in an old cluster', async () => {
    expect(await withFiles(new PageTerminal(OLD_CONFIG)).type(`KUBECTL_APPLYSET=true ${APPLY}`)).toContain('unknown flag: --applyset');
  });
});

test('create --edit opens the object without creating it', async () => {
  const terminal = new PageTerminal();
  await terminal.type('kubectl create configmap draft --from-literal=a=1 --dry-run=client -o yaml > /tmp/in.yaml');
  expect(await terminal.type('kubectl create --edit -f /tmp/in.yaml')).toContain('draft.yaml is open in the editor');
  expect(await terminal.type('kubectl get configmap draft')).toContain('not found');
  expect(await terminal.type('kubectl apply -f draft.yaml')).toBe('configmap/draft created\n');
});

test('kind create cluster adds its context for the running cluster', async () => {
  const terminal = new PageTerminal();
  expect(await terminal.type('kind create cluster --name lab')).toMatch(/not simulated.*kind-lab now refers to this same cluster/s);
  expect(await terminal.type('kubectl get nodes --context kind-lab')).toContain('node-1');
});

test('a server that only listens says so in its log and its process list', async () => {
  const terminal = new PageTerminal();
  const container = { image: 'registry.k8s.io/kubernetes-zookeeper:1.0', command: ['start-zookeeper', '--data_dir=/store/tree'] };
  const spec = { securityContext: { runAsUser: 700, fsGroup: 800 }, volumes: [{ name: 'store', emptyDir: {} }] };
  const volumeMounts = [{ name: 'store', mountPath: '/store' }];
  terminal.cluster.apply([pod('keeper', { ...container, volumeMounts }, spec), pod('tools', { image: 'busybox', stdin: true })], 20);
  expect(await terminal.type('kubectl logs keeper')).toContain('it listens, but does none of the real program');
  expect(await terminal.type('kubectl exec keeper -- ls -ld /store/tree')).toMatch(/^drwxr-sr-x +\d 700 +800 /);
  expect(await terminal.type('kubectl exec keeper -- pkill java')).toContain('its processes and files differ');
  expect(await terminal.type('kubectl exec tools -- ps')).not.toContain('Wheelhouse');
});

test('curl says that it does not check the certificate that it is given', async () => {
  const terminal = new PageTerminal();
  terminal.cluster.apply([pod('client', { image: 'curlimages/curl', command: ['sleep', '600'] })], 10);
  const curl = (path: string): Promise<string> =>
    terminal.type(`kubectl exec client -- curl -s --cacert ${path} https://kubernetes/version`);
  expect(await curl('/etc/hosts')).toContain('does not simulate certificates');
  expect(await curl('/var/run/secrets/kubernetes.io/serviceaccount/ca.crt')).not.toContain('Wheelhouse');
});
