import { describe, expect, it } from 'vitest';
import { minikubeIngress } from '#lib/catalog/addons/ingress-nginx.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import type { VisitedPage } from '#protocol/browser.ts';
import type { Answer, Query, StoryFrame, UserInput } from '#protocol/index.ts';
import type { TierPath } from '#protocol/tiers.ts';
import { hasOnlyLoggedFailures, passageAlong } from '#app/scenes/apps/map/lit-edges.ts';
import { type AppMap, mapOf, trafficAlong } from '#app/scenes/apps/map/map.ts';
import { symptomOf } from '#app/scenes/findings/symptom.ts';
import { StoryPlayer, apply, captionFaults, captionText } from '#testing/story.ts';

const URL = 'http://172.18.0.2:30080/';

function tier(name: string, image: string, port: number, env: string, exposure = ''): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, image: '${image}', ports: [{containerPort: ${port}}], env: [${env}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {${exposure && 'type: NodePort, '}selector: {app: ${name}}, ports: [{port: ${port}, ${exposure}}]}
---
`;
}

const LOGIN = '{name: DB_USER, value: root}, {name: DB_PASSWORD, value: walnut}';
const DATABASE = `{name: DB_HOST, value: mysql}, ${LOGIN}`;

const shop = (apiSettings = DATABASE): string =>
  tier('front', 'student/front:v1', 80, "{name: API_URL, value: 'http://api:8080'}", 'nodePort: 30080') +
  tier('api', 'student/api:v2', 8080, apiSettings) +
  tier('mysql', 'mysql:8.4', 3306, '{name: MYSQL_ROOT_PASSWORD, value: walnut}');

const typed = (line: string): UserInput => ({ type: 'kubectl', ...commandLineOf(line) });
const cardName = (id: string): string => id.replace(/^.*\/|:.*/g, '');

function lastSoundFrame(frames: readonly StoryFrame[]): StoryFrame {
  expect(captionFaults(frames)).toEqual([]);
  return frames.at(-1) as StoryFrame;
}

class Shop extends StoryPlayer {
  constructor(manifest = shop()) {
    super();
    this.playToOutcome(apply(manifest));
    this.playToOutcome(typed('sleep 60'));
  }

  ask<T extends Answer['type']>(query: Query & { readonly type: T }): Extract<Answer, { readonly type: T }> {
    return this.host.handle({ type: 'query', query }) as Extract<Answer, { readonly type: T }>;
  }

  outcomeOf(input: UserInput): StoryFrame {
    return lastSoundFrame(this.playToOutcome(input));
  }

  visit(url = URL): VisitedPage & { readonly caption: string } {
    const caption = captionText(this.outcomeOf({ type: 'visit', url }));
    return { ...this.page, caption };
  }

  get page(): VisitedPage {
    return this.ask({ type: 'browser' }).page as VisitedPage;
  }

  get map(): AppMap {
    return mapOf(this.ask({ type: 'apps', showSystem: false }), this.ask({ type: 'calls' }).calls, []);
  }

  /** Lists the lit edges as `from to failure`. */
  litEdges(path: TierPath | undefined): readonly string[] {
    const { edges, cardIds } = this.map;
    return edges
      .flatMap((edge) => {
        const passage = path && passageAlong(edge, path, cardIds);
        return passage ? { ...edge, ...passage } : [];
      })
      .sort((a, b) => a.depth - b.depth)
      .map(({ from, to, failure = 'ok' }) => `${cardName(from)} ${cardName(to)} ${failure}`);
  }

  /** Lists the edges with dots as `from to failed`. */
  dottedEdges(): readonly string[] {
    const { edges, cardIds } = this.map;
    const { sources } = this.ask({ type: 'traffic' });
    return edges.flatMap((edge) => {
      const last = trafficAlong(edge, sources, cardIds)[0]?.requests.at(-1);
      return last && edge.type === 'calls' ? `${cardName(edge.from)} ${cardName(edge.to)} ${last.failed}` : [];
    });
  }
}

describe('a request through three tiers', () => {
  it('goes all the way, and names the database once that has no pod', () => {
    const cluster = new Shop();
    cluster.visit();
    const sound = cluster.visit();
    expect(sound.caption).toBe('The visit went all the way, front → api → mysql, where 2 visits are now stored.');
    expect(sound).toMatchObject({
      isStandInPage: true,
      calls: [{ setting: 'API_URL', address: 'api:8080', result: 'answered', calls: [{ setting: 'DB_HOST', records: 2 }] }],
    });
    expect(cluster.litEdges(sound.path)).toEqual(['outside front ok', 'front api ok', 'api mysql ok']);

    cluster.playToOutcome('scale deployment mysql --replicas=0');
    const broken = cluster.visit();
    expect(broken.caption).toBe('The visit reached api, but mysql has no ready pod, so the answer is an error.');
    expect(broken.calls).toMatchObject([{ result: 'failed', calls: [{ result: 'noPod' }] }]);
    expect(cluster.litEdges(broken.path)).toEqual(['outside front ok', 'front api ok', 'api mysql noPod']);

    expect(cluster.outcomeOf({ type: 'visit', url: URL }).step.path?.links).toEqual(broken.path.links);

    expect(cluster.litEdges(cluster.outcomeOf(typed(`curl ${URL}`)).step.path)).toEqual(cluster.litEdges(broken.path));

    cluster.playToOutcome('scale deployment mysql --replicas=1');
    expect(cluster.litEdges(cluster.page.path)).toEqual(['outside front ok', 'front api ok']);
  });

  it('names a failed call that is only logged, instead of going all the way', () => {
    const cluster = new Shop(shop(`${DATABASE}, {name: ASSISTANT_ADDR, value: 'assistant:80'}`));
    const { caption, path } = cluster.visit();
    expect(caption).toBe('The visit was answered, but a call from api to assistant:80 failed. The stand-in only logs that.');
    expect(captionText(cluster.outcomeOf(typed(`curl ${URL}`)))).toMatch(/^The answer was 200.*, but a call from api to assistant:80/);
    expect(hasOnlyLoggedFailures(cluster.map, path)).toBe(true);

    cluster.playToOutcome('scale deployment mysql --replicas=0');
    const broken = cluster.visit();
    expect(hasOnlyLoggedFailures(cluster.map, broken.path)).toBe(false);
  });

  it('keeps its failed link until the next action has begun', () => {
    const cluster = new Shop();
    cluster.playToOutcome('scale deployment mysql --replicas=0');
    cluster.visit();
    const { position } = cluster.model;
    cluster.playToOutcome('scale deployment mysql --replicas=1');
    cluster.send({ type: 'seek', to: { position } });

    expect(cluster.litEdges(cluster.page.path)).toContain('api mysql noPod');
  });

  it('keeps a call on the map when its Service, named with the namespace, is deleted', () => {
    const cluster = new Shop(shop().replace('http://api:8080', 'http://api.default:8080'));
    cluster.playToOutcome('delete service api');

    expect(cluster.ask({ type: 'calls' }).calls).toContainEqual(expect.objectContaining({ setting: 'API_URL', isBroken: true }));
  });

  it.each([
    [DATABASE.replace('mysql', 'mysq'), 'the name mysq did not resolve', 'callUnknown'],
    [DATABASE.replace('mysql', 'localhost'), 'its call to localhost:3306 never left its own pod', 'callLocalhost'],
    [DATABASE.replace('walnut', 'hazel'), 'mysql refused its login', 'callPassword'],
    [`${DATABASE}, {name: DB_PORT, value: '3307'}`, 'it calls mysql:3307, on a port that Service mysql lacks', 'callPort'],
  ])('with %s says that %s, and has that finding', (settings, reason, code) => {
    const cluster = new Shop(shop(settings));
    expect(cluster.visit()).toMatchObject({
      caption: `The visit reached api, but ${reason}, so the answer is an error.`,
      findings: [{ cause: { code } }],
    });

    const outcome = cluster.outcomeOf(typed(`curl ${URL}`));
    expect(captionText(outcome)).toBe(`The request reached api, but ${reason}, so the answer is an error.`);
    expect(cluster.litEdges(outcome.step.path)).toEqual(['outside front ok', 'front api ok', expect.not.stringMatching(/ ok$/)]);
    expect(symptomOf(outcome).code).toBe('problem_hidden');
  });

  it('shows no address from a Secret', () => {
    const secret = '{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {host: mysq}}';
    const page = new Shop(shop(`{name: DB_HOST, valueFrom: {secretKeyRef: {name: db, key: host}}}, ${LOGIN}`) + secret).visit();
    expect(page.caption).toContain('the name $DB_HOST did not resolve');
    expect(page.calls[0]?.calls).toMatchObject([{ setting: 'DB_HOST', address: '', detail: '', result: 'unresolved' }]);
  });

  it('is followed to the database in the Network view', () => {
    const cluster = new Shop();
    cluster.outcomeOf(typed(`curl ${URL}`));
    const hops = cluster.ask({ type: 'network' }).path?.hops.map(({ code }) => code);
    expect(hops?.filter((code) => /standIn|proxy|reply/.test(code))).toEqual(['standInCall', 'standInCall', 'replyAfterCalls']);
  });

  it('lights only the route of an Ingress that it took', () => {
    const cluster = new Shop(shop() + minikubeIngress('172.18.0.2').text);
    cluster.playToOutcome('create ingress shop --rule=shop.example/*=front:80 --rule=shop.example/api*=api:8080');
    cluster.playToOutcome(typed('sleep 70'));

    const litBy = (path: string) => cluster.litEdges(cluster.visit(`http://shop.example${path}`).path);
    expect(litBy('/')).toEqual(['outside shop ok', 'shop front ok', 'front api ok', 'api mysql ok']);
    expect(litBy('/api')).toEqual(['outside shop ok', 'shop api ok', 'api mysql ok']);
  });

  it('begins behind an ingress controller, which has no card while it works', () => {
    const cluster = new Shop(shop() + minikubeIngress('172.18.0.2').text);
    cluster.playToOutcome('create ingress shop --rule=shop.example/*=front:80');
    cluster.playToOutcome(typed('sleep 70'));
    expect(cluster.visit('http://shop.example/').caption).toContain('way, front → api → mysql,');

    const { objects, namespaces } = cluster.ask({ type: 'apps', showSystem: false });
    expect([namespaces, objects.filter(({ namespace }) => namespace !== 'default')]).toEqual([[], []]);
    expect(objects.find(({ kind }) => kind === 'Ingress')?.facts.at(-1)?.code).toBe('throughController');

    cluster.playToOutcome('scale deployment ingress-nginx-controller -n ingress-nginx --replicas=0');
    expect(cluster.map.cards.map(({ id }) => id)).toContain('deployments.apps/ingress-nginx/ingress-nginx-controller');
  });

  it('has no card for anything that Helm has installed with an ingress controller', () => {
    const cluster = new Shop();
    const keys = () => cluster.ask({ type: 'apps', showSystem: false }).objects.map(({ key }) => key);
    const before = keys();
    const args = ['install', 'edge', 'ingress-nginx', '--repo', 'https://kubernetes.github.io/ingress-nginx'];
    cluster.playToOutcome({ type: 'kubectl', program: 'helm', args, files: [] });
    cluster.playToOutcome('create ingress shop --class=nginx --rule=shop.example/*=front:80');
    cluster.playToOutcome(typed('sleep 70'));

    expect(keys().filter((key) => !before.includes(key))).toEqual(['ingresses.networking.k8s.io/default/shop']);
  });
});

describe('visitors of three tiers', () => {
  const visitors = (rate: number): UserInput => ({ type: 'visitors', kind: 'Service', namespace: 'default', name: 'front', rate });

  it('go on to the database, and fail at the link that is at fault', () => {
    const cluster = new Shop();
    cluster.outcomeOf(visitors(10));
    expect(cluster.dottedEdges()).toEqual(['api mysql false', 'front api false']);

    cluster.playToOutcome('scale deployment mysql --replicas=0');
    const outcome = cluster.outcomeOf(visitors(20));
    expect(captionText(outcome)).toBe('100% of the requests to front are failing: they reach api, but mysql has no ready pod.');
    expect(cluster.dottedEdges()).toEqual(['api mysql true', 'front api false']);
    expect(captionText({ ...outcome, caption: symptomOf(outcome) })).not.toContain('mysql');
  });
});
