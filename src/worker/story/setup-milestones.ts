// Reads milestones from the events of bare machines. Each one is a step of its own.
import type { TraceEntry } from '../../sim/kernel/trace.ts';
import type { SetupEvent } from '../../sim/wire/setup.ts';
import { finding, nodeKey } from './milestone.ts';
import type { Finding, Milestone, MilestoneType } from './milestone.ts';

/** The messages that a step draws, by the code of its event. Any other step draws the login. */
const MESSAGES: readonly (readonly [RegExp, string])[] = [
  [/^(?:etcd|apiServer|controllers|scheduler)Started|NoCidr/, 'cri-start-container'],
  [/Marked|token|addons|discovered|joined|Bad|Taken/, 'api-request'],
  [/^join/, 'cluster-info'],
];
const FAILURE = /Failed|InUse|Denied|NoCidr|Timeout|^kubeletSwap|^join(?!ed)/;
/** Events that come with much routine activity in the cluster. */
const CLUSTER_WIDE = /^setup_(?:preflight|token|kubelet|reset|reboot|staticPod|etcd|apiServer|controllers|scheduler)/;

export function setupFindings({ body }: TraceEntry): readonly Finding[] {
  const { code, node, params } = body as SetupEvent;
  const message = MESSAGES.find(([pattern]) => pattern.test(code))?.[1] ?? 'login';
  return [finding('setup', nodeKey(node), { ...params, code: `setup_${code}`, node, message, failed: Number(FAILURE.test(code)) })];
}

const NETWORK_PLUGIN = /^setup_(?:network|selinuxDenied)/;
const ALWAYS_SHOWN: readonly MilestoneType[] = ['setup', 'fault', 'nodeReady', 'nodeLost'];
const PLUGIN_ROLLOUT: readonly MilestoneType[] = [...ALWAYS_SHOWN, 'submit', 'store', 'create', 'bind'];

/** Leaves out the objects and pods that come and go while a machine joins or leaves the cluster, or gets its network plugin. */
export function withoutSetupRoutine(milestones: readonly Milestone[]): readonly Milestone[] {
  const has = (pattern: RegExp): boolean => milestones.some(({ type, params }) => type === 'setup' && pattern.test(String(params['code'])));
  const shown = has(CLUSTER_WIDE) ? ALWAYS_SHOWN : has(NETWORK_PLUGIN) ? PLUGIN_ROLLOUT : undefined;
  return shown ? milestones.filter(({ type }) => shown.includes(type)) : milestones;
}
