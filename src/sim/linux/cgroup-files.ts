// /sys/fs/cgroup as files, in the layouts of version 1 (a tree for each controller) and version 2 (one tree).
import { CGROUP_HINT } from '#lib/kubernetes/messages/phrases.ts';
import { CONTROLLERS } from '../wire/kernel.ts';
import type { Controller } from '../wire/kernel.ts';
import type { CgroupSettings, LinuxCgroup } from './model.ts';
import { SHARES_PER_WEIGHT } from './names.ts';
import { CGROUP_MOUNT } from './paths.ts';

/** The value that cgroup v1 reports when there is no memory limit. */
const V1_UNLIMITED = '9223372036854771712';
const MIN_QUOTA_US = 1000;
const MAX_PERIOD_US = 1_000_000;
const PAGE_BYTES = 4096;

interface CgroupFile {
  /** `pids` are the cgroup's own processes. */
  readonly read: (cgroup: LinuxCgroup, pids: readonly number[]) => string;
  /** Parses text written to the file into settings. Returns undefined if the text is invalid. */
  readonly parse?: (text: string) => Partial<CgroupSettings> | undefined;
  /** Writing a PID to it moves that process. */
  readonly isMembers?: boolean;
  readonly isInRoot?: boolean;
}

function integerIn(text: string, min: number, max: number): number | undefined {
  return /^\d+$/.test(text) && Number(text) >= min && Number(text) <= max ? Number(text) : undefined;
}

function setting(name: keyof CgroupSettings, value: number | undefined): Partial<CgroupSettings> | undefined {
  return value === undefined ? undefined : { [name]: value };
}

const parseQuota = (text: string, unlimited: RegExp): number | undefined =>
  unlimited.test(text) ? 0 : integerIn(text, MIN_QUOTA_US, Number.MAX_SAFE_INTEGER);

/** Parses a byte count with an optional K, M or G suffix, and rounds it down to whole pages. */
function parseMemory(text: string, unlimited: string): Partial<CgroupSettings> | undefined {
  if (text === unlimited) return { memoryLimitBytes: 0 };
  const [, digits, unit = ''] = /^(\d{1,15})([kmg]?)$/.exec(text.toLowerCase()) ?? [];
  if (digits === undefined) return undefined;
  const bytes = Number(digits) * 1024 ** ['', 'k', 'm', 'g'].indexOf(unit);
  return { memoryLimitBytes: Math.max(1, Math.floor(bytes / PAGE_BYTES)) * PAGE_BYTES };
}

function parseCpuMax(text: string): Partial<CgroupSettings> | undefined {
  const [quota = '', period, ...rest] = text.split(/\s+/);
  const quotaSetting = setting('quotaUs', parseQuota(quota, /^max$/));
  const periodSetting = period === undefined ? {} : setting('periodUs', integerIn(period, MIN_QUOTA_US, MAX_PERIOD_US));
  return quotaSetting && periodSetting && rest.length === 0 ? { ...quotaSetting, ...periodSetting } : undefined;
}

function parseShares(text: string): Partial<CgroupSettings> | undefined {
  const shares = integerIn(text, 0, 262_144);
  return shares === undefined ? undefined : { weight: Math.max(2, shares) / SHARES_PER_WEIGHT };
}

const keyed = (values: Readonly<Record<string, number>>): string =>
  Object.entries(values)
    .map(([key, value]) => `${key} ${Math.round(value)}`)
    .join('\n');

function periodsOf({ cpuUs, cpuLimitMilli, throttledUs, periodUs }: LinuxCgroup): Readonly<Record<string, number>> {
  const throttled = Math.floor(throttledUs / periodUs);
  return { nr_periods: cpuLimitMilli > 0 ? Math.max(throttled, Math.ceil(cpuUs / periodUs)) : throttled, nr_throttled: throttled };
}

/** Returns the time that processes spent waiting: the part of each throttled period that the quota does not cover. */
const waitedUs = ({ throttledUs, cpuLimitMilli, wantedMilli }: LinuxCgroup): number =>
  throttledUs * Math.max(0, 1 - cpuLimitMilli / Math.max(wantedMilli, Math.ceil((cpuLimitMilli + 1) / 1000) * 1000));

const MEMBERS: CgroupFile = { read: (_, pids) => pids.join('\n'), isMembers: true, isInRoot: true };
const PIDS_FILES: Readonly<Record<string, CgroupFile>> = {
  'pids.current': { read: ({ processCount }) => String(processCount) },
  'pids.max': {
    read: ({ pidsLimit }) => String(pidsLimit || 'max'),
    parse: (text) => setting('pidsLimit', text === 'max' ? 0 : integerIn(text, 1, 4_194_304)),
  },
};

const V2_FILES: Readonly<Record<string, CgroupFile>> = {
  'cgroup.controllers': { read: () => CONTROLLERS.join(' '), isInRoot: true },
  'cgroup.procs': MEMBERS,
  // All controllers are always enabled.
  'cgroup.subtree_control': {
    read: () => CONTROLLERS.join(' '),
    parse: (text) => (/^(?:\+(?:cpu|memory|pids)\s*)+$/.test(text) ? {} : undefined),
    isInRoot: true,
  },
  'cpu.max': { read: ({ quotaUs, periodUs }) => `${quotaUs || 'max'} ${periodUs}`, parse: parseCpuMax },
  'cpu.stat': {
    read: (cgroup) =>
      keyed({ usage_usec: cgroup.cpuUs, user_usec: cgroup.cpuUs, system_usec: 0, ...periodsOf(cgroup), throttled_usec: waitedUs(cgroup) }),
    isInRoot: true,
  },
  'cpu.weight': { read: ({ weight }) => String(weight), parse: (text) => setting('weight', integerIn(text, 1, 10_000)) },
  'memory.current': { read: ({ memoryBytes }) => String(memoryBytes) },
  'memory.events': { read: ({ oomKills }) => keyed({ low: 0, high: 0, max: oomKills, oom: oomKills, oom_kill: oomKills }) },
  'memory.max': { read: ({ memoryLimitBytes }) => String(memoryLimitBytes || 'max'), parse: (text) => parseMemory(text, 'max') },
  ...PIDS_FILES,
};

