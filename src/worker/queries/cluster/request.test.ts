import { beforeAll, describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { changedConfig, planClusterChange } from '#app/state/course-cluster.ts';
import { ingressNginx } from '#lib/catalog/addons/ingress-nginx.ts';
import { exampleText } from '#testing/examples.ts';
import { pod, service } from '#testing/page-cluster.ts';
import { PicturedCluster, routeText } from '#testing/pictured-cluster.ts';

const HELLO = { image: 'gcr.io/google-samples/hello-app:1.0' };
const TOOLS = { image: 'busybox:1.36', command: ['sleep', '86400'] };
const WGET = 'kubectl exec client -- wget -qO- -T 2';

const serviceWith = (name: string, spec: object): object => ({ apiVersion: 'v1', kind: 'Service', metadata: { name }, spec });
const webService = (name: string, spec: object, port: object = {}): object =>
  serviceWith(name, { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080, ...port }], ...spec });
const denial = (app: string, direction: string): object => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: app },
  spec: { podSelector: { matchLabels: { app } }, policyTypes: [direction] },
});

describe('a request from a prompt that is on a node', () => {
  it('starts at that node, while the browser stays outside', () => {
    const change = planClusterChange(DEFAULT_CONFIG, { nodeNames: [], isPromptOnNode: true });
    const cluster = new PicturedCluster(changedConfig(DEFAULT_CONFIG, change));
    cluster.apply([pod('web', HELLO, { nodeName: 'node-2' }), webService('door', { type: 'NodePort' }, { nodePort: 30080 })], 20);

    expect(cluster.send(`curl ${cluster.addressOf('web')}:8080`)).toBe('node-1 > pod web');
    expect(cluster.visit('http://172.18.0.2:30080')).toBe('outside > node-1:30080 > service door > pod web');
  });
});

