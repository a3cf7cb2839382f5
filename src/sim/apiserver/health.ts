// /livez, /readyz and /healthz with a multi-member etcd, which may have no leader: the check reads a key and times out after two seconds
// (models storagebackend's newETCD3Check). The check is skipped with a single member.
import type { Context } from '../kernel/actor.ts';
import { resetForRetry, resumeCall } from './call.ts';
import type { Call } from './call.ts';
import { healthChecks } from './discovery.ts';
import { sendRange, finish } from './server.ts';
import type { Server } from './server.ts';

/** Timer message for the etcd health check's timeout. */
export interface HealthTimeout {
  readonly type: 'health-timeout';
  readonly id: number;
}

const TIMEOUT_US = 2_000_000;
const OF_ETCD: readonly string[] = ['etcd', 'etcd-readiness'];

/** Returns the names of the checks for a health path, or undefined for other paths. */
function checksAt(path: string): readonly string[] | undefined {
  const [, endpoint, check] = path.split('/');
  if (endpoint !== 'healthz' && endpoint !== 'livez' && endpoint !== 'readyz') return undefined;
  const [ping = '', log = '', ...others] = healthChecks(endpoint);
  const checks = endpoint === 'readyz' ? [ping, log, ...OF_ETCD, ...others] : [ping, log, ...others];
  return check === undefined ? checks : checks.filter((name) => name === check);
}

/** Starts the etcd check if the path includes it, and returns whether it did. */
export function startEtcdCheck(server: Server, call: Call, ctx: Context): boolean {
  if (server.etcd.members.length === 1 || !checksAt(call.request.name)?.some((name) => OF_ETCD.includes(name))) return false;
  const id = sendRange(server, { step: 'health', call: resetForRetry(call) }, { key: '/registry/health' }, 0, ctx);
  const timer: HealthTimeout = { type: 'health-timeout', id };
  ctx.after(TIMEOUT_US, timer);
  return true;
}

export function onHealthy(server: Server, call: Call, ctx: Context): void {
  const { name: path, options } = call.request;
  const lines = (checksAt(path) ?? []).map((name) => `[+]${name} ok\n`).join('');
  const plainText = options.verbose && path.split('/').length === 2 ? `${lines}${path.slice(1)} check passed\n` : 'ok';
  finish(server, resumeCall(call), 200, { plainText }, 0, ctx);
}

/** Reports which check failed but not why; the real server only logs the reason. */
export function onHealthTimeout(server: Server, { id }: HealthTimeout, ctx: Context): void {
  const pending = server.pending.get(id)?.pending;
  server.pending.delete(id);
  if (pending?.step !== 'health') return;
  const { name: path } = pending.call.request;
  const lines = (checksAt(path) ?? []).map((name) => (OF_ETCD.includes(name) ? `[-]${name} failed: reason withheld\n` : `[+]${name} ok\n`));
  const plainText =
    path.split('/').length === 2
      ? `${lines.join('')}${path.slice(1)} check failed\n`
      : 'internal server error: error getting data from etcd: context deadline exceeded\n';
  finish(server, resumeCall(pending.call), 500, { plainText }, 0, ctx);
}
