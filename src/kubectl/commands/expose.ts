// kubectl expose, and the service that `kubectl run --expose` makes (models kubectl's pkg/cmd/expose).
import type { Container, JsonObject, PodSpec } from '../../sim/api/generated/types.ts';
import type { Command } from '../command.ts';
import { KubectlError } from '../errors.ts';
import { FILE_FLAGS } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { OVERRIDE_FLAGS, overridden } from '../overrides.ts';
import { withPodSpec } from '../pod-templates.ts';
import { dryRunOf, report } from '../print.ts';
import type { Task } from '../program.ts';
import type { Item } from '../resources.ts';
import { visit } from '../selection.ts';
import type { Shell } from '../shell.ts';
import { RECORD, checkWriteFlags, writeFlags } from '../writes.ts';
import { createGenerated } from './create/generator.ts';

type Labels = Readonly<Record<string, string>>;
interface Port {
  readonly port: number;
  readonly protocol: string;
}

export const expose: Command = {
  name: 'expose',
  about: 'Expose a resource as a new Kubernetes service.',
  flags: [
    ...FILE_FLAGS,
    ...writeFlags('kubectl-expose'),
    RECORD,
    ...OVERRIDE_FLAGS,
    bool('save-config'),
    flag('labels', 'string', { short: 'l' }),
    ...[
      'protocol',
      'port',
      'type',
      'load-balancer-ip',
      'selector',
      'target-port',
      'external-ip',
      'name',
      'session-affinity',
      'cluster-ip',
    ].map((name) => flag(name)),
  ],
  *run(shell) {
    checkWriteFlags(shell);
    yield* visit(shell, shell.words, { isTyped: true }, (item) => exposeItem(shell, item));
  },
};

const EXPOSABLE = ['/ReplicationController', '/Service', '/Pod', 'apps/Deployment', 'apps/ReplicaSet'];
const MAX_NAME_LENGTH = 63;

function* exposeItem(shell: Shell, item: Item): Task {
  const {
    kind: { group, kind },
    name,
  } = item;
  const { flags } = shell;
  if (!EXPOSABLE.includes(`${group}/${kind}`)) throw new KubectlError(`cannot expose a ${kind}${group === '' ? '' : `.${group}`}`);
  const selector = flags.text('selector') === '' ? selectorOf(item) : parseLabels(flags.text('selector'));
  const present = portsOf(item);
  const numbers = [...new Set(present.map(({ port }) => String(port)))];
  const given = flags.text('port');
  if (given === '' && numbers.length === 0 && flags.text('cluster-ip') !== 'None')
    throw new KubectlError("couldn't find port via --port flag or introspection");
  const own = (item.object['metadata'] as { readonly labels?: Labels }).labels;
  const labels = flags.text('labels') === '' ? own : parseLabels(flags.text('labels'));
  const ports = portList(given === '' ? numbers : given.split(','), flags.text('protocol'), present);
  const service = serviceOf(shell, flags.text('name') || name.slice(0, MAX_NAME_LENGTH), selector, labels, ports);
  report(
    shell,
    'exposed',
    yield* createGenerated(shell, overridden(shell, service), { isNamespaceLate: true }),
    dryRunOf(shell) === 'client',
  );
}

/** Parses labels of the form `a=b,c=d`. */
export function parseLabels(text: string): Labels {
  return Object.fromEntries(
    text.split(',').map((pair) => {
      const [key = '', value, ...more] = pair.split('=');
      if (value === undefined || more.length > 0) throw new KubectlError(`unexpected label spec: ${pair}`);
      if (key === '') throw new KubectlError('unexpected empty label key');
      return [key, value];
    }),
  );
}

