// Large applications keep their names in the Cluster picture, and stay calm. NAME_SEEDS=1-100 runs more seeds.
import { expect, test } from 'vitest';
import { drawnNames, lanesCostNames } from '#app/scenes/cluster/drawn-names.ts';
import { fitWords } from '#app/scenes/cluster/fit-words.ts';
import type { Room } from '#app/scenes/cluster/scene.ts';
import { tileParts } from '#app/scenes/cluster/tile-layout.ts';
import { tileWords } from '#app/scenes/cluster/tile-words.ts';
import { type Concerns, wiredServices } from '#app/scenes/cluster/wired-services.ts';
import { Dice } from '../diagnosis/generated-apps.ts';
import { seedsIn } from '../diagnosis/generated-checks.ts';
import { pod } from '../page-cluster.ts';
import { DrawnCluster } from './drawn-cluster.ts';
import { textIn } from './geometry.ts';

const SEEDS = seedsIn(process.env['NAME_SEEDS'] ?? '1-4');
const t = textIn();

/** The view at 1366×768 with its lanes folded, and with them open. */
const FOLDED: Room = { width: 955, height: 540, steadyHeight: 356 };
const OPEN: Room = { width: 955, height: 356, steadyHeight: 356 };
const PROJECTOR: Room = { width: 853, height: 300, steadyHeight: 210 };

const STARTS = ['', '', 'my-release-', 'acme-online-store-'];
const ENDS = ['', '-service', 'service', '-deployment', '-internal-service'];
const STEMS = (
  'order orders orders-db order-history product-catalog productcatalog recommendation recommendation-cache payment payment-gateway ' +
  'user user-db frontend frontend-admin notification-email notification-sms reviews-v1 reviews-v2 inventory postgresql-primary'
).split(' ');

interface Tier {
  readonly name: string;
  readonly replicas?: number;
  readonly type?: string;
  readonly hasDisks?: boolean;
  readonly container?: object;
}

function objectsOf({ name, replicas = 1, type, hasDisks, container }: Tier): object[] {
  const labels = { app: name };
  const volumeMounts = hasDisks ? [{ name: 'journal', mountPath: '/journal' }] : [];
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'nginx:1.27', volumeMounts, ...container }] } };
  const claim = { metadata: { name: 'journal' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } };
  const spec = {
    replicas,
    selector: { matchLabels: labels },
    template,
    ...(hasDisks && { serviceName: name, volumeClaimTemplates: [claim] }),
  };
  return [
    { apiVersion: 'apps/v1', kind: hasDisks ? 'StatefulSet' : 'Deployment', metadata: { name }, spec },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { type, selector: labels, ports: [{ port: 80 }] } },
  ];
}

function clusterWith(tiers: readonly Tier[], nodes = 3): DrawnCluster {
  const cluster = new DrawnCluster(nodes);
  cluster.apply(tiers.flatMap(objectsOf), 45);
  return cluster;
}

/** Every second application has 14 workloads. */
function generateTiers(dice: Dice, seed: number): readonly Tier[] {
  const [start, end] = [dice.pick(STARTS), dice.pick(ENDS)];
  const count = seed % 2 === 0 ? 14 : dice.pick([3, 5, 8, 11]);
  const stems = new Set<string>();
  while (stems.size < count) stems.add(dice.pick(STEMS));

  return [...stems].map((stem, index) => {
    const hasDisks = index < 3 && dice.oneIn(2);
    const type = index === count - 1 ? dice.pick(['LoadBalancer', 'NodePort', 'ClusterIP']) : undefined;
    return { name: start + stem + (hasDisks ? '' : end), replicas: dice.pick([1, 1, 2, 3]), type, hasDisks };
  });
}

function nameFaults(cluster: DrawnCluster, room: Room): readonly string[] {
  const { scene, layout, faults } = cluster.draw({ room });
  const names = drawnNames(scene, layout, t);

  const nameless = names.filter(({ drawn }) => !/[a-z]/.test(drawn));
  const alike = names.filter((each) =>
    names.some(({ kind, name, drawn }) => kind === each.kind && drawn === each.drawn && name !== each.name),
  );
  const words = [...nameless, ...alike].map(({ kind, name, drawn }) => `${kind} ${name} is "${drawn}" at ${room.width}x${room.height}`);
  return [...words, ...faults()];
}

test.each(SEEDS)('seed %i: every pod, Service and disk has a name that tells it from the others, with the lanes open or folded', (seed) => {
  const dice = new Dice(seed, 'names');
  const tiers = generateTiers(dice, seed);
  const cluster = clusterWith(tiers, dice.pick([2, 3, 3, 4, 5]));
  const faults = () => [FOLDED, OPEN, PROJECTOR].flatMap((room) => nameFaults(cluster, room));

  const { scene, layout } = cluster.draw({ room: FOLDED });
  expect(scene.services).toHaveLength(tiers.length);
  expect(drawnNames(scene, layout, t).filter(({ kind }) => kind === 'pod').length).toBeGreaterThanOrEqual(Math.min(9, tiers.length));
  expect(faults()).toEqual([]);

  const changed = dice.pick(tiers);
  cluster.type(`kubectl set image ${changed.hasDisks ? 'statefulset' : 'deployment'}/${changed.name} main=nginx:1.28`, dice.pick([2, 40]));
  expect(faults()).toEqual([]);
  expect(cluster.draw({ room: OPEN }).layout.controlPlane.workloads.map(({ workload }) => workload.name)).toContain(changed.name);
});

