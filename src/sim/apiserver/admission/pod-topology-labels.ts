import type { Binding, Node, Pod } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { withMeta } from '../../api/meta.ts';
import { getCached } from './plugin.ts';
import type { AdmissionPlugin, Attributes } from './plugin.ts';

const TOPOLOGY_LABELS = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region'];

/** Models PodTopologyLabels: copies the node's zone and region labels to a pod when it is bound. */
export const podTopologyLabels: AdmissionPlugin = {
  name: 'PodTopologyLabels',
  resources: ['pods/binding', 'pods'],
  operations: ['CREATE'],
  admit(object, attributes) {
    if (object.kind === 'Binding') return withTopologyLabels(object, (object as Binding).target.name ?? '', attributes);
    return withTopologyLabels(object, (object as Pod).spec?.nodeName ?? '', attributes);
  },
};

function withTopologyLabels(object: ApiObject, nodeName: string, attributes: Attributes): ApiObject {
  if (nodeName === '') return object;
  const node = getCached(attributes, 'nodes', '', nodeName) as Node | undefined;
  const labels: Record<string, string> = {};
  for (const name of TOPOLOGY_LABELS) {
    const value = node?.metadata.labels?.[name];
    if (value !== undefined) labels[name] = value;
  }
  return Object.keys(labels).length === 0 ? object : withMeta(object, { labels: { ...object.metadata.labels, ...labels } });
}