/** The Service selector for an object's pods. */
function selectorOf({ kind: { kind }, object }: Item): Labels {
  const noSelectorError = (why: string): KubectlError =>
    new KubectlError(`couldn't retrieve selectors via --selector flag or introspection: ${why}`);
  const spec = (object['spec'] ?? {}) as { readonly selector?: unknown };
  if (kind === 'Pod') {
    const { labels = {} } = object['metadata'] as { readonly labels?: Labels };
    if (Object.keys(labels).length === 0) throw noSelectorError('the pod has no labels and cannot be exposed');
    return labels;
  }
  if (kind === 'Service' && !spec.selector) throw noSelectorError('the service has no pod selector set');
  if (kind === 'Service' || kind === 'ReplicationController') return (spec.selector ?? {}) as Labels;
  const { matchLabels = {}, matchExpressions = [] } = (spec.selector ?? {}) as {
    readonly matchLabels?: Labels;
    readonly matchExpressions?: readonly { readonly key: string; readonly operator: string; readonly values?: readonly string[] }[];
  };
  if (Object.keys(matchLabels).length === 0)
    throw noSelectorError(`invalid ${kind.toLowerCase()}: no selectors, therefore cannot be exposed`);
  const shown = matchExpressions
    .map(({ key, operator, values = [] }) => `{Key:${key} Operator:${operator} Values:[${values.join(' ')}]}`)
    .join(' ');
  if (matchExpressions.length > 0) throw noSelectorError(`couldn't convert expressions - "[${shown}]" to map-based selector format`);
  return matchLabels;
}

function portsOf({ kind, object }: Item): readonly Port[] {
  if (kind.kind === 'Service') {
    const { ports = [] } = object['spec'] as { readonly ports?: readonly { readonly port: number; readonly protocol?: string }[] };
    return ports.map(({ port, protocol = 'TCP' }) => ({ port, protocol }));
  }
  let containers: readonly Container[] = [];
  withPodSpec(kind, object, (spec: PodSpec) => {
    ({ containers } = spec);
    return spec;
  });
  return containers.flatMap(({ ports = [] }) => ports.map(({ containerPort, protocol = 'TCP' }) => ({ port: containerPort, protocol })));
}

/** Builds the Service's ports, naming them if there are several. A port exposed over two protocols becomes two ports. */
function portList(texts: readonly string[], protocol: string, present: readonly Port[]): readonly JsonObject[] {
  return texts
    .filter((text) => text !== '')
    .flatMap((text, i) => {
      if (!/^[+-]?\d+$/.test(text)) throw new KubectlError(`strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`);
      const port = Number(text);
      const protocols = protocol === '' ? present.filter((each) => each.port === port).map((each) => each.protocol) : [protocol];
      const name = texts.length > 1 ? { name: `port-${i + 1}` } : {};
      if (protocols.length < 2) return [{ ...name, port, protocol: protocols[0] ?? 'TCP' }];
      return protocols.map((each) => ({ name: `port-${i + 1}-${each.toLowerCase()}`, port, protocol: each }));
    });
}

function serviceOf({ flags }: Shell, name: string, selector: Labels, labels: Labels | undefined, ports: readonly JsonObject[]): JsonObject {
  const [type, target, affinity] = [flags.text('type'), flags.text('target-port'), flags.text('session-affinity')];
  if (!['', 'None', 'ClientIP'].includes(affinity)) throw new KubectlError(`unknown session affinity: ${affinity}`);
  const text = (field: string, value: string): JsonObject => (value === '' ? {} : { [field]: value });
  const targetPort = /^\d+$/.test(target) ? Number(target) : target;
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { ...(labels && Object.keys(labels).length > 0 && { labels }), name },
    spec: {
      ...text('clusterIP', flags.text('cluster-ip')),
      ...(flags.text('external-ip') !== '' && { externalIPs: [flags.text('external-ip')] }),
      ...text('loadBalancerIP', type === 'LoadBalancer' ? flags.text('load-balancer-ip') : ''),
      ...(ports.length > 0 && { ports: ports.map((port) => ({ ...port, targetPort: target === '' ? (port['port'] ?? 0) : targetPort })) }),
      selector,
      ...text('sessionAffinity', affinity),
      ...text('type', type),
    },
    status: { loadBalancer: {} },
  };
}
