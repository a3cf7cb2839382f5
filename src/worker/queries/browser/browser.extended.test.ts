import { describe, expect, it } from 'vitest';
import { BROWSER_LIMITS } from '#lib/base/web-address.ts';
import { minikubeIngress } from '#lib/catalog/addons/ingress-nginx.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import type { BrowserAnswer, VisitedPage } from '#protocol/browser.ts';
import type { UserInput } from '#protocol/index.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { StoryPlayer, apply, captionFaults, captionText } from '#testing/story.ts';
import { countFailures } from '#app/scenes/browser/strip.ts';
import { chaptersOf } from '#app/scenes/story/chapters.ts';
import { WorldHost } from '../../host.ts';

const manifest = (...objects: readonly object[]): UserInput => apply(objects.map((each) => JSON.stringify(each)).join('\n---\n'));
const files = (name: string, data: object): object => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data });

function deployment(container: object, volumes: readonly object[] = []): object {
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', ...container }], volumes } };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { replicas: 2, selector: { matchLabels: labels }, template },
  };
}

const site = (name: string): object =>
  deployment({ image: 'nginx:1.27', volumeMounts: [{ name: 'site', mountPath: '/usr/share/nginx/html' }] }, [
    { name: 'site', configMap: { name } },
  ]);

function service(type: string, app = 'web'): object {
  const ports = [{ port: 80, ...(type === 'NodePort' && { nodePort: 30_080 }) }];
  return { apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec: { type, selector: { app }, ports } };
}

const INGRESS = 'create ingress shop --rule=shop.example/*=web:80';

function browser(host: WorldHost, shown?: number): BrowserAnswer {
  return host.handle({ type: 'query', query: { type: 'browser', shown } }) as BrowserAnswer;
}

function addressOf({ host }: StoryPlayer, key: string): string {
  const answer = host.handle({ type: 'query', query: { type: 'browserAddress', key } });
  return (answer.type === 'browserAddress' && answer.url) || '';
}

/** Returns the page as it is shown before playback has moved, and checks that playback arrives at the same. */
function visit(player: StoryPlayer, url: string): VisitedPage & { readonly caption: string } {
  player.submitInput({ type: 'visit', url });
  const { page } = browser(player.host);
  const frames = player.finishStory();
  expect(captionFaults(frames)).toEqual([]);
  expect(browser(player.host).page).toEqual(page);
  return { ...(page as VisitedPage), caption: frames.map((frame) => captionText(frame)).at(-1) ?? '' };
}

function clusterWith(...inputs: readonly (UserInput | string)[]): StoryPlayer {
  const player = new StoryPlayer();
  for (const input of inputs) player.playToOutcome(input);
  return player;
}

