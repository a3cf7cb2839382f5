// The writes that a Service's EndpointSlices need: the difference between the stored slices and those that should exist.
import type { EndpointSlice, OwnerReference, Pod, Service } from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';
import type { Informer } from '../../client/informer.ts';
import { controllerRef } from '../owners.ts';
import { withHints } from './hints.ts';
import { planSlices } from './layout.ts';
import type { SlicePlan } from './layout.ts';
import { portSet } from './ports.ts';
import { endpointsOf } from './slice-hints.ts';
import type { HintResult, ServiceHints, SliceChanges, Slices } from './slice-hints.ts';
import { familiesOf, labelsFor, wantedEndpointGroups } from './wanted.ts';
import type { Family, Labels, Wanted } from './wanted.ts';

interface Input {
  readonly service: Service;
  readonly pods: readonly Pod[];
  readonly existing: Slices;
  readonly nodes: Informer;
  /** The largest number of endpoints in a slice. */
  readonly limit: number;
  readonly hints: ServiceHints;
}

export interface Changes extends HintResult {
  readonly remove: Slices;
  readonly problems: readonly string[];
}

/** The key for the slices that the Service does not own. No set of ports has this key. */
const NOT_OWNED = '';

const ownerReferenceTo = (service: Service, slice: EndpointSlice): OwnerReference | undefined =>
  slice.metadata.ownerReferences?.find(({ uid }) => uid === service.metadata.uid);

/** Groups slices by the key of their ports. Slices are removed in the order of the groups. */
function groupByPorts(service: Service, { groups }: Wanted, slices: Slices): ReadonlyMap<string, Slices> {
  const byPorts = new Map([NOT_OWNED, ...groups.keys()].map((key): [string, EndpointSlice[]] => [key, []]));
  for (const slice of slices) {
    const owner = ownerReferenceTo(service, slice);
    const key = owner?.apiVersion === 'v1' && owner.kind === 'Service' ? portSet(slice.ports ?? []).key : NOT_OWNED;
    if (!byPorts.has(key)) byPorts.set(key, []);
    byPorts.get(key)?.push(slice);
  }
  return byPorts;
}

/** An empty slice tells readers that the Service has no endpoints, as opposed to not having been synced. */
function placeholder(slices: Slices, labels: Labels): SlicePlan {
  const [sole] = slices.length === 1 ? slices : [];
  const isReusable = sole && endpointsOf(sole).length === 0 && !sole.ports?.length && jsonEqual(sole.metadata.labels, labels);
  return { stored: isReusable ? sole : undefined, ports: [], endpoints: [], isDirty: false };
}

/** Builds the EndpointSlice for a plan. Returns the stored object itself if it needs no update. */
function sliceFor({ stored, ports, endpoints, isDirty }: SlicePlan, service: Service, addressType: Family, labels: Labels): EndpointSlice {
  if (!stored) {
    const { name, namespace } = service.metadata;
    const metadata = { generateName: `${name}-`, namespace, labels, ownerReferences: [controllerRef(service)] };
    return { apiVersion: 'discovery.k8s.io/v1', kind: 'EndpointSlice', metadata, addressType, endpoints, ports };
  }
  if (!isDirty && endpoints.length === endpointsOf(stored).length) return stored;
  return { ...stored, ...(isDirty && { metadata: { ...stored.metadata, labels } }), ...(endpoints.length > 0 && { endpoints }) };
}

function diffSlices({ service, existing, limit }: Input, family: Family, wanted: Wanted): SliceChanges & { readonly remove: Slices } {
  const labels = labelsFor(service);
  const slices = existing.filter(({ addressType }) => addressType === family);
  const byPorts = groupByPorts(service, wanted, slices);
  const filled = [...wanted.groups].flatMap(([key, group]) => planSlices(group, byPorts.get(key) ?? [], labels, limit));
  const plans = filled.length > 0 ? filled : [placeholder(slices, labels)];
  const targets = plans.map((plan) => ({ from: plan.stored, to: sliceFor(plan, service, family, labels) }));
  const plannedByStored = new Map(targets.map(({ from, to }) => [from, to]));
  return {
    create: targets.filter(({ from }) => !from).map(({ to }) => to),
    update: targets.filter(({ from, to }) => from && from !== to).map(({ to }) => to),
    unchanged: slices.filter((slice) => plannedByStored.get(slice) === slice),
    remove: [...byPorts.values()].flat().filter((slice) => !plannedByStored.has(slice)),
  };
}

/** A creation and a removal make one update if the new slice takes the name of the old one. */
function reuseNames(service: Service, changes: Changes): Changes {
  const { create, update, remove } = changes;
  const reused = remove.filter((slice) => ownerReferenceTo(service, slice)).slice(0, create.length);
  const renamed = reused.map(({ metadata: { name } }, at) => {
    const created = create.at(-1 - at) as EndpointSlice;
    return { ...created, metadata: { ...created.metadata, name } };
  });
  return {
    ...changes,
    create: create.slice(0, create.length - reused.length),
    update: [...update, ...renamed],
    remove: remove.filter((slice) => !reused.includes(slice)),
  };
}

export function changesFor(input: Input): Changes {
  const { service, pods, existing, nodes } = input;
  const families = familiesOf(service);
  let { hints } = input;
  const parts = families.map((family) => {
    const wanted = wantedEndpointGroups(service, family, pods, nodes);
    const draft = diffSlices(input, family, wanted);
    const hinted = withHints(service, family, draft, hints, nodes);
    hints = hinted.hints;
    return reuseNames(service, { ...hinted, remove: draft.remove, problems: wanted.problems });
  });
  return {
    create: parts.flatMap(({ create }) => create),
    update: parts.flatMap(({ update }) => update),
    remove: [...parts.flatMap(({ remove }) => remove), ...existing.filter(({ addressType }) => !families.includes(addressType))],
    events: parts.flatMap(({ events }) => events),
    problems: parts.flatMap(({ problems }) => problems),
    hints,
  };
}
