// Assigns the wanted endpoints of one address family to slices. Endpoints stay where they are, and new ones go where a write is due anyway.
import type { Endpoint, EndpointSlice } from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';
import { endpointsOf } from './slice-hints.ts';
import type { Slices } from './slice-hints.ts';
import { copiedLabels } from './wanted.ts';
import type { Group, Labels } from './wanted.ts';

/** A slice as it should be. */
export interface SlicePlan {
  /** Absent if the slice has yet to be created. */
  readonly stored?: EndpointSlice;
  readonly ports: Group['ports'];
  readonly endpoints: readonly Endpoint[];
  /** Whether the slice needs a write even if it gets no new endpoints. */
  readonly isDirty: boolean;
}

const isSameTarget = (a: Endpoint, b: Endpoint): boolean =>
  a.hostname === b.hostname && a.targetRef?.namespace === b.targetRef?.namespace && jsonEqual(a.addresses, b.addresses);

const isSameState = (a: Endpoint, b: Endpoint): boolean =>
  a.conditions?.ready === b.conditions?.ready &&
  a.conditions?.serving === b.conditions?.serving &&
  a.conditions?.terminating === b.conditions?.terminating &&
  a.nodeName === b.nodeName &&
  a.zone === b.zone &&
  a.targetRef?.uid === b.targetRef?.uid;

/** Returns the slice's endpoints that are still wanted, brought up to date, and takes them out of `unassigned`. */
function keepExisting(stored: EndpointSlice, unassigned: Map<string, Endpoint>): readonly Endpoint[] {
  return endpointsOf(stored)
    .map((existing) => {
      const name = existing.targetRef?.name ?? '';
      const wanted = unassigned.get(name);
      if (!wanted || !isSameTarget(existing, wanted)) return undefined;
      unassigned.delete(name);
      return isSameState(existing, wanted) ? existing : wanted;
    })
    .filter((endpoint) => endpoint !== undefined);
}

/**
 * Plans the slices of a group, with those that need a write in the order of the writes. A stored slice that loses all its endpoints is left
 * out. Endpoints that stay in their slice are deleted from the group's map.
 *
 * Example: the limit is 100, and two unchanged slices hold 95 endpoints each. Five new endpoints go into one of them. Ten go into a new
 * slice, because that takes one write and filling both would take two.
 */
export function planSlices({ ports, endpoints: unassigned }: Group, slices: Slices, labels: Labels, limit: number): readonly SlicePlan[] {
  const kept = slices
    .map((stored): SlicePlan => {
      const before = endpointsOf(stored);
      const endpoints = keepExisting(stored, unassigned);
      const isIntact = before.every((existing, at) => existing === endpoints[at]);
      return { stored, ports, endpoints, isDirty: !isIntact || !jsonEqual(copiedLabels(stored.metadata.labels), copiedLabels(labels)) };
    })
    .filter(({ stored, endpoints }) => endpoints.length > 0 || !stored?.endpoints?.length)
    .sort((a, b) => Number(b.isDirty) - Number(a.isDirty) || b.endpoints.length - a.endpoints.length);

  // New endpoints fill the dirty slices first, and then whole new slices. One unchanged slice may take all that is left.
  const added = [...unassigned.values()];
  const roomIn = ({ endpoints }: SlicePlan): number => Math.max(0, limit - endpoints.length);
  const roomInDirty = kept.reduce((room, plan) => room + (plan.isDirty ? roomIn(plan) : 0), 0);
  const overflow = Math.max(0, added.length - roomInDirty);
  const rest = overflow % limit;
  const sliceForRest = rest > 0 ? kept.find((plan) => !plan.isDirty && roomIn(plan) >= rest) : undefined;
  const length = Math.ceil(overflow / limit) - (sliceForRest ? 1 : 0);
  const fresh = Array.from({ length }, (): SlicePlan => ({ ports, endpoints: [], isDirty: true }));
  return [...kept.filter(({ isDirty }) => isDirty), ...fresh, ...kept.filter(({ isDirty }) => !isDirty)].map((plan) => {
    const count = plan.isDirty || plan === sliceForRest ? roomIn(plan) : 0;
    return { ...plan, endpoints: plan.endpoints.concat(added.splice(0, count)) };
  });
}
