import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { includedText } from '#app/lessons/format/includes.ts';
import { PageCluster, pod } from '#testing/page-cluster.ts';
import { PageTerminal } from '#testing/page-terminal.ts';
import { StoryPlayer } from '#testing/story.ts';
import { WorldHost } from '#worker/host.ts';

const terminal = new PageTerminal();
const type = (line: string): Promise<string> => terminal.type(line);

describe('loading an image', () => {
  it('starts the pods that wait for it with a stand-in, unless they always pull', async () => {
    await type('kubectl run never --image=kiosk-api --image-pull-policy=Never; kubectl run tagged --image=shop-api:v2');
    await type('kubectl run latest --image=kiosk-api; sleep 400');
    expect(await type('kubectl get pods')).toMatch(/latest .*Pull.*\nnever .*ErrImageNeverPull.*\ntagged .*Pull/);

    expect(await type('minikube -p lab image load kiosk-api shop-api:v2 --daemon')).toContain('stand-in HTTP server as shop-api:v2');
    await type('sleep 20');
    expect(await type('kubectl get pods')).toMatch(/latest .*Pull.*\nnever .*Running.*\ntagged .*Running/);
  });

  it('loads what docker has built, onto the nodes that kind is given', async () => {
    await type(`printf 'FROM busybox\\nCMD ["echo", "built here"]\\n' > Dockerfile; docker build -t mine:v1 .`);
    expect(await type('kind load docker-image mine:v1 --name lab --nodes node-2')).toMatch(
      /^Image: "mine:v1" with ID "sha256:[\da-f]{64}" not yet present on node "node-2", loading\.\.\.\n$/,
    );
    expect((await type('kind load docker-image mine:v1')).match(/node-\d/g)).toEqual(['node-1', 'node-3']);
    expect(await type('kind load docker-image mine:v1')).toContain('found to be already present on all nodes.');
    expect(await type('minikube image load mine:v1')).toBe('');

    await type('kubectl run mine --image=mine:v1 --restart=Never; sleep 10');
    expect(await type('kubectl logs mine')).toBe('built here\n');
  });

  it.each([
    ['minikube image load', 'Please provide an image'],
    ['minikube image load Shop', 'must be lowercase'],
    ['minikube image load shop.tar', 'does not simulate image archives'],
    ['minikube image load --nodes node-1 shop', 'unknown flag: --nodes'],
    ['kind load docker-image shop --nodes kind-worker', 'ERROR: unknown node: "kind-worker"'],
    ['kind load docker-image shop --name', 'flag needs an argument: --name'],
  ])('refuses %s', async (line, error) => {
    expect(await type(line)).toContain(error);
    expect(terminal.exitCode).toBe(1);
  });

  it('has help', async () => {
    expect(await type('kind load docker-image --help')).toContain('--nodes strings');
  });

  it('skips a node that is off, and is replayed with the session', () => {
    const cluster = new PageCluster();
    cluster.input({ type: 'nodeStop', node: 'node-3' });
    expect(cluster.run(['image', 'load', 'kiosk-api'], 5, 'minikube')).toContain('skipped node-3');
    cluster.apply([pod('kiosk', { image: 'kiosk-api', imagePullPolicy: 'Never' }, { nodeName: 'node-2' })], 10);

    const session = cluster.host.save();
    const reopened = new WorldHost(session.config, session);
    expect(reopened.handle({ type: 'query', query: { type: 'tryOut', args: ['get', 'pods'], files: [] } })).toMatchObject({
      stdout: expect.stringContaining('Running') as unknown,
    });
  });

  it('ends its story on the load, or on the pods that it has started', () => {
    const player = new StoryPlayer();
    const load = (image: string) =>
      player.playToOutcome({ type: 'kubectl', program: 'minikube', args: ['image', 'load', image], files: [] });
    expect(load('shop-api:v1').map(({ caption }) => caption)).toMatchObject([
      { code: 'imageLoadStandIn', params: { image: 'shop-api:v1' } },
      { code: 'image_loaded' },
    ]);

    player.playToOutcome('create deployment shop --image=shop-api:v2');
    expect(load('shop-api:v2').map(({ caption }) => caption.code)).toEqual(['imageLoadStandIn', 'run', 'doneRunning']);
  });
});

it('saves an add-on as the manifest that was applied, so that a later release cannot change it', async () => {
  const own = new PageTerminal();
  await own.type('minikube addons enable metrics-server');
  const [saved] = own.cluster.host.save().inputs;

  expect(saved?.input).toMatchObject({ type: 'kubectl', files: [{ text: expect.stringContaining('kind: Deployment') as string }] });
});

describe('the ingress add-on', () => {
  it('serves Ingresses without a class at the address of minikube, and its pods have the usual labels', async () => {
    await type('kubectl create deployment menu --image=nginx:1.27; kubectl expose deployment menu --port=80');
    await type('kubectl create ingress before --rule=before.test/*=menu:80');
    expect(await type('minikube addons enable ingress')).toBe("* The 'ingress' addon is enabled\n");
    await type('kubectl create ingress door --rule=school.test/*=menu:80');
    await type('kubectl wait -n ingress-nginx --for=condition=ready pod --selector=app.kubernetes.io/component=controller --timeout=90s');
    expect(terminal.exitCode).toBe(0);

    await type('sleep 5');
    expect(await type('kubectl get ingress door')).toMatch(/door +nginx +school\.test +172\.18/);
    for (const host of ['school.test', 'before.test'])
      expect(await type(`curl --resolve ${host}:80:$(minikube ip) http://${host}`)).toContain('Welcome to nginx!');

    expect(await type('minikube addons disable ingress')).toContain('disabled');
    expect(await type('kubectl get ingressclass -o name')).toBe('');
  });

  it('keeps the released text in the lessons of earlier versions', () => {
    const digest = createHash('sha256').update(includedText('ingress-nginx.yaml', 5) ?? '');
    expect(digest.digest('hex').slice(0, 16)).toBe('ef28c9f57e2e027b');
  });
});

it('adds workers with minikube node add', async () => {
  const own = new PageTerminal();
  expect(await own.type('minikube node add; minikube node add -p lab --worker')).toContain('Successfully added m05');
  expect(await own.type('minikube node add --control-plane')).toContain('only adds a worker');
  expect(await own.type('kubectl get nodes')).toMatch(/minikube-m04 +Ready.*\nminikube-m05 +Ready.*\nnode-1/);
});
