// The supported flags of kube-controller-manager, with their real names and defaults (1.36).
import { parseGoDuration } from '#lib/go/duration.ts';
import { OptionError } from '#lib/base/option-error.ts';
import type { KubernetesVersion } from '#lib/kubernetes/version.ts';

/** A `duration` is written in Go's notation (`1m30s`) and stored as microseconds. A `boolean` is stored as 0 or 1. */
type FlagType = 'duration' | 'number' | 'boolean' | 'text';
interface Flag {
  readonly type: FlagType;
  readonly value: string;
}

const duration = (value: string): Flag => ({ type: 'duration', value });
const number = (value: number): Flag => ({ type: 'number', value: String(value) });
const boolean = (value: boolean): Flag => ({ type: 'boolean', value: String(value) });
const stringFlag = (value: string): Flag => ({ type: 'text', value });

const FLAGS: Readonly<Record<string, Flag>> = {
  'allocate-node-cidrs': boolean(false),
  'cluster-cidr': stringFlag(''),
  'concurrent-cron-job-syncs': number(5),
  'concurrent-daemonset-syncs': number(2),
  'concurrent-deployment-syncs': number(5),
  'concurrent-endpoint-syncs': number(5),
  'concurrent-ephemeralvolume-syncs': number(5),
  'concurrent-gc-syncs': number(20),
  'concurrent-horizontal-pod-autoscaler-syncs': number(5),
  'concurrent-job-syncs': number(5),
  'concurrent-namespace-syncs': number(10),
  'concurrent-rc-syncs': number(5),
  'concurrent-replicaset-syncs': number(5),
  'concurrent-resource-quota-syncs': number(5),
  'concurrent-service-endpoint-syncs': number(5),
  'concurrent-service-syncs': number(1),
  'concurrent-serviceaccount-token-syncs': number(5),
  'concurrent-statefulset-syncs': number(5),
  'concurrent-ttl-after-finished-syncs': number(5),
  'concurrent-validating-admission-policy-status-syncs': number(5),
  controllers: stringFlag('*'),
  'disable-force-detach-on-timeout': boolean(false),
  'enable-dynamic-provisioning': boolean(true),
  'enable-garbage-collector': boolean(true),
  'endpoint-updates-batch-period': duration('0s'),
  'endpointslice-updates-batch-period': duration('0s'),
  'horizontal-pod-autoscaler-cpu-initialization-period': duration('5m0s'),
  'horizontal-pod-autoscaler-downscale-stabilization': duration('5m0s'),
  'horizontal-pod-autoscaler-initial-readiness-delay': duration('30s'),
  'horizontal-pod-autoscaler-sync-period': duration('15s'),
  'horizontal-pod-autoscaler-tolerance': number(0.1),
  'kube-api-burst': number(30),
  'kube-api-qps': number(20),
  'large-cluster-size-threshold': number(50),
  'leader-elect': boolean(true),
  'leader-elect-lease-duration': duration('15s'),
  'leader-elect-renew-deadline': duration('10s'),
  'leader-elect-resource-name': stringFlag('kube-controller-manager'),
  'leader-elect-resource-namespace': stringFlag('kube-system'),
  'leader-elect-retry-period': duration('2s'),
  'max-endpoints-per-slice': number(100),
  'mirroring-concurrent-service-endpoint-syncs': number(5),
  'mirroring-endpointslice-updates-batch-period': duration('0s'),
  'mirroring-max-endpoints-per-subset': number(1000),
  // 0 means not set.
  'node-cidr-mask-size': number(0),
  'node-cidr-mask-size-ipv4': number(0),
  'node-eviction-rate': number(0.1),
  'node-monitor-grace-period': duration('50s'),
  'node-monitor-period': duration('5s'),
  'node-startup-grace-period': duration('1m0s'),
  'pvclaimbinder-sync-period': duration('15s'),
  'resource-quota-sync-period': duration('5m0s'),
  'secondary-node-eviction-rate': number(0.01),
  'service-cluster-ip-range': stringFlag(''),
  'terminated-pod-gc-threshold': number(12_500),
  'unhealthy-zone-threshold': number(0.55),
  // kubeadm sets this to true, although the binary's default is false.
  'use-service-account-credentials': boolean(true),
};

