// The fields of a KubeProxyConfiguration that the simulator uses.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { parse } from 'yaml';
import { parseGoDuration } from '#lib/go/duration.ts';
import { PROXY_MODES } from '../../wire/proxy.ts';
import type { IpvsScheduler, ProxyMode } from '../../wire/proxy.ts';

export interface ProxyConfig {
  readonly mode: ProxyMode;
  readonly scheduler: IpvsScheduler;
  /** The minimum interval between syncs. */
  readonly minSyncPeriodUs: number;
}

interface ModeSection {
  readonly scheduler?: unknown;
  readonly minSyncPeriod?: unknown;
}
type ConfigFile = { readonly mode?: unknown } & Partial<Record<ProxyMode, ModeSection | null>>;

const DEFAULT_MIN_SYNC_PERIOD_US = 1_000_000;

const stringOr = (value: unknown, fallback: string): string => (typeof value === 'string' && value !== '' ? value : fallback);

/** Returns the configuration, or the error with which kube-proxy exits. */
export function parseProxyConfig(text: string): ProxyConfig | string {
  let file: ConfigFile;
  try {
    file = (parse(text, { uniqueKeys: false, logLevel: 'error' }) ?? {}) as ConfigFile;
  } catch (error) {
    return `failed complete: failed to decode: ${(error as Error).message.split('\n')[0]}`;
  }
  const name = stringOr(file.mode, 'iptables');
  const mode = PROXY_MODES.find((each) => each === name);
  if (!mode) return `failed validate: KubeProxyConfiguration.Mode: Invalid value: "${name}": must be iptables, ipvs, nftables or blank`;
  const scheduler = mode === 'ipvs' ? stringOr(file.ipvs?.scheduler, 'rr') : 'rr';
  if (scheduler !== 'rr' && scheduler !== 'lc') return `${DOES_NOT_SIMULATE} the IPVS scheduler "${scheduler}": use rr or lc`;
  const period = parseGoDuration(stringOr(file[mode]?.minSyncPeriod, '0s'));
  if (!period.ok) return `failed complete: failed to decode: ${period.message}`;
  return { mode, scheduler, minSyncPeriodUs: period.us > 0 ? period.us : DEFAULT_MIN_SYNC_PERIOD_US };
}
