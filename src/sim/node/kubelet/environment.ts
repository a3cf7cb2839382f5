// Resolves a container's environment variables and reports missing references.
import type { ConfigMap, ConfigMapKeySelector, Container, EnvVar } from '../../api/generated/types.ts';
import { CONFIG_MAPS, SECRETS } from '../../api/resources.ts';
import { decodeUtf8 } from '../../api/utf8.ts';
import type { Context } from '../../kernel/actor.ts';
import type { Variable } from '../../wire/cri.ts';
import { fieldOf, resourceOf } from './downward-api.ts';
import { fetchObject } from './objects.ts';
import { serviceVariables } from './service-variables.ts';
import type { KubeletState, PodWorker } from './state.ts';
import { allContainers, containerNamed } from './containers.ts';

type Values = Readonly<Record<string, string>>;
type LookupResult = { readonly values: Values } | { readonly problem: string } | 'waiting';
/** Returns a variable's value, or undefined if it is not defined. */
export type VariableLookup = (name: string) => string | undefined;
export type Environment = { readonly variables: readonly Variable[] } | { readonly problem: string } | 'waiting';

const EMPTY_RESULT = { values: {} };

/** A reference to a whole ConfigMap or Secret, or to one key. */
type Source = Partial<ConfigMapKeySelector>;

/** A later variable overrides an earlier one of the same name. Errors are worded as in CreateContainerConfigError. */
export function environmentOf(state: KubeletState, worker: PodWorker, spec: Container, ctx: Context): Environment {
  const links = serviceVariables(state, worker.pod.metadata.namespace ?? '', worker.pod.spec?.enableServiceLinks !== false);
  if (!spec.env && !spec.envFrom) return { variables: links };
  const variables = new Map(links.map(({ name, value }) => [name, value]));
  let waiting = false;
  for (const { prefix = '', configMapRef, secretRef } of spec.envFrom ?? []) {
    const reference = configMapRef ?? secretRef;
    if (!reference) continue;
    const found = valuesOf(state, worker, configMapRef ? 'ConfigMap' : 'Secret', reference, ctx);
    if (found === 'waiting') waiting = true;
    else if ('problem' in found) return found;
    else for (const [key, value] of Object.entries(found.values)) variables.set(`${prefix}${key}`, value);
  }
  for (const variable of spec.env ?? []) {
    const found = valueOf(state, worker, spec, variable, variables, ctx);
    if (found === 'waiting') waiting = true;
    else if ('problem' in found) return found;
    else for (const value of Object.values(found.values)) variables.set(variable.name, value);
  }
  return waiting ? 'waiting' : { variables: [...variables].map(([name, value]) => ({ name, value })) };
}

function valueOf(
  state: KubeletState,
  worker: PodWorker,
  spec: Container,
  { name, value = '', valueFrom }: EnvVar,
  before: ReadonlyMap<string, string>,
  ctx: Context,
): LookupResult {
  const reference = valueFrom?.configMapKeyRef ?? valueFrom?.secretKeyRef;
  if (reference) return valuesOf(state, worker, valueFrom?.configMapKeyRef ? 'ConfigMap' : 'Secret', reference, ctx);
  if (valueFrom?.fileKeyRef) {
    const { volumeName } = valueFrom.fileKeyRef;
    // The runtime reads the file, and only has the volumes that some container mounts.
    const isThere = allContainers(worker.pod).some(({ volumeMounts = [] }) => volumeMounts.some((each) => each.name === volumeName));
    return isThere ? EMPTY_RESULT : { problem: `cannot find the volume ${JSON.stringify(volumeName)} referenced by FileKeyRef` };
  }
  if (valueFrom?.fieldRef) return { values: { [name]: fieldOf(state, worker, valueFrom.fieldRef.fieldPath) } };
  if (valueFrom?.resourceFieldRef) {
    const { containerName = '' } = valueFrom.resourceFieldRef;
    const container = containerName === '' ? spec : containerNamed(worker.pod, containerName);
    if (!container) return { problem: `container ${containerName} not found` };
    return { values: { [name]: resourceOf(state, container, valueFrom.resourceFieldRef) } };
  }
  return { values: { [name]: expandVariables(value, (each) => before.get(each)) } };
}

/** Returns all values of the source or the requested key, or an error message if a required one is missing. */
function valuesOf(state: KubeletState, worker: PodWorker, kind: 'ConfigMap' | 'Secret', source: Source, ctx: Context): LookupResult {
  const { name = '', key = '', optional } = source;
  const namespace = worker.pod.metadata.namespace ?? '';
  const gvr = kind === 'Secret' ? SECRETS : CONFIG_MAPS;
  const found = fetchObject(state, ctx, gvr, namespace, name, worker.uid, worker.startBeganUs);
  if (found === 'waiting') return 'waiting';
  if (!found.object) return optional ? EMPTY_RESULT : { problem: found.problem };
  const values = dataOf(found.object as ConfigMap);
  if (key === '') return { values };
  const value = values[key];
  if (value !== undefined) return { values: { [key]: value } };
  return optional ? EMPTY_RESULT : { problem: `couldn't find key ${key} in ${kind} ${namespace}/${name}` };
}

/** Returns the decoded data of a ConfigMap or Secret. */
export function dataOf({ kind, data = {}, binaryData = {} }: Pick<ConfigMap, 'kind' | 'data' | 'binaryData'>, decode = decodeUtf8): Values {
  const decoded = (encoded: Values): Values => Object.fromEntries(Object.entries(encoded).map(([key, value]) => [key, decode(value)]));
  return (kind as string) === 'Secret' ? decoded(data) : { ...data, ...decoded(binaryData) };
}

/** Checks that subPathExpr refers only to defined variables. */
export function missingVariable({ volumeMounts = [] }: Container, variables: readonly Variable[]): string | undefined {
  if (!volumeMounts.some(({ subPathExpr }) => subPathExpr)) return undefined;
  const names = volumeMounts.flatMap(({ subPathExpr = '' }) => [...subPathExpr.matchAll(/\$\((\w+)\)/g)].map(([, name = '']) => name));
  const missing = names.filter((name) => !variables.some((variable) => variable.name === name));
  return missing.length === 0 ? undefined : `missing value for ${[...new Set(missing)].toSorted().join(', ')}`;
}

/** Expands `$(NAME)` in values, commands and arguments. `$$` is a literal dollar sign, and unknown names are left as they are. */
export function expandVariables(text: string, valueOfName: VariableLookup): string {
  return text.includes('$')
    ? text.replaceAll(/\$(?:\$|\(([^)]*)\))/g, (whole, name?: string) => (name === undefined ? '$' : (valueOfName(name) ?? whole)))
    : text;
}
