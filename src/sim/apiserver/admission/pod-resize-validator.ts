// Refuses a resize that the pod's node could never carry out.
import type { Node, Pod, PodSpec } from '../../api/generated/types.ts';
import { ZERO_QUANTITY, compareQuantities, formatQuantity, milliValue, parseQuantity, value } from '../../api/quantity.ts';
import { podAmounts } from '../../api/quota/pod-resources.ts';
import { forbid, getCached } from './plugin.ts';
import type { AdmissionPlugin } from './plugin.ts';

/** The resources that can be resized, each with the unit in which it is reported. */
const UNITS = { cpu: milliValue, memory: value };

/** By the cause that a refusal names, strongest first. */
const LIMITS: Readonly<Record<string, (node: Node, spec: PodSpec) => string | false>> = {
  UnsupportedPlatform({ metadata: { name, labels } }) {
    const os = labels?.['kubernetes.io/os'] ?? 'linux';
    return os !== 'linux' && `pod resize is only supported on linux nodes, node ${JSON.stringify(name)} is ${JSON.stringify(os)}`;
  },
  NodeCapacity({ status }, spec) {
    const requests = podAmounts(spec, 'requests');
    const shortages = Object.entries(UNITS).flatMap(([name, inUnits]) => {
      const [wanted = ZERO_QUANTITY, there = 0] = [requests.get(name), status?.allocatable?.[name]];
      const isShort = compareQuantities(wanted, parseQuantity(there)) > 0;
      return isShort ? `${name}, requested: ${inUnits(formatQuantity(wanted))}, allocatable: ${inUnits(there)}` : [];
    });
    return shortages.length > 0 && `node didn't have enough allocatable resources: ${shortages.join('; ')}`;
  },
};

export const podResizeValidator: AdmissionPlugin = {
  name: 'PodResizeValidator',
  resources: ['pods/resize'],
  operations: ['UPDATE'],
  validate(object, attributes) {
    const { spec, metadata } = object as Pod;
    if (!spec?.nodeName || metadata.generation === attributes.old?.metadata.generation) return;
    const node =
      getCached(attributes, 'nodes', '', spec.nodeName) ?? forbid(attributes, object, `node ${JSON.stringify(spec.nodeName)} not found`);
    for (const [reason, limit] of Object.entries(LIMITS)) {
      const why = limit(node as Node, spec);
      if (why) forbid(attributes, object, why, [{ reason, message: '' }]);
    }
  },
};