describe('a visit', () => {
  const data = {
    'index.html': '<link rel="stylesheet" href="a.css"><img src=/gone.png><img src="http://other.example/b.png"><h1>One</h1>',
    'a.css': 'body { background: url("logo.svg") }',
    'logo.svg': '<svg/>',
    'many.html': Array.from({ length: 30 }, (_, index) => `<img src="logo.svg?${index}">`).join(''),
    'long.txt': 'x'.repeat(BROWSER_LIMITS.characters + 1),
  };

  it('loads a page and its own style sheets and pictures through a node port, within the limits', () => {
    const player = clusterWith(
      { ...manifest(files('one', data)), args: ['create', '-f', 'app.yaml'] } as UserInput,
      manifest(site('one'), service('NodePort')),
    );
    const url = addressOf(player, 'services/default/web');
    expect(browser(player.host).suggestions).toEqual([url]);

    const page = visit(player, url);
    expect(page).toMatchObject({ status: '200 OK', type: 'text/html', failedResources: [`${url}gone.png`], isOverLimit: false });
    expect(Object.entries(page.resources).map(([address, { type }]) => `${address} ${type}`)).toEqual([
      `${url}a.css text/css`,
      `${url}logo.svg image/svg+xml`,
    ]);
    expect(page.path.keys).toEqual(['services/default/web', page.server?.key]);
    expect(page.caption).toBe(`This visit reached web on ${page.server?.node}, one of the Service’s 2 endpoints.`);

    const many = visit(player, `${url}many.html`);
    expect([Object.keys(many.resources).length, many.isOverLimit]).toEqual([BROWSER_LIMITS.resources, true]);
    expect(visit(player, `${url}long.txt`).isCut).toBe(true);
    expect(visit(player, `${url}none`)).toMatchObject({ status: '404 Not Found', reason: { code: 'request_podError' } });
  });

  it('explains an address inside the cluster, and reaches it through the port-forward that it offers', () => {
    const player = clusterWith(manifest(deployment({ image: 'nginx:1.27' }), service('ClusterIP')));
    expect(visit(player, 'http://web/')).toMatchObject({ error: 'unresolved', reason: { code: 'visit_internal' } });
    expect(visit(player, 'http://localhost:8080/').reason?.code).toBe('visit_noListener');
    expect(visit(player, 'http://kubernetes.io/').reason?.code).toBe('visit_unknownHost');
    expect(visit(player, 'http://node-1:30080/menu').reason?.params).toMatchObject({ address: 'http://172.18.0.2:30080/menu' });

    const { error, forward } = visit(player, addressOf(player, 'services/default/web'));
    expect([error, forward?.args]).toEqual(['timeout', ['port-forward', 'service/web', '8080:80']]);
    player.playToOutcome(forward?.args.join(' ') ?? '');
    expect(visit(player, forward?.url ?? '')).toMatchObject({ status: '200 OK', server: { workload: 'default/web' } });
  });

  it('names the port of a load balancer that is asked on another, as does the outcome of curl', () => {
    const player = clusterWith(manifest(deployment({ image: 'nginx:1.27' }), service('LoadBalancer')));
    const url = `http://${new URL(addressOf(player, 'services/default/web')).hostname}:30080/`;
    const caption = 'The request timed out: the load balancer of Service web listens only on port 80, not on 30080.';
    expect(visit(player, url)).toMatchObject({ error: 'timeout', reason: { code: 'request_noServicePort' }, caption });

    for (const args of [[url], ['-m', '2', url]]) {
      const frames = player.playToOutcome({ type: 'kubectl', program: 'curl', args, files: [] });
      expect(frames.map((frame) => captionText(frame)).at(-1)).toBe(caption);
    }
  });

  it('resolves the host of an Ingress, and gives the diagnosis of a 503', () => {
    const player = clusterWith(manifest(deployment({ image: 'nginx:1.27' }), service('ClusterIP', 'wbe')), INGRESS);
    const url = addressOf(player, 'ingresses.networking.k8s.io/default/shop');
    expect(visit(player, url)).toMatchObject({
      reason: { code: 'visit_noAddress' },
      findings: expect.arrayContaining([expect.objectContaining({ cause: expect.objectContaining({ code: 'ingressNoController' }) })]),
    });

    player.playToOutcome(apply(minikubeIngress('172.18.0.2').text));
    const broken = visit(player, url);
    expect(broken).toMatchObject({ url: 'http://shop.example/', isNameAssumed: true, reason: { code: 'request_proxyNoEndpoints' } });
    expect(broken.findings.map(({ subject }) => subject.key)).toEqual(['services/default/web']);

    player.playToOutcome(manifest(service('ClusterIP')));
    const page = visit(player, url);
    expect(page.path.keys.slice(-3)).toEqual(['ingresses.networking.k8s.io/default/shop', 'services/default/web', page.server?.key]);
    expect(page.server?.workload).toBe('default/web');
  });

  it('names a wrong target port, and offers a command for a Service that has no file', () => {
    const player = clusterWith(
      manifest(deployment({ image: 'nginx:1.27' })),
      'expose deployment web --type=NodePort --port=80 --target-port=8080',
    );
    const url = addressOf(player, 'services/default/web');
    const { caption, findings } = visit(player, url);
    expect(caption).toContain('port 8080');

    player.playToOutcome({ type: 'kubectl', ...commandLineOf(findings[0]?.remedyCommand ?? '') });
    expect(visit(player, url).status).toBe('200 OK');
  });

  it('follows redirects, and gives up on a loop', () => {
    const conf =
      'server { listen 80; location = / { return 302 /new; } location /new { return 200 "new"; } location /loop { return 302 /loop; } }';
    const server = deployment({ image: 'nginx:1.27', volumeMounts: [{ name: 'c', mountPath: '/etc/nginx/conf.d' }] }, [
      { name: 'c', configMap: { name: 'c' } },
    ]);
    const player = clusterWith(manifest(files('c', { 'default.conf': conf }), server, service('LoadBalancer')));
    const url = addressOf(player, 'services/default/web');
    expect(visit(player, url)).toMatchObject({ url: `${url}new`, body: 'new' });
    expect(visit(player, `${url}loop`).error).toBe('redirects');
  });

  it('labels a stand-in, and reports its broken calls', () => {
    const container = { image: 'example/shop:2', ports: [{ containerPort: 80 }], env: [{ name: 'DB_HOST', value: 'db:5432' }] };
    const player = clusterWith(manifest(deployment(container), service('NodePort')));
    const page = visit(player, addressOf(player, 'services/default/web'));
    expect(page).toMatchObject({
      isFailure: true,
      isStandInPage: true,
      standIn: 'example/shop:2',
      findings: [{ cause: { code: 'callUnknown' } }],
    });
  });

  it('reaches a port that Docker publishes', () => {
    const player = clusterWith({
      type: 'kubectl',
      program: 'docker',
      args: 'run -d --name site -p 8080:80 nginx:1.27'.split(' '),
      files: [],
    });
    expect(visit(player, 'http://localhost:8080/')).toMatchObject({ status: '200 OK', server: { name: 'site', version: '1.27' } });
    expect(visit(player, 'http://localhost:8081/').reason?.code).toBe('visit_noListener');
  });

  it('gives a Docker container the tag of its own image, and not that of the base', () => {
    const dockerfile = [{ name: 'Dockerfile', text: 'FROM nginx:1.27\nENV MODE=dark\n' }];
    const player = clusterWith(
      { type: 'kubectl', program: 'docker', args: 'build -t student/hello:v1 .'.split(' '), files: dockerfile },
      { type: 'kubectl', program: 'docker', args: 'run -d -p 8080:80 student/hello:v1'.split(' '), files: [] },
    );
    expect(visit(player, 'http://localhost:8080/').server?.version).toBe('v1');
  });
});

