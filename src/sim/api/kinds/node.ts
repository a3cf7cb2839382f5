// Nodes (models pkg/registry/core/node).
import type { Node, NodeSpec } from '../generated/types.ts';
import { change, fill, omitField } from '../defaults/fill.ts';
import { roundResources } from '../defaults/resources.ts';
import { age } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { Path } from '../validation/field.ts';
import { cidrWarnings } from '../validation/ip.ts';
import { subdomainName } from '../validation/names.ts';
import { validateNode, validateNodeStatusWrite, validateNodeUpdate } from '../validation/node.ts';
import { defineKind, restoreFields } from './define.ts';

const rolePrefix = 'node-role.kubernetes.io/';
const roleLabel = 'kubernetes.io/role';
const rangesPath = new Path('spec').child('podCIDRs');

/** podCIDR must be the first of podCIDRs. If they differ, podCIDR wins. */
function syncPodCidrs(spec: NodeSpec): NodeSpec {
  const { podCIDR, podCIDRs = [] } = spec;
  if (podCIDR) return podCIDRs[0] === podCIDR ? spec : { ...spec, podCIDRs: [podCIDR] };
  return podCIDRs[0] === undefined ? spec : { ...spec, podCIDR: podCIDRs[0] };
}

function defaultNode(before: Node): Node {
  const node = change(before, 'spec', syncPodCidrs);
  return change(node, 'status', (status) => {
    const { capacity, allocatable } = status;
    const rounded = roundResources({ ...(capacity ? { limits: capacity } : {}), ...(allocatable ? { requests: allocatable } : {}) });
    const changed =
      rounded.limits === capacity && rounded.requests === allocatable
        ? status
        : {
            ...status,
            ...(rounded.limits ? { capacity: rounded.limits } : {}),
            ...(rounded.requests ? { allocatable: rounded.requests } : {}),
          };
    return changed.capacity === undefined ? changed : fill(changed, { allocatable: changed.capacity });
  });
}

/** Drops spec.configSource, since kubelets no longer load their configuration from the API. */
function withoutConfig(node: Node): Node {
  return change(node, 'spec', (spec) => omitField(spec, 'configSource'));
}

/** Returns a node's roles from its labels. */
export function rolesOf({ metadata }: Node): string {
  const found = new Set<string>();
  for (const [key, value] of Object.entries(metadata.labels ?? {})) {
    if (key.startsWith(rolePrefix) && key.length > rolePrefix.length) found.add(key.slice(rolePrefix.length));
    else if (key === roleLabel && value !== '') found.add(value);
  }
  return [...found].sort().join(',') || '<none>';
}

function statusText({ spec, status }: Node): string {
  const ready = status?.conditions?.findLast(({ type }) => type === 'Ready');
  const text = ready === undefined ? 'Unknown' : ready.status === 'True' ? 'Ready' : 'NotReady';
  return spec?.unschedulable ? `${text},SchedulingDisabled` : text;
}

export const nodeKind = defineKind<Node>({
  group: '',
  version: 'v1',
  kind: 'Node',
  plural: 'nodes',
  shortNames: ['no'],
  namespaced: false,
  subresources: ['proxy', 'status'],
  schema: schemaName('core.v1', 'Node'),
  nameRule: subdomainName,
  defaults: defaultNode,
  prepareForCreate: (node) => change(withoutConfig(node), 'status', (status) => omitField(status, 'config')),
  prepareForUpdate: (next, old) => {
    const kept = restoreFields(next, old, 'status');
    return old.spec?.configSource === undefined ? withoutConfig(kept) : kept;
  },
  validate: validateNode,
  validateUpdate: validateNodeUpdate,
  status: {
    prepareForUpdate: (next, old) => {
      const kept = restoreFields(next, old, 'spec');
      return old.status?.config === undefined ? change(kept, 'status', (status) => omitField(status, 'config')) : kept;
    },
    validateUpdate: validateNodeStatusWrite,
  },
  warnings: ({ spec }) => [
    ...(spec?.configSource === undefined ? [] : ['spec.configSource: the feature is removed']),
    ...(spec?.externalID ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes'] : []),
    ...(spec?.podCIDRs ?? []).flatMap((range, i) => cidrWarnings(range, rangesPath.index(i))),
  ],
  selectableFields: ({ spec }) => ({ 'spec.unschedulable': String(spec?.unschedulable ?? false) }),
  row: (node, nowMs) => {
    const { metadata, status } = node;
    const info = status?.nodeInfo;
    const address = (wanted: string): string => status?.addresses?.find(({ type }) => type === wanted)?.address ?? '<none>';
    const kernel = info?.kernelVersion || '<unknown>';
    return [
      metadata.name ?? '',
      statusText(node),
      rolesOf(node),
      age(metadata.creationTimestamp, nowMs),
      info?.kubeletVersion ?? '',
      address('InternalIP'),
      address('ExternalIP'),
      info?.osImage || '<unknown>',
      info?.architecture ? `${kernel} (${info.architecture})` : kernel,
      info?.containerRuntimeVersion || '<unknown>',
    ];
  },
});