test('nine disks and directories keep their names above open lanes', () => {
  const cluster = clusterWith([{ name: 'vault-ring', replicas: 3, hasDisks: true }]);
  const labels = { app: 'courier' };
  const volumes = ['/var/log', '/var/lib/courier/positions'].map((path, index) => ({ name: `v${index}`, hostPath: { path } }));
  const template = { metadata: { labels }, spec: { volumes, containers: [{ name: 'main', image: 'nginx:1.27' }] } };
  cluster.apply(
    [{ apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: { name: 'courier' }, spec: { selector: { matchLabels: labels }, template } }],
    15,
  );

  const { scene, layout } = cluster.draw({ room: OPEN });
  const drawn = drawnNames(scene, layout, t).flatMap((each) => (each.kind === 'shelf' ? each.drawn : []));
  expect([...new Set(drawn)]).toEqual([
    ...[0, 1, 2].map((ordinal) => expect.stringMatching(`^journal.*${ordinal}$`)),
    '/var/log',
    '…/positions',
  ]);
});

test('the lanes cost a large application its names, and a small one none', () => {
  const large = clusterWith(STEMS.slice(0, 10).map((name) => ({ name })));
  expect(lanesCostNames(large.draw({ room: FOLDED }).scene, FOLDED, t)).toBe(true);

  const { scene } = clusterWith([
    { name: 'web', replicas: 3, type: 'LoadBalancer' },
    { name: 'db', hasDisks: true },
  ]).draw({ room: FOLDED });
  expect(lanesCostNames(scene, FOLDED, t)).toBe(false);
});

test('Services stand in the order of their tiers, and among many only the way in and those of concern have wires', () => {
  const calling = (host: string) => ({ env: [{ name: 'BACKEND_URL', value: `http://${host}` }] });
  const cluster = clusterWith([
    { name: 'archive' },
    { name: 'logic', container: calling('archive') },
    { name: 'portal', type: 'LoadBalancer', container: calling('logic') },
  ]);
  const wired = (concerns: Concerns = {}) =>
    [...wiredServices(cluster.draw().scene, concerns)].map((key) => key.replace('services/default/', ''));
  expect(wired()).toEqual(['portal', 'logic', 'archive']);

  cluster.apply(objectsOf({ name: 'search' }), 20);
  expect(wired()).toEqual(['portal', 'search']);

  cluster.type('kubectl rollout restart deployment', 20);
  expect(wired()).toEqual(['portal']);
  expect(wired({ pointed: 'services/default/logic' })).toEqual(['portal', 'logic']);
  expect(wired({ pointed: 'default/archive' })).toEqual(['portal', 'archive']);
  expect(wired({ faulty: ['services/default/search'] })).toEqual(['portal', 'search']);

  cluster.type('kubectl cordon node-1');
  const search = cluster.draw().tiles.find(({ tile }) => tile.workload === 'default/search')!;
  expect(wired({ targets: [search.tile.id] })).toEqual(['portal', 'search']);

  cluster.type('kubectl set image deployment/logic main=nginx:missing', 20);
  cluster.type('kubectl uncordon node-1');
  expect(wired()).toEqual(['portal', 'logic']);
});

test('joined words take two rows, doors without room are counted, and a store without a disk says so', () => {
  const names = ['customermanagementapi', 'workshopmanagementapi', 'vehiclemanagementapi', 'logserver', 'mailserver', 'webapp', 'rabbitmq'];
  const cluster = clusterWith([...names.map((name) => ({ name, type: 'NodePort' })), { name: 'cache', container: { image: 'redis:7' } }]);
  const { scene, layout, tiles } = cluster.draw({ room: FOLDED });

  expect(drawnNames(scene, layout, t).filter(({ name, drawn }) => drawn !== name)).toEqual([]);
  expect(layout.machines.map(({ doors, moreDoors }) => doors.length + moreDoors!.count)).toEqual([7, 7, 7]);

  const noted = tiles.filter(({ tile }) => tileWords(tile, scene, true, t).some(({ forms }) => forms[0] === 'data only in the pod'));
  expect(noted.map(({ tile }) => tile.workload)).toEqual(['default/cache']);
});

test('a pod names its containers, and the folder that they share', () => {
  const cluster = new DrawnCluster(3);
  const volumeMounts = [{ name: 'www', mountPath: '/www' }];
  const containers = [
    { name: 'site', image: 'nginx:1.27', volumeMounts },
    { name: 'writer', image: 'busybox:1.36', command: ['sleep', '600'], volumeMounts },
  ];
  cluster.apply([pod('forum', {}, { containers, volumes: [{ name: 'www', emptyDir: {} }] })], 15);

  const { scene, tiles } = cluster.draw({ room: FOLDED });
  const words = tiles.flatMap((placed) => fitWords(tileWords(placed.tile, scene, true, t), tileParts(placed, 0).words));
  expect(words.map(({ rows }) => rows.join(''))).toEqual(['forum', 'site + writer', 'shared folder: www']);
});