/** Flags that have no effect in the simulation. They are accepted so that a real cluster's command line can be reused. */
const INEFFECTIVE: ReadonlyMap<string, string> = new Map([
  ['attach-detach-reconcile-sync-period', 'attached volumes are not verified periodically'],
  ['cluster-name', 'nothing is named after the cluster'],
  ['disable-attach-detach-reconcile-sync', 'attached volumes are not verified periodically'],
  ['legacy-service-account-token-clean-up-period', 'legacy tokens are not cleaned up'],
  ['min-resync-period', 'informers do not resync'],
  ['namespace-sync-period', 'informers do not resync'],
  ['route-reconciliation-period', 'there is no route controller'],
]);

/** Returns a warning for each given flag that has no effect. */
export function flagWarnings(flags: Readonly<Record<string, string>>): readonly string[] {
  return [...INEFFECTIVE].filter(([name]) => name in flags).map(([name, why]) => `flag --${name} has no effect: ${why}`);
}

export interface Options {
  readonly numbers: Readonly<Record<string, number>>;
  readonly texts: Readonly<Record<string, string>>;
  readonly kubernetes: KubernetesVersion;
}

/**
 * Applies flags over the defaults. Flags have no leading dashes: `{'node-monitor-grace-period': '6s'}`. Throws OptionError for an unknown
 * flag, a malformed value, or mutually exclusive flags.
 */
export function parseOptions(flags: Readonly<Record<string, string>>, kubernetes: KubernetesVersion): Options {
  const numbers: Record<string, number> = {};
  const texts: Record<string, string> = {};
  for (const [name, flag] of Object.entries(FLAGS)) set(name, flag.type, flag.value, numbers, texts);
  for (const [name, value] of Object.entries(flags)) {
    if (INEFFECTIVE.has(name)) continue;
    const flag = Object.hasOwn(FLAGS, name) ? FLAGS[name] : undefined;
    if (!flag) throw new OptionError(`unknown flag: --${name}`);
    set(name, flag.type, value, numbers, texts);
  }
  const options = { numbers, texts, kubernetes };
  if (numbers['allocate-node-cidrs'] && numbers['node-cidr-mask-size']) checkMaskSize(options);
  return options;
}

/** --node-cidr-mask-size is valid only in single-stack clusters, and not together with the per-family flags. */
function checkMaskSize({ numbers, texts }: Options): void {
  if (texts['cluster-cidr']?.includes(',')) throw new OptionError('usage of --node-cidr-mask-size is not allowed with dual-stack clusters');
  if (numbers['node-cidr-mask-size-ipv4'])
    throw new OptionError(
      'usage of --node-cidr-mask-size-ipv4 and --node-cidr-mask-size-ipv6 is not allowed if --node-cidr-mask-size is set. ' +
        'For dual-stack clusters please unset it and use IPFamily specific flags',
    );
}

function set(name: string, type: FlagType, value: string, numbers: Record<string, number>, texts: Record<string, string>): void {
  if (type === 'text') texts[name] = value;
  else numbers[name] = parseValue(name, type, value);
}

function parseValue(name: string, type: Exclude<FlagType, 'text'>, value: string): number {
  switch (type) {
    case 'duration': {
      const duration = parseGoDuration(value);
      return duration.ok && duration.us >= 0 ? Math.round(duration.us) : invalid(name, value, 'a duration such as 90s, 1m30s or 250ms');
    }
    case 'number':
      return /^-?\d+(\.\d+)?$/.test(value) ? Number(value) : invalid(name, value, 'a number');
    case 'boolean':
      return value === 'true' ? 1 : value === 'false' ? 0 : invalid(name, value, 'true or false');
  }
}

function invalid(name: string, value: string, takes: string): never {
  throw new OptionError(`invalid argument ${JSON.stringify(value)} for "--${name}" flag: expected ${takes}`);
}
