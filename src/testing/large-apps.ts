// Generates applications of many tiers, whose long names share their starts and their ends.
import { stringify } from 'yaml';
import type { Dice } from './diagnosis/generated-apps.ts';

const STARTS = ['', 'my-release-', 'acme-online-store-'];
const ENDS = ['', '-service', 'service', '-deployment', '-internal-service'];
const STEMS = `order orders order-history product-catalog productcatalog recommendation recommendation-cache payment payment-gateway user
  frontend-admin notification-email notification-sms reviews-v1 reviews-v2 inventory`.split(/\s+/);

interface Tier {
  readonly name: string;
  readonly replicas: number;
  readonly isFront: boolean;
  readonly hasDisks: boolean;
  readonly callees: readonly string[];
}

function objectsOf({ name, replicas, isFront, hasDisks, callees }: Tier): readonly object[] {
  const labels = { app: name };
  const env = callees.map((callee, index) => ({ name: `PEER_${index}_URL`, value: `http://${callee}` }));
  const volumeMounts = hasDisks ? [{ name: 'journal', mountPath: '/journal' }] : [];
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'nginx:1.27', env, volumeMounts }] } };
  const claim = { metadata: { name: 'journal' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } };
  const spec = {
    replicas,
    selector: { matchLabels: labels },
    template,
    ...(hasDisks && { serviceName: name, volumeClaimTemplates: [claim] }),
  };
  const type = isFront ? 'LoadBalancer' : 'ClusterIP';

  return [
    { apiVersion: 'apps/v1', kind: hasDisks ? 'StatefulSet' : 'Deployment', metadata: { name }, spec },
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { type, selector: labels, ports: [{ port: 80 }] } },
  ];
}

interface LargeApplication {
  readonly text: string;
  readonly names: readonly string[];
  /** The workload at which visitors arrive. It is the last in the file. */
  readonly front: string;
}

/** Two of three workloads are called by one of the first four, and the last two have disks. */
export function generateLargeApplication(dice: Dice, count: number): LargeApplication {
  const [start, end] = [dice.pick(STARTS), dice.pick(ENDS)];
  const stems = new Set(['frontend']);
  while (stems.size < count) stems.add(dice.pick(STEMS));

  const hasDisks = (index: number): boolean => index >= count - 2;
  const names = [...stems].map((stem, index) => start + stem + (hasDisks(index) ? '' : end));
  const callers = names.map((_, index) => (index === 0 || dice.oneIn(3) ? undefined : dice.pick(names.slice(0, Math.min(4, index)))));

  const tiers = names.map((name, index): Tier => {
    const callees = names.filter((_, callee) => callers[callee] === name);
    return { name, replicas: dice.pick([1, 1, 2, 3]), isFront: index === 0, hasDisks: hasDisks(index), callees };
  });
  const documents = tiers.toReversed().flatMap(objectsOf);
  return {
    text: documents.map((object) => stringify(object, { aliasDuplicateObjects: false })).join('---\n'),
    names,
    front: names[0] ?? '',
  };
}