describe('a request to a Service or a pod', () => {
  let cluster: PicturedCluster;
  const balancerAddress = (): string => cluster.answer.services.find(({ name }) => name === 'public')?.balancer ?? '';
  const webAddress = (): string => cluster.answer.services.find(({ name }) => name === 'web')?.clusterIp ?? '';

  beforeAll(() => {
    cluster = new PicturedCluster();
    cluster.apply(
      [
        pod('client', TOOLS, { nodeName: 'node-1' }),
        pod('muted', TOOLS, { nodeName: 'node-1' }),
        pod('web', HELLO, { nodeName: 'node-2' }),
        pod('guarded', HELLO, { nodeName: 'node-2' }),
        pod('agent', HELLO, { nodeName: 'node-3', hostNetwork: true }),
        pod(
          'pair',
          {},
          {
            containers: [
              { name: 'server', ...HELLO },
              { name: 'helper', ...TOOLS },
            ],
          },
        ),
        webService('web', {}),
        webService('door', { type: 'NodePort' }, { nodePort: 30080 }),
        webService('public', { type: 'LoadBalancer' }),
        webService('headless', { clusterIP: 'None' }),
        service('empty', 'nobody', 8080),
        service('wrong-port', 'web', 9090),
        service('guarded', 'guarded', 8080),
        serviceWith('alias', { type: 'ExternalName', externalName: 'example.com' }),
        denial('guarded', 'Ingress'),
        denial('muted', 'Egress'),
      ],
      20,
    );
  });

  it('is absent until the user sends one, and a lookup is one that stays with its pod', () => {
    expect(cluster.answer.request).toBeUndefined();

    expect(cluster.send('kubectl exec client -- nslookup web')).toBe('pod client');
    const addresses = [webAddress()];
    expect(cluster.request.lookup).toEqual({ host: 'web', fullName: 'web.default.svc.cluster.local', addresses });
    expect(cluster.send('kubectl exec client -- nslookup wbe')).toBe('pod client ! dnsUnknown');
    expect(cluster.request.lookup).toEqual({ host: 'wbe', fullName: 'wbe.default.svc.cluster.local', addresses: [] });
  });

  it.each([
    [`${WGET} web`, 'pod client > service web > pod web'],
    ['kubectl exec client -- nc -z -w 2 web 80', 'pod client > service web > pod web'],
    [`${WGET} headless:8080`, 'pod client > pod web'],
    [`${WGET} alias`, 'pod client > example.com'],
    [`${WGET} 172.18.0.4:30080`, 'pod client > node-3:30080 > service door > pod web'],
    [`${WGET} empty`, 'pod client > service empty ! noEndpoints'],
    [`${WGET} web:81`, 'pod client > service web ! noServicePort'],
    [`${WGET} wrong-port`, 'pod client > service wrong-port > pod web ! portClosed'],
    [`${WGET} guarded`, 'pod client > service guarded > pod guarded ! ingressDenied'],
    [`${WGET} wbe`, 'pod client ! dnsUnknown'],
    ['kubectl exec client -- ping -c 1 -W 1 web', 'pod client > service web ! noPing'],
    ['curl 172.18.0.2:30080', 'outside > node-1:30080 > service door > pod web'],
    ['curl 172.18.0.2:30081', 'outside > node-1:30081 ! portClosed'],
    ['curl 172.18.0.4:8080', 'outside > node-3:8080 > pod agent'],
    ['curl web', 'outside > service web ! internal'],
    ['curl nowhere.test', 'outside ! unknownHost'],
    ['curl localhost:8080', 'outside ! refused'],
    ['ssh node-1 curl localhost:1234', 'node-1 > node-1:1234 ! portClosed'],
  ])('%s', (line, route) => {
    expect(cluster.send(line, 3)).toBe(route);
  });

  it('follows the addresses of pods, Services and load balancers', () => {
    const podIp = cluster.addressOf('web');
    const clusterIp = webAddress();

    expect(cluster.send(`kubectl exec client -- ping -c 1 ${podIp}`)).toBe('pod client > pod web');
    expect(cluster.send(`kubectl exec muted -- wget -T 2 ${podIp}:8080`, 3)).toBe('pod muted ! egressDenied');
    expect(cluster.send(`ssh node-1 curl ${clusterIp}`)).toBe('node-1 > service web > pod web');
    expect(cluster.send(`curl -m 1 ${podIp}:8080`, 2)).toBe('outside > pod web ! internal');
    expect(cluster.send(`curl -m 1 ${clusterIp}`, 2)).toBe('outside > service web ! internal');
    expect(cluster.send(`curl -m 1 ${balancerAddress()}:81`, 2)).toBe('outside > balancer public ! noServicePort');
    expect(cluster.send(`curl ${balancerAddress()}`)).toMatch(/^outside > balancer public > node-\d:3\d{4} > service public > pod web$/);
  });

  it('has the address as it was written, the status, and an id of its own', () => {
    cluster.type(`${WGET} http://web/cart`);
    const first = cluster.request;
    expect(first).toMatchObject({ client: 'terminal', address: 'web/cart', result: 'answered', status: '200 OK', isOutdated: false });

    cluster.type(`${WGET} http://web/cart`);
    expect(cluster.request.id).not.toBe(first.id);
  });

  it('stays after the pod that sent it has gone', () => {
    cluster.type('kubectl run once -i --rm --restart=Never --image=busybox:1.36 -- wget -qO- web', 10);
    expect(cluster.kubectl('get pod once')).toContain('NotFound');
    expect(routeText(cluster.request)).toBe('pod once > service web > pod web');
    expect(cluster.request.isOutdated).toBe(false);
  });

  it('names the containers of a request to localhost', () => {
    expect(cluster.send('kubectl exec pair -c helper -- wget -qO- localhost:8080')).toBe('pod pair');
    expect(cluster.request).toMatchObject({ address: 'localhost:8080', loopback: { from: 'helper', to: 'server', port: 8080 } });

    expect(cluster.send('kubectl exec pair -c helper -- wget -qO- localhost:9090')).toBe('pod pair ! portClosed');
    expect(cluster.request.loopback).toEqual({ from: 'helper', to: undefined, port: 9090 });

    expect(cluster.send('kubectl debug web -i -c probe --image=busybox:1.36 -- wget -qO- localhost:8080', 8)).toBe('pod web');
    expect(cluster.request.loopback).toEqual({ from: 'probe', to: 'app', port: 8080 });
  });

  it('goes straight to the pod through port-forward', () => {
    cluster.type('kubectl port-forward service/web 8000:80');
    expect(cluster.send('curl localhost:8000')).toBe('outside > pod web');
    expect(cluster.visit('http://localhost:8000/')).toBe('outside > pod web');
    expect(cluster.request).toMatchObject({ client: 'browser', address: 'localhost:8000' });

    cluster.type('kubectl port-forward web 8001:9090');
    expect(cluster.send('curl localhost:8001')).toBe('outside > pod web ! portClosed');
  });

  it("follows Docker's published ports and networks", () => {
    cluster.type('docker network create shop');
    cluster.type('docker run -d --name site --network shop -p 8090:80 nginx:1.27', 10);
    expect(cluster.answer.containers).toMatchObject([{ node: 'node-1', name: 'site', state: 'running', publishedPorts: [8090] }]);

    expect(cluster.send('curl localhost:8090')).toBe('outside > node-1:8090 > container site');
    expect(cluster.send('docker run --name tool --network shop busybox:1.36 wget -qO- site', 8)).toBe('container tool > container site');
    expect(cluster.send('docker run --name lost busybox:1.36 wget -qO- site', 3)).toBe('container lost ! unknownHost');
    expect(cluster.send('docker exec site curl localhost')).toBe('container site');
    expect(cluster.answer.containers.at(-1)).toMatchObject({ name: 'lost', state: 'exited', exitCode: 1 });
  });

  it('routes visitors through an entrance only if their Service has one', () => {
    for (const name of ['web', 'door', 'public', 'empty'])
      cluster.input({ type: 'visitors', kind: 'Service', namespace: 'default', name, rate: 5 });
    cluster.play(3);

    const { traffic, services } = cluster.answer;
    const publicPort = services.find(({ name }) => name === 'public')?.ports[0]?.nodePort;
    expect(traffic.map(({ routes }) => routes.map(routeText))).toEqual([
      ['outside > service web > pod web'],
      [1, 2, 3].map((node) => `outside > node-${node}:30080 > service door > pod web`),
      [1, 2, 3].map((node) => `outside > balancer public > node-${node}:${publicPort} > service public > pod web`),
      ['outside > service empty ! noEndpoints'],
    ]);
    expect(traffic.map(({ failing }) => failing)).toEqual([0, 0, 0, 1]);
    expect(traffic[0]).toMatchObject({ target: 'services/default/web', rate: 5, routes: [{ share: 1 }] });
  });

  it('keeps a repeating visit among the visitors', () => {
    cluster.visit('http://172.18.0.2:30080/');
    const { id } = cluster.request;
    cluster.input({ type: 'visitRepeat', isOn: true });
    cluster.play(2.3);
    cluster.input({ type: 'visitRepeat', isOn: false });
    cluster.play(3);

    expect(cluster.request.id).not.toBe(id);
    expect(routeText(cluster.request)).toBe('outside > node-1:30080 > service door > pod web');
  });

  it("shows a pod's steady requests as traffic", () => {
    cluster.apply([pod('loop', { image: 'busybox:1.36', command: ['sh', '-c', 'while true; do wget -qO- web; sleep 1; done'] })], 8);

    const own = cluster.answer.traffic.find(({ source }) => source === 'pod');
    expect(own?.routes.map(routeText)).toEqual(['pod loop > service web > pod web']);
    expect(own?.rate).toBeCloseTo(1, 1);
  });

  it('ends at the pod on a machine without power', () => {
    cluster.input({ type: 'nodeStop', node: 'node-2' });
    cluster.play(1);
    expect(cluster.request.isOutdated).toBe(true);

    expect(cluster.send(`${WGET} ${webAddress()}`)).toBe('pod client > service web > pod web ! nodeDown');
    expect(cluster.send('curl -m 1 172.18.0.3:30080', 2)).toBe('outside > node-2:30080 ! nodeDown');
    expect(cluster.answer.traffic[0]?.routes.map(routeText)).toContain('outside > service web > pod web ! nodeDown');
  });
});