const V1_FILES: Readonly<Record<Controller, Readonly<Record<string, CgroupFile>>>> = {
  cpu: {
    'cpu.cfs_period_us': {
      read: ({ periodUs }) => String(periodUs),
      parse: (text) => setting('periodUs', integerIn(text, MIN_QUOTA_US, MAX_PERIOD_US)),
    },
    'cpu.cfs_quota_us': { read: ({ quotaUs }) => String(quotaUs || -1), parse: (text) => setting('quotaUs', parseQuota(text, /^-\d+$/)) },
    'cpu.shares': { read: ({ weight }) => String(Math.round(weight * SHARES_PER_WEIGHT)), parse: parseShares },
    'cpu.stat': { read: (cgroup) => keyed({ ...periodsOf(cgroup), throttled_time: waitedUs(cgroup) * 1000 }) },
  },
  memory: {
    'memory.limit_in_bytes': {
      read: ({ memoryLimitBytes }) => String(memoryLimitBytes || V1_UNLIMITED),
      parse: (text) => parseMemory(text, '-1'),
    },
    'memory.oom_control': { read: ({ oomKills }) => keyed({ oom_kill_disable: 0, under_oom: 0, oom_kill: oomKills }) },
    'memory.usage_in_bytes': { read: ({ memoryBytes }) => String(memoryBytes) },
  },
  pids: PIDS_FILES,
};

/** A path within one hierarchy. */
export interface CgroupPath {
  /** One controller in version 1, and all in version 2. */
  readonly controllers: readonly [Controller, ...Controller[]];
  readonly path: string;
}

/** Resolves a path relative to the mount point. In version 1 its first directory names the controller. */
export function resolveCgroupPath(version: 1 | 2, path: string): CgroupPath | undefined {
  if (version === 2) return { controllers: CONTROLLERS, path: path || '/' };
  const [, first = '', rest = ''] = /^\/([^/]+)(.*)$/.exec(path) ?? [];
  const controller = CONTROLLERS.find((each) => each === first);
  return controller && { controllers: [controller], path: rest || '/' };
}

/** Returns the files of a cgroup by name. */
export function filesOfCgroup(version: 1 | 2, { controllers, path }: CgroupPath): ReadonlyMap<string, CgroupFile> {
  if (version === 1) return new Map(Object.entries({ 'cgroup.procs': MEMBERS, ...V1_FILES[controllers[0]], tasks: MEMBERS }));
  return new Map(Object.entries(V2_FILES).filter(([, { isInRoot }]) => isInRoot === true || path !== '/'));
}

const RENAMED: Readonly<Record<string, string>> = {
  'cpu.cfs_quota_us': 'cpu.max, which takes the quota and the period: echo "10000 100000" > cpu.max',
  'cpu.cfs_period_us': 'the second number in cpu.max',
  'cpu.shares': 'cpu.weight (1 to 10000, default 100)',
  'memory.limit_in_bytes': 'memory.max',
  'memory.usage_in_bytes': 'memory.current',
  'memory.oom_control': 'memory.events',
  tasks: 'cgroup.procs',
};

/** Statistics that every cgroup of version 2 has, the root too. They are listed, but their contents are not simulated. */
export const V2_STATISTICS = ['cgroup.stat', 'cpu.pressure', 'memory.numa_stat', 'memory.pressure', 'memory.stat'];

/** Whether a name may be that of a real cgroup file which is not simulated in either version. */
export function isUnsimulatedFile(name: string): boolean {
  const isSimulated = [V2_FILES, ...Object.values(V1_FILES)].some((files) => Object.hasOwn(files, name));
  return !isSimulated && /^(?:cgroup|cpu(?:acct|set)?|memory|pids|(?:blk)?io|hugetlb|misc|rdma)\./.test(name);
}

/** Explains a missing path that belongs to the other version. */
export function versionHint(version: 1 | 2, path: string): string | undefined {
  if (!path.startsWith(`${CGROUP_MOUNT}/`)) return undefined;
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (version === 1) {
    const old = Object.keys(RENAMED).find((each) => RENAMED[each]?.split(/,? /, 1)[0] === name);
    return old && `${CGROUP_HINT} v1, where ${name} is ${old}, below ${CGROUP_MOUNT}/cpu or ${CGROUP_MOUNT}/memory.`;
  }
  if (Object.hasOwn(RENAMED, name)) return `${CGROUP_HINT} v2, where ${name} is ${RENAMED[name]}.`;
  const [, controller] = /^\/(cpu|cpu,cpuacct|cpuacct|memory|pids)(?:\/|$)/.exec(path.slice(CGROUP_MOUNT.length)) ?? [];
  return (
    controller &&
    `${CGROUP_HINT} v2, which has no ${controller} directory. Make the cgroup directly in ${CGROUP_MOUNT}, and use cpu.max and memory.max.\nhint: for cgroup v1, run "echo systemd.unified_cgroup_hierarchy=0 > /etc/kernel/cmdline", then power the machine off and on.`
  );
}
