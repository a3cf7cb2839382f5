// kubectl top (models kubectl's pkg/cmd/top).
import { parseTime } from '../../../base/time.ts';
import type { NodeMetrics, PodMetrics } from '../../../sim/api/metrics.ts';
import type { Node, Pod } from '../../../sim/api/generated/types.ts';
import type { GroupVersionResource } from '../../../sim/api/meta.ts';
import { milliValue, value } from '../../../sim/api/quantity.ts';
import { NODES, PODS } from '../../../sim/api/resources.ts';
import { parseSelector } from '../../../sim/api/selector-parser.ts';
import { SelectorError } from '../../../sim/api/selectors.ts';
import { parseFieldSelector } from '../../../sim/api/field-selector-parser.ts';
import { getRequest, listRequest } from '../../../sim/client/requests.ts';
import { formatDuration } from '../../../go/duration.ts';
import type { Command } from '../../command.ts';
import { KubectlError, usageError } from '../../errors.ts';
import { bool, flag } from '../../flags.ts';
import type { Flag } from '../../flags.ts';
import { DISCOVERY } from '../../mapping.ts';
import type { DiscoveryList } from '../../mapping.ts';
import type { Task } from '../../program.ts';
import { ALL_NAMESPACES, LABEL_SELECTOR, SELECTOR_FLAGS, selectors } from '../../resources.ts';
import { fetch } from '../../shell.ts';
import type { ListOf, Shell } from '../../shell.ts';
import { group } from '../groups.ts';
import { printNodes, printPods } from './print.ts';
import type { Available } from './print.ts';

interface TopCommand extends Pick<Command, 'name' | 'about' | 'flags'> {
  readonly aliases: readonly string[];
  readonly usage: string;
  readonly selector: string;
  readonly show: (shell: Shell, name: string) => Task<void>;
}

const FLAGS: readonly Flag[] = [
  flag('sort-by'),
  bool('no-headers'),
  flag('use-protocol-buffers', 'bool', { initial: 'true' }),
  bool('show-swap'),
];
const METRICS = 'metrics.k8s.io';
const metricsOf = (resource: string): GroupVersionResource => ({ group: METRICS, version: 'v1beta1', resource });
/** How long a new pod may have no metrics. */
const CREATION_DELAY_US = 120_000_000;

const top = ({ usage, selector, show, ...command }: TopCommand): Command => ({
  ...command,
  flags: [...FLAGS, ...command.flags],
  *run(shell) {
    const { flags, words } = shell;
    const [name = ''] = words;
    if (words.length > 1) throw usageError(command.name, usage);
    if (!['', 'cpu', 'memory'].includes(flags.text('sort-by'))) throw new KubectlError('--sort-by accepts only cpu or memory');
    if (name !== '' && (flags.text('selector') !== '' || flags.text('field-selector') !== ''))
      throw new KubectlError(`only one of NAME or ${selector} can be provided`);
    checkSelectors(shell);
    const { items = [] } = yield* fetch<DiscoveryList>(shell, DISCOVERY);
    if (!items.some(({ metadata, versions }) => metadata.name === METRICS && versions.some(({ version }) => version === 'v1beta1')))
      throw new KubectlError('Metrics API not available');
    yield* show(shell, name);
  },
});

function checkSelectors({ flags }: Shell): void {
  try {
    parseSelector(flags.text('selector'));
    parseFieldSelector(flags.text('field-selector'));
  } catch (error) {
    throw error instanceof SelectorError ? new KubectlError(error.message) : error;
  }
}

/** Fetches one object by name, or lists those that match the selectors. */
function* fetchResources<T>(shell: Shell, resource: GroupVersionResource, namespace: string, name: string): Task<readonly T[]> {
  if (name !== '') return [yield* fetch<T>(shell, getRequest(resource, namespace, name))];
  return (yield* fetch<ListOf<T>>(shell, listRequest(resource, namespace, selectors(shell)))).items;
}

function* topNodes(shell: Shell, name: string): Task<void> {
  const metrics = yield* fetchResources<NodeMetrics>(shell, metricsOf('nodes'), '', name);
  if (metrics.length === 0) throw new KubectlError('metrics not available yet');
  const nodes = yield* fetchResources<Node>(shell, NODES, '', name);
  printNodes(shell, metrics, new Map(nodes.map((node) => [node.metadata.name ?? '', availableOn(node, shell.flags.on('show-capacity'))])));
}

function availableOn({ status }: Node, ofCapacity: boolean): Available {
  const resources = (ofCapacity ? status?.capacity : status?.allocatable) ?? {};
  const swap = status?.nodeInfo?.swap?.capacity;
  return { cpu: milliValue(resources['cpu'] ?? 0), memory: value(resources['memory'] ?? 0), ...(swap !== undefined && { swap }) };
}

function* topPods(shell: Shell, name: string): Task<void> {
  const everywhere = shell.flags.on('all-namespaces');
  const metrics = yield* fetchResources<PodMetrics>(shell, metricsOf('pods'), everywhere ? '' : shell.namespace, name);
  if (metrics.length === 0) {
    const pods = yield* fetchResources<Pod>(shell, PODS, shell.namespace, '');
    if (pods.length > 0) throw new KubectlError(missingMetricsMessage(pods, shell.unixUs));
    shell.printStderr(everywhere ? 'No resources found' : `No resources found in ${shell.namespace} namespace.`);
  }
  printPods(shell, metrics);
}

function missingMetricsMessage(pods: readonly Pod[], unixUs: number): string {
  for (const {
    metadata: { namespace = '', name = '', creationTimestamp = '' },
  } of pods) {
    const ageUs = unixUs - (parseTime(creationTimestamp) ?? unixUs);
    if (ageUs > CREATION_DELAY_US) return `Metrics not available for pod ${namespace}/${name}, age: ${formatDuration(ageUs)}`;
  }
  return 'metrics not available yet';
}

export const TOP_COMMANDS: readonly Command[] = [
  group('top', 'Display resource (CPU/memory) usage.'),
  top({
    name: 'top node',
    aliases: ['nodes', 'no'],
    about: 'Display resource (CPU/memory) usage of nodes.',
    usage: 'node [NAME | -l label]',
    selector: '--selector',
    flags: [LABEL_SELECTOR, bool('show-capacity')],
    show: topNodes,
  }),
  top({
    name: 'top pod',
    aliases: ['pods', 'po'],
    about: 'Display resource (CPU/memory) usage of pods.',
    usage: 'pod [NAME | -l label]',
    selector: 'selector',
    flags: [...SELECTOR_FLAGS, ALL_NAMESPACES, bool('containers'), bool('sum')],
    show: topPods,
  }),
];