describe('a request through an Ingress and several tiers', () => {
  const PROXY = 'outside > balancer shop > pod ingress-nginx-controller > router shop';
  const TIERS = 'service front > pod front > service api > pod api > service mysql';
  const path = (prefix: string, name: string): object => ({
    path: prefix,
    pathType: 'Prefix',
    backend: { service: { name, port: { number: 80 } } },
  });
  let cluster: PicturedCluster;

  beforeAll(() => {
    cluster = new PicturedCluster();
    cluster.applyText(ingressNginx.text, 1);
    cluster.type('kubectl create job admission -n ingress-nginx --image=busybox:1.36 -- true');
    cluster.type('kubectl label job admission -n ingress-nginx app.kubernetes.io/name=ingress-nginx');
    cluster.applyText(exampleText('threeTiers'), 50);

    const rules = [{ host: 'shop.test', http: { paths: [path('/', 'front'), path('/old', 'empty')] } }];
    const ingress = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { name: 'shop' },
      spec: { ingressClassName: 'nginx', rules },
    };
    cluster.apply([service('empty', 'nobody', 80), ingress], 62);
  });

  it("folds the controller's workload, Services and Jobs into the router, and keeps its pod", () => {
    const { workloads, services, routers, hiddenPods } = cluster.answer;
    expect(workloads.map(({ name }) => name)).toEqual(['mysql', 'api', 'front']);
    expect(services.map(({ name }) => name)).toEqual(['front', 'empty', 'api', 'mysql']);
    expect(routers).toMatchObject([
      { kind: 'Ingress', name: 'shop', hasBalancer: true, controllerPods: [expect.stringContaining('controller')] },
    ]);
    expect(hiddenPods).toEqual([expect.stringMatching(/^ingress-nginx\/admission-/)]);
  });

  it('ends at the router for a missing rule or an empty Service', () => {
    expect(cluster.visit('http://shop.test/old')).toBe(`${PROXY} ! proxyNoEndpoints`);
    expect(cluster.send(`curl ${cluster.answer.routers[0]?.address}`)).toBe(`${PROXY} ! proxyNoRule`);
    expect(cluster.request.status).toBe('404 Not Found');
  });

  it('passes every tier, for visitors and through port-forward too', () => {
    expect(cluster.visit('http://shop.test/')).toBe(`${PROXY} > ${TIERS} > pod mysql`);

    cluster.type('kubectl port-forward service/api 8000:8080');
    expect(cluster.send('curl localhost:8000')).toBe('outside > pod api > service mysql > pod mysql');

    cluster.input({ type: 'visitors', kind: 'Ingress', namespace: 'default', name: 'shop', rate: 4 });
    cluster.play(3);
    const routes = new Set(cluster.answer.traffic[0]?.routes.map(routeText));
    expect(routes).toEqual(new Set([`${PROXY} ! proxyNoEndpoints`, `${PROXY} > ${TIERS} > pod mysql`]));
    cluster.input({ type: 'visitors', kind: 'Ingress', namespace: 'default', name: 'shop', rate: 0 });
  });

  it('ends at the call that failed', () => {
    cluster.type('kubectl set env deployment/api DB_PASSWORD=wrong', 45);
    expect(cluster.visit('http://shop.test/')).toBe(`${PROXY} > ${TIERS} > pod mysql ! loginDenied`);

    cluster.type('kubectl scale deployment mysql --replicas=0', 5);
    expect(cluster.visit('http://shop.test/')).toBe(`${PROXY} > ${TIERS} ! noEndpoints`);

    cluster.type('kubectl delete service mysql', 40);
    expect(cluster.visit('http://shop.test/')).toBe(`${PROXY} > service front > pod front > service api > pod api ! dnsUnknown`);
  });

  it('shows the controller again once it does not work', () => {
    cluster.type('kubectl scale deployment ingress-nginx-controller -n ingress-nginx --replicas=0', 20);
    expect(cluster.answer.workloads.map(({ name }) => name)).toContain('ingress-nginx-controller');
  });
});
