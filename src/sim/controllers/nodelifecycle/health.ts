// Judges node health by the latest status heartbeat or Lease renewal (models tryUpdateNodeHealth).
import { formatTime, parseTime } from '../../../base/time.ts';
import { findCondition } from '../../api/conditions.ts';
import type { Lease, Node, NodeCondition } from '../../api/generated/types.ts';
import type { Scope } from '../controller.ts';

/** The controller's last observation of one node. Immutable. */
export interface NodeHealth {
  /** The Ready condition as last seen. */
  readonly ready: NodeCondition | undefined;
  /** When the controller last observed a heartbeat, by its own clock. */
  readonly probeUs: number;
  readonly lease: Lease | undefined;
}

/** The result of checking one node. */
export interface HealthCheckResult {
  readonly health: NodeHealth;
  readonly observed: NodeCondition;
  /** The effective Ready condition; undefined for a new node that has not posted one yet. */
  readonly current: NodeCondition | undefined;
  /** The node with Unknown conditions, if its grace period has expired and its status must be updated. */
  readonly write: Node | undefined;
}

const TYPES = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

export function readyCondition(node: Node): NodeCondition | undefined {
  return findCondition(node.status?.conditions, 'Ready');
}

export function checkNodeHealth(node: Node, saved: NodeHealth | undefined, lease: Lease | undefined, scope: Scope): HealthCheckResult {
  const current = readyCondition(node);
  const created = node.metadata.creationTimestamp;
  const observed = current ?? { type: 'Ready', status: 'Unknown', lastHeartbeatTime: created, lastTransitionTime: created };
  const graceUs = scope.option(current ? 'node-monitor-grace-period' : 'node-startup-grace-period');
  const health = withLease(withStatus(node, current, saved, scope), saved, lease, scope);
  if (scope.unixUs <= health.probeUs + graceUs) return { health, observed, current, write: undefined };
  const unknown = unknownNode(node, formatTime(scope.unixUs));
  const ready = readyCondition(unknown);
  if (ready === current) return { health, observed, current, write: undefined };
  return { health, observed, current: ready, write: unknown };
}

function withStatus(node: Node, current: NodeCondition | undefined, saved: NodeHealth | undefined, scope: Scope): NodeHealth {
  if (!current && (!saved || !saved.ready)) {
    const created = parseTime(node.metadata.creationTimestamp ?? '') ?? scope.unixUs;
    return saved ?? { ready: undefined, probeUs: created, lease: undefined };
  }
  const same = saved?.ready !== undefined && current !== undefined && saved.ready.lastHeartbeatTime === current.lastHeartbeatTime;
  return same && saved ? saved : { ready: current, probeUs: scope.unixUs, lease: saved?.lease };
}

function withLease(health: NodeHealth, saved: NodeHealth | undefined, lease: Lease | undefined, scope: Scope): NodeHealth {
  const known = saved?.lease;
  if (!lease || lease === known) return health;
  const renewed = parseTime(lease.spec?.renewTime ?? '') ?? 0;
  if (known && (parseTime(known.spec?.renewTime ?? '') ?? 0) >= renewed) return health;
  return { ...health, lease, probeUs: scope.unixUs };
}

/** Returns the node with all kubelet-owned conditions set to Unknown. */
function unknownNode(node: Node, now: string): Node {
  let conditions = node.status?.conditions ?? [];
  for (const type of TYPES) {
    const old = findCondition(conditions, type);
    if (!old) {
      const never: NodeCondition = {
        type,
        status: 'Unknown',
        reason: 'NodeStatusNeverUpdated',
        message: 'Kubelet never posted node status.',
        lastHeartbeatTime: node.metadata.creationTimestamp,
        lastTransitionTime: now,
      };
      conditions = [...conditions, never];
    } else if (old.status !== 'Unknown') {
      const stopped: NodeCondition = {
        ...old,
        status: 'Unknown',
        reason: 'NodeStatusUnknown',
        message: 'Kubelet stopped posting node status.',
        lastTransitionTime: now,
      };
      conditions = conditions.map((condition) => (condition === old ? stopped : condition));
    }
  }
  return { ...node, status: { ...node.status, conditions } };
}
