// Parses a static pod manifest into the pod that this node runs (models pkg/kubelet/config common.go).
import { formatMicroTime } from '../../../base/time.ts';
import { internalPackage, interpret } from '../../api/decode-body.ts';
import { splitGroupVersion } from '../../api/meta.ts';
import { decodeDocument } from '../../api/decode.ts';
import type { Pod, Toleration } from '../../api/generated/types.ts';
import { plainJson } from '../../../go/json.ts';
import { canonicalJson } from '../../api/hash.ts';
import { podKind } from '../../api/kinds/pod.ts';
import { apiReferenceOf } from '../../api/pod-references.ts';
import { isRegistered, schemeOf } from '../../api/scheme.ts';
import { schemaOf } from '../../api/schema.ts';
import { readYaml } from '../../api/yaml.ts';
import { digestOf } from '../../../catalog/images/reference.ts';
import type { Manifest } from './state.ts';

const CONFIG_HASH = 'kubernetes.io/config.hash';
export const CONFIG_SOURCE = 'kubernetes.io/config.source';
export const CONFIG_SEEN = 'kubernetes.io/config.seen';
const UID_DIGITS = 32;
/** Static pods tolerate all NoExecute taints. */
const TOLERATE_NO_EXECUTE: Toleration = { operator: 'Exists', effect: 'NoExecute' };

/** @param path the file's path, from which the pod's UID is derived */
export function readManifest(path: string, text: string, nodeName: string, unixUs: number): Manifest {
  const invalidManifest = (problem: string): Manifest => ({ text, pod: undefined, problem });
  const decoded = decode(text);
  if (typeof decoded === 'string') return invalidManifest(`${path}: couldn't parse as pod(${decoded}), please check config file`);
  if (!decoded.metadata?.name) return invalidManifest('invalid pod: name is needed for the pod');
  const pod = applyStaticPodDefaults(podKind.applyDefaults(decoded as Pod) as Pod, path, nodeName, unixUs);
  const errors = podKind.validate(pod);
  if (errors.length > 0) return invalidManifest(`invalid pod: [${errors.map((error) => `${error.path}: ${error.message}`).join(' ')}]`);
  const reference = pod.spec && apiReferenceOf(pod.spec);
  return reference === undefined ? { text, pod, problem: '' } : invalidManifest(`static pods may not reference ${reference}`);
}

/** Returns the decoded pod, or an error message. */
function decode(text: string): Partial<Pod> | string {
  const read = readYaml(text);
  if (!read.ok) return read.message;
  const meta = interpret(read.document.value);
  if (typeof meta === 'string') return meta;
  const { apiVersion, kind } = meta;
  if (kind === '' || apiVersion === '')
    return `Object '${kind === '' ? 'Kind' : 'apiVersion'}' is missing in '${canonicalJson(plainJson(read.document.value))}'`;
  const { group = '' } = splitGroupVersion(apiVersion) ?? {};
  if (!isRegistered(apiVersion, kind)) return `no kind "${kind}" is registered for version "${apiVersion}" in scheme "${schemeOf(group)}"`;
  if (apiVersion !== 'v1' || kind !== 'Pod') return `invalid pod: &${internalPackage(group)}.${kind}{...}`;
  const decoded = decodeDocument(read.document, schemaOf(podKind.schema), false);
  return decoded.ok ? (decoded.value as Partial<Pod>) : decoded.message;
}

/**
 * Models applyDefaults: adds the node name to the pod's name and derives the UID from the manifest. A UID in the file, for example one
 * copied from the API, is ignored because another pod may have it.
 */
function applyStaticPodDefaults(pod: Pod, path: string, nodeName: string, unixUs: number): Pod {
  const { name = '', namespace = 'default', annotations } = pod.metadata;
  const uid = digestOf(`${canonicalJson(pod)}host:${nodeName}file:${path}`).slice(-UID_DIGITS);
  const { tolerations = [], ...spec } = pod.spec ?? { containers: [] };
  const others = tolerations.filter(
    ({ key, operator, effect }) => key || operator !== TOLERATE_NO_EXECUTE.operator || effect !== TOLERATE_NO_EXECUTE.effect,
  );
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      name: `${name}-${nodeName.toLowerCase()}`,
      namespace,
      uid,
      annotations: { ...annotations, [CONFIG_HASH]: uid, [CONFIG_SEEN]: formatMicroTime(unixUs), [CONFIG_SOURCE]: 'file' },
    },
    spec: { ...spec, nodeName, tolerations: [...others, TOLERATE_NO_EXECUTE] },
    status: { phase: 'Pending' },
  };
}
