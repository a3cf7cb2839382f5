// Groups the user's objects into the cards of the map.
import type { AppObject, AppsAnswer } from '#protocol/index.ts';
import { type Band, LinkIndex, bandsOf, claimSlot } from '../bands.ts';
import { ROW_ROLES, inChainOrder } from '../rows.ts';

interface CardBase {
  readonly id: string;
  /** Empty for cluster-scoped objects. */
  readonly namespace: string;
}

/** A claim. That of a StatefulSet's first pod stands for those of the others, so that scaling does not resize the card. */
export interface Disk {
  readonly claim: AppObject;
  readonly count: number;
}

export interface WorkloadCard extends CardBase {
  readonly type: 'workload';
  /** A workload, or a pod without an owner. */
  readonly root: AppObject;
  /** The Services that select only this workload. */
  readonly services: readonly AppObject[];
  readonly pods: readonly AppObject[];
  /** Includes those that the workload shares with others. */
  readonly attachments: readonly AppObject[];
  /** Its claims, which are not among the attachments. */
  readonly disks: readonly Disk[];
  /** The keys of the objects that only the workload's row draws, such as ReplicaSets. */
  readonly folded: readonly string[];
}

/** An object that is part of no single workload, such as an Ingress, or a Service that selects the pods of two Deployments. */
interface ObjectCard extends CardBase {
  readonly type: 'object';
  readonly object: AppObject;
}

/** The visitor, who comes in through an Ingress or a Service, and whose browser may make calls of its own. */
export interface OutsideCard extends CardBase {
  readonly type: 'outside';
  /** The last visit of the user's browser came in here. */
  readonly isBrowser: boolean;
  /** The address that a first visit would open. Undefined if a Visitors card has the window. */
  readonly wayIn?: AppObject | undefined;
}

/** The end of a call that leads to no card. */
interface AddressCard extends CardBase {
  readonly type: 'address';
  readonly address: string;
  /** No Service has that name. */
  readonly isUnknown: boolean;
}

export type MapCard = WorkloadCard | ObjectCard | OutsideCard | AddressCard;

export interface MapCards {
  readonly cards: readonly MapCard[];
  /** The id of the card that draws or stands for each object. */
  readonly cardIds: ReadonlyMap<string, string>;
  /** The number of workloads and other objects that only the list shows. */
  readonly more: number;
}

const MAX_WORKLOADS = 60;
const MAX_OBJECTS = 60;
const MAX_ATTACHMENTS = 4;
const MAX_DISKS = 3;

export const isEntrance = (card: MapCard): boolean => card.type === 'outside' || (card.type === 'object' && card.object.role === 'entry');

export const isStore = (card: MapCard): boolean => card.type === 'workload' && card.root.store !== undefined;

const isWorkload = (root: AppObject | undefined): root is AppObject => root?.controller !== undefined || root?.role === 'pod';

/** Whether an object of a workload's band needs a card of its own. */
function standsAlone(object: AppObject, members: ReadonlySet<AppObject>, index: LinkIndex): boolean {
  if (object.role === 'entry') return true;
  if (object.role === 'pod') return object.missing === true;

  if (object.role === 'service') {
    const targets = index.targets(object, 'routes');
    return targets.length === 0 || targets.some((target) => target.missing || !members.has(target));
  }

  // An Ingress's TLS Secret stays with the Ingress.
  const users = index.sources(object, 'uses');
  return users.length > 0 && users.every(({ role }) => role === 'entry');
}

const isNetworkPolicy = ({ kind }: AppObject): boolean => kind === 'NetworkPolicy';

function isAttachment(object: AppObject): boolean {
  const { role, problem } = object;
  if (role === 'policy' || role === 'config' || isNetworkPolicy(object)) return true;
  return problem !== undefined && role !== 'claim' && !ROW_ROLES.has(role);
}

function disksOf(root: AppObject, related: readonly AppObject[]): readonly Disk[] {
  const claims = related.filter(({ role }) => role === 'claim');
  return claims.flatMap((claim) => {
    const slot = claimSlot(claim, root);
    if (!slot) return { claim, count: 1 };

    const count = claims.filter((each) => claimSlot(each, root)?.template === slot.template).length;
    return slot.ordinal === root.controller?.ordinals?.start ? { claim, count } : [];
  });
}

function workloadCard(root: AppObject, members: readonly AppObject[], index: LinkIndex): WorkloadCard {
  const others = members.filter((each) => each !== root);
  const services = others.filter(({ role }) => role === 'service');
  const pods = members.filter(({ role }) => role === 'pod');

  const related = [...new Set([...others, ...index.targets(root, 'uses'), ...index.sources(root, 'governs').filter(isNetworkPolicy)])];
  const attachments = inChainOrder(related.filter(isAttachment))
    .toSorted((a, b) => Number(b.problem !== undefined) - Number(a.problem !== undefined))
    .slice(0, MAX_ATTACHMENTS);

  const disks = disksOf(root, related).slice(0, MAX_DISKS);

  const drawn = new Set([...services, ...pods, ...attachments, ...disks.map(({ claim }) => claim)]);
  const folded = others.filter((each) => !drawn.has(each)).map(({ key }) => key);
  return { type: 'workload', id: root.key, namespace: root.namespace, root, services, pods, attachments, disks, folded };
}

export function mapCardsOf(graph: AppsAnswer, index: LinkIndex): MapCards {
  const bands = bandsOf(graph, index);
  const workloads = bands.filter((band): band is Band & { readonly root: AppObject } => isWorkload(band.root));
  const alone = bands.filter(({ root }) => !isWorkload(root)).flatMap(({ members }) => members);
  const cards: MapCard[] = [];
  const cardIds = new Map<string, string>();

  const attached: AppObject[] = [];
  for (const { root, members } of workloads.slice(0, MAX_WORKLOADS)) {
    const all = new Set(members);
    const own: AppObject[] = [];
    for (const member of members) (standsAlone(member, all, index) ? attached : own).push(member);

    cards.push(workloadCard(root, own, index));
    for (const { key } of own) cardIds.set(key, root.key);
  }

  const objects = [...attached, ...alone];
  for (const object of objects.slice(0, MAX_OBJECTS)) {
    cards.push({ type: 'object', id: object.key, namespace: object.namespace, object });
    cardIds.set(object.key, object.key);
  }

  return { cards, cardIds, more: Math.max(0, workloads.length - MAX_WORKLOADS) + Math.max(0, objects.length - MAX_OBJECTS) };
}

/** Keeps the objects of one workload's row: those of its card, what it uses, and the way from the entrances to its pods. */
export function graphOfCard(graph: AppsAnswer, { root, services, pods, attachments, disks, folded }: WorkloadCard): AppsAnswer {
  const index = new LinkIndex(graph);
  const claims = disks.map(({ claim }) => claim);
  const own = [root, ...services, ...pods, ...attachments, ...claims, ...folded.flatMap((key) => index.get(key) ?? [])];
  const kept = new Set([...own, ...index.targets(root, 'uses')]);
  for (const object of kept) for (const source of index.sources(object, 'routes')) kept.add(source);

  const keys = new Set([...kept].map(({ key }) => key));
  return {
    ...graph,
    namespaces: [],
    objects: graph.objects.filter(({ key }) => keys.has(key)),
    links: graph.links.filter(({ from, to }) => keys.has(from) && keys.has(to)),
  };
}