describe('Keep reloading', () => {
  const slowServer = (image: string): object => deployment({ image, command: ['sh', '-c', 'sleep 5 && exec nginx -g "daemon off;"'] });

  it('shows the failure that a story step has jumped over, and counts it in the outcome', () => {
    const player = clusterWith(manifest(slowServer('nginx:1.27'), service('NodePort')));
    const { number } = visit(player, addressOf(player, 'services/default/web'));
    player.playToOutcome({ type: 'visitRepeat', isOn: true });
    const outcome = player.playToOutcome(manifest(slowServer('nginx:1.28'))).at(-1);

    const answers = [browser(player.host, number)];
    while (answers.at(-1)?.isEarlier) answers.push(browser(player.host, answers.at(-1)?.page?.number));
    expect(answers.slice(-2).map(({ page }) => page?.error ?? page?.server?.version)).toEqual(['refused', '1.28']);

    const lost = countFailures(browser(player.host).runs);
    expect(outcome?.caption).toMatchObject({ code: 'doneUpdatedLossy', params: { lost: String(lost) } });
  });

  it('leaves the next command its own outcome', () => {
    const player = new StoryPlayer();
    player.submitInput({ type: 'visitRepeat', isOn: true });
    const frames = player.playToOutcome({ type: 'kubectl', program: 'docker', args: ['pull', 'nginx:1.27'], files: [] });
    expect(frames.at(-1)?.caption.code).toBe('machine_pulled');
  });

  it('shows a rollout in the strip, costs one input for ten minutes, and survives a replay and Undo', () => {
    const player = clusterWith(
      manifest(files('one', { 'index.html': 'One' }), files('two', { 'index.html': 'Two' }), site('one'), service('NodePort')),
    );
    visit(player, addressOf(player, 'services/default/web'));
    player.playToOutcome({ type: 'visitRepeat', isOn: true });
    player.playToOutcome(manifest(site('two')));
    const { page, runs } = browser(player.host);
    expect(page?.body).toBe('Two');
    expect(new Set(runs.flatMap(({ server }) => server?.revisionName ?? [])).size).toBe(2);

    player.send({ type: 'seek', to: { timeUs: player.model.nowUs + 600_000_000 } });
    const saved = player.host.save();
    expect(browser(player.host).page?.number).toBeGreaterThan(1_000);
    expect([saved.inputs.length, chaptersOf(saved.inputs).length]).toEqual([4, 2]);
    expect(browser(new WorldHost(DEFAULT_CONFIG, saved))).toEqual(browser(player.host));

    player.send({ type: 'undo' });
    expect(browser(player.host)).toMatchObject({ page: { body: 'One' }, isRepeating: true });
  });
});
