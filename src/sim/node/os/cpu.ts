// Divides a node's CPU as the kernel's fair scheduler does over time: a cgroup gets at most its quota, and siblings that compete share by
// weight.
import type { CgroupNode } from './cgroup-tree.ts';
import type { LinuxProcess } from '../../linux/model.ts';
import { limitMilliOf, parentCgroup } from '../../linux/names.ts';

/** A process competes like a cgroup with the default weight. */
const PROCESS_WEIGHT = 100;

/** A process by PID or a cgroup by path. */
interface Claim {
  readonly key: number | string;
  readonly weight: number;
  /** The CPU that it would use without contention, in millicores. */
  readonly milli: number;
  readonly members: readonly Claim[];
}

/** Returns the millicores that each process (by PID) and each cgroup (by path) gets. */
export function divideCpu(
  cores: number,
  cgroups: readonly CgroupNode[],
  processes: readonly LinuxProcess[],
): ReadonlyMap<number | string, number> {
  const claims = new Map<string, Claim[]>(cgroups.map(({ path }) => [path, []]));
  for (const { pid, wantedMilli, cgroups: own } of processes)
    if (wantedMilli > 0) claims.get(own.cpu)?.push({ key: pid, weight: PROCESS_WEIGHT, milli: wantedMilli, members: [] });
  const granted = new Map<number | string, number>();
  // Children sort after their parent, so in reverse order a cgroup's members are complete when it is reached.
  for (const cgroup of cgroups.toReversed()) {
    const members = claims.get(cgroup.path) ?? [];
    const wanted = members.reduce((sum, { milli }) => sum + milli, 0);
    const claim = { key: cgroup.path, weight: cgroup.weight, milli: Math.min(wanted, limitMilliOf(cgroup) || Infinity), members };
    if (cgroup.path === '/') grant(claim, Math.min(wanted, cores * 1000), granted);
    else if (wanted > 0) claims.get(parentCgroup(cgroup.path))?.push(claim);
  }
  return granted;
}

/** Grants CPU to the members with the lowest demand first, so that their unused share goes to the others. */
function grant({ key, members }: Claim, milli: number, granted: Map<number | string, number>): void {
  granted.set(key, milli);
  let [left, weights] = [milli, members.reduce((sum, { weight }) => sum + weight, 0)];
  for (const member of members.toSorted((a, b) => a.milli / a.weight - b.milli / b.weight)) {
    const share = Math.min(member.milli, (left * member.weight) / weights);
    grant(member, share, granted);
    left -= share;
    weights -= member.weight;
  }
}
