// Warnings about pods and pod templates (models pkg/api/pod/warnings.go).
import type {
  Container,
  ContainerPort,
  EnvVar,
  EphemeralContainer,
  NodeAffinity,
  NodeSelectorTerm,
  ObjectMeta,
  PersistentVolumeClaimSpec,
  Pod,
  PodAffinity,
  PodSpec,
  PodTemplateSpec,
  Volume,
} from '../generated/types.ts';
import { goQuote } from '../../../go/format.ts';
import type { Quantity, QuantityText } from '../quantity.ts';
import { formatQuantity, parseQuantity } from '../quantity.ts';
import { deprecatedNodeLabel } from './deprecated-labels.ts';
import { Path } from './field.ts';
import { ipWarnings } from './ip.ts';
import { labelValue } from './names.ts';
import { overlapWarnings } from './overlaps.ts';
import { appArmorPrefix, seccompContainerPrefix, seccompPodAnnotation } from './pod.ts';
import { visitContainers } from './visit.ts';

type ResourceList = Readonly<Record<string, QuantityText>>;
type AnyContainer = Container | EphemeralContainer;
type Annotations = NonNullable<ObjectMeta['annotations']>;

const emptySpec: PodSpec = { containers: [] };
/** Resources measured in whole bytes. */
const byteResources = ['memory', 'ephemeral-storage'];
const nanoPerMilli = 1_000_000n;
const maxInt64 = 9_223_372_036_854_775_807n;
const nullSelector = 'a null labelSelector results in matching no pod';

export function podWarnings(pod: Pod): readonly string[] {
  return warningsOf(pod.spec ?? emptySpec, pod.metadata, new Path('spec'), new Path('metadata'), false);
}

export function templateWarnings(template: PodTemplateSpec | undefined, path: Path): readonly string[] {
  return template === undefined
    ? []
    : warningsOf(template.spec ?? emptySpec, template.metadata ?? {}, path.child('spec'), path.child('metadata'), true);
}

/** Runs for every pod and rarely warns, so paths are built only when needed. */
function warningsOf(spec: PodSpec, meta: ObjectMeta, path: Path, metaPath: Path, isTemplate: boolean): readonly string[] {
  const warnings: string[] = [];
  nodeLabelWarnings(spec, path, warnings);
  if (meta.annotations) annotationWarnings(meta.annotations, metaPath, warnings);
  spec.volumes?.forEach((volume, i) => volumeWarnings(volume, i, path, warnings));
  if (spec.volumes) overlapWarnings(spec.volumes, warnings);
  duplicateWarnings(spec, path, warnings);
  for (const name of byteResources) fractionWarning(spec.overhead, name, path, 'overhead', warnings);
  if (meta.annotations && spec.securityContext?.seccompProfile === undefined)
    seccompWarning(meta.annotations, seccompPodAnnotation, metaPath, warnings);
  visitContainers(spec, path, (container, at) => {
    if (meta.annotations) containerAnnotationWarnings(container, spec, meta.annotations, metaPath, isTemplate, warnings);
    containerWarnings(container, at, warnings);
  });
  portWarnings(spec, path, warnings);
  portNameWarnings(spec, path, warnings);
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0)
    warnings.push(
      path.child('terminationGracePeriodSeconds').warning('must be >= 0; negative values are invalid and will be treated as 1'),
    );
  podAffinityWarnings(spec.affinity?.podAffinity, path, 'podAffinity', warnings);
  podAffinityWarnings(spec.affinity?.podAntiAffinity, path, 'podAntiAffinity', warnings);
  spec.dnsConfig?.nameservers?.forEach((server, i) =>
    warnings.push(...ipWarnings(server, path.child('dnsConfig').child('nameservers').index(i))),
  );
  spec.hostAliases?.forEach(({ ip }, i) => warnings.push(...ipWarnings(ip, path.child('hostAliases').index(i).child('ip'))));
  return warnings;
}

function nodeLabelWarnings(spec: PodSpec, path: Path, warnings: string[]): void {
  for (const key in spec.nodeSelector) {
    const message = deprecatedNodeLabel(key);
    if (message !== undefined) warnings.push(path.child('nodeSelector').key(key).warning(message));
  }
  if (spec.affinity?.nodeAffinity) nodeAffinityWarnings(spec.affinity.nodeAffinity, path.child('affinity').child('nodeAffinity'), warnings);
  spec.topologySpreadConstraints?.forEach(({ topologyKey, labelSelector }, i) => {
    const at = path.child('topologySpreadConstraints').index(i);
    const message = deprecatedNodeLabel(topologyKey);
    if (message !== undefined) warnings.push(at.child('topologyKey').warning(`${topologyKey} is ${message}`));
    if (labelSelector === undefined) warnings.push(at.child('labelSelector').warning(nullSelector));
  });
}

function nodeAffinityWarnings(affinity: NodeAffinity, path: Path, warnings: string[]): void {
  affinity.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms?.forEach((term, i) => {
    const at = path.child('requiredDuringSchedulingIgnoredDuringExecution').child('nodeSelectorTerms').index(i);
    warnings.push(...nodeTermWarnings(term, false, at));
  });
  affinity.preferredDuringSchedulingIgnoredDuringExecution?.forEach(({ preference }, i) => {
    const at = path.child('preferredDuringSchedulingIgnoredDuringExecution').index(i).child('preference');
    warnings.push(...nodeTermWarnings(preference, true, at));
  });
}

export function nodeTermWarnings(term: NodeSelectorTerm, checkValues: boolean, path: Path): readonly string[] {
  const warnings: string[] = [];
  term.matchExpressions?.forEach(({ key, values }, i) => {
    const at = path.child('matchExpressions').index(i);
    const message = deprecatedNodeLabel(key);
    if (message !== undefined) warnings.push(at.child('key').warning(`${key} is ${message}`));
    if (checkValues)
      values?.forEach((value, j) =>
        warnings.push(...labelValue(value).map((problem) => at.child('values').index(j).warning(`${value} is invalid, ${problem}`))),
      );
  });
  return warnings;
}

const deprecatedAnnotations: readonly (readonly [string, string])[] = [
  ['scheduler.alpha.kubernetes.io/critical-pod', 'non-functional in v1.16+; use the "priorityClassName" field instead'],
  ['security.alpha.kubernetes.io/sysctls', 'non-functional in v1.11+; use the "sysctls" field instead'],
  ['security.alpha.kubernetes.io/unsafe-sysctls', 'non-functional in v1.11+; use the "sysctls" field instead'],
];

function annotationWarnings(annotations: Annotations, metaPath: Path, warnings: string[]): void {
  for (const [key, message] of deprecatedAnnotations)
    if (annotations[key] !== undefined) warnings.push(metaPath.child('annotations').key(key).warning(message));
}

const deprecatedVolumes = [
  ['photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['gitRepo', 'deprecated in v1.11, and disabled by default in v1.33+'],
  ['scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['flocker', 'deprecated in v1.22, non-functional in v1.25+'],
  ['storageos', 'deprecated in v1.22, non-functional in v1.25+'],
  ['quobyte', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['ephemeral', ''],
  ['cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['rbd', 'deprecated in v1.28, non-functional in v1.31+'],
] as const;

function volumeWarnings(volume: Volume, i: number, path: Path, warnings: string[]): void {
  for (const [source, message] of deprecatedVolumes) {
    if (volume[source] === undefined) continue;
    const at = path.child('volumes').index(i);
    if (source !== 'ephemeral') warnings.push(at.child(source === 'storageos' ? 'storageOS' : source).warning(message));
    else if (volume.ephemeral?.volumeClaimTemplate)
      warnings.push(
        ...claimWarnings(volume.ephemeral.volumeClaimTemplate.spec, at.child('ephemeral').child('volumeClaimTemplate').child('spec')),
      );
  }
}

/** Warns about fractional byte values in storage amounts. */
export function claimWarnings({ resources }: PersistentVolumeClaimSpec, path: Path): readonly string[] {
  const warnings: string[] = [];
  const at = path.child('resources');
  fractionWarning(resources?.requests, 'storage', at, 'requests', warnings);
  fractionWarning(resources?.limits, 'storage', at, 'limits', warnings);
  return warnings;
}

/** Whether the milli-value is not a multiple of 1000 in Go's int64 arithmetic. Large amounts overflow, or are 0 with a decimal suffix. */
function hasFraction(amount: Quantity, text: QuantityText): boolean {
  const milli = amount.nano / nanoPerMilli;
  if (milli <= maxInt64) return milli % 1000n !== 0n;
  return (amount.format === 'BinarySI' || /^\d+$/.test(String(text))) && BigInt.asIntN(64, milli) % 1000n !== 0n;
}

/** Warns about a fractional byte value. `list` is the field `member` of the value at `path`. */
function fractionWarning(list: ResourceList | undefined, name: string, path: Path, member: string, warnings: string[]): void {
  const text = list?.[name];
  if (text === undefined) return;
  const amount = parseQuantity(text);
  if (!hasFraction(amount, text)) return;
  const problem = `fractional byte value ${goQuote(formatQuantity(amount))} is invalid, must be an integer`;
  warnings.push(path.child(member).key(name).warning(problem));
}

function duplicateWarnings({ hostAliases, imagePullSecrets }: PodSpec, path: Path, warnings: string[]): void {
  hostAliases?.forEach(({ ip }, i) => {
    if (hostAliases.findIndex((other) => other.ip === ip) < i)
      warnings.push(
        path
          .child('hostAliases')
          .index(i)
          .child('ip')
          .warning(`duplicate ip ${goQuote(ip)}`),
      );
  });
  const secretNote = (i: number, text: string): string => path.child('imagePullSecrets').index(i).child('name').warning(text);
  imagePullSecrets?.forEach(({ name = '' }, i) => {
    if (imagePullSecrets.findIndex((other) => (other.name ?? '') === name) < i)
      warnings.push(secretNote(i, `duplicate name ${goQuote(name)}`));
  });
  imagePullSecrets?.forEach(({ name = '' }, i) => {
    if (name === '') warnings.push(secretNote(i, 'invalid empty name ""'));
  });
}

function seccompWarning(annotations: Annotations, key: string, metaPath: Path, warnings: string[]): void {
  if (annotations[key] !== undefined)
    warnings.push(metaPath.child('annotations').key(key).warning('non-functional in v1.27+; use the "seccompProfile" field instead'));
}

function containerAnnotationWarnings(
  { name, securityContext }: AnyContainer,
  spec: PodSpec,
  annotations: Annotations,
  metaPath: Path,
  isTemplate: boolean,
  warnings: string[],
): void {
  if (securityContext?.seccompProfile === undefined) seccompWarning(annotations, seccompContainerPrefix + name, metaPath, warnings);
  if (!isTemplate || securityContext?.appArmorProfile !== undefined) return;
  const key = appArmorPrefix + name;
  const annotation = annotations[key];
  if (annotation !== undefined && !agreesWithField(annotation, spec))
    warnings.push(metaPath.child('annotations').key(key).warning('deprecated since v1.30; use the "appArmorProfile" field instead'));
}

function containerWarnings({ resources, env }: AnyContainer, path: Path, warnings: string[]): void {
  if (resources) {
    const at = path.child('resources');
    for (const name of byteResources) {
      fractionWarning(resources.limits, name, at, 'limits', warnings);
      fractionWarning(resources.requests, name, at, 'requests', warnings);
    }
  }
  if (env) envWarnings(env, path, warnings);
}

function agreesWithField(annotation: string, spec: PodSpec): boolean {
  const profile = spec.securityContext?.appArmorProfile;
  if (profile === undefined) return false;
  if (annotation === 'unconfined') return profile.type === 'Unconfined';
  if (annotation === 'runtime/default') return profile.type === 'RuntimeDefault';
  return profile.type === 'Localhost' && annotation === `localhost/${profile.localhostProfile ?? ''}`;
}

/** Warns about variables that override an earlier variable of the same name without referring to it. */
function envWarnings(env: readonly EnvVar[], path: Path, warnings: string[]): void {
  const names = new Set<string>();
  env.forEach(({ name, value = '', valueFrom }, i) => {
    const reference = `$(${name})`;
    if (names.has(name) && (valueFrom !== undefined || value === reference || !value.includes(reference)))
      warnings.push(
        path
          .child('env')
          .index(i)
          .warning(`hides previous definition of ${goQuote(name)}, which may be dropped when using apply`),
      );
    names.add(name);
  });
}

/** Formats a port like Go's %+v. */
function goPort({ name = '', hostPort = 0, containerPort, protocol, hostIP = '' }: ContainerPort): string {
  return `{Name:${name} HostPort:${hostPort} ContainerPort:${containerPort} Protocol:${protocol ?? ''} HostIP:${hostIP}}`;
}

function portWarnings(spec: PodSpec, path: Path, warnings: string[]): void {
  const known = new Map<string, { readonly at: Path; readonly port: ContainerPort }[]>();
  visitContainers(spec, path, (container, containerPath) =>
    container.ports?.forEach((port, i) => {
      const at = containerPath.child('ports').index(i);
      if (port.hostIP && !port.hostPort) warnings.push(at.warning(`hostIP set without hostPort: ${goPort(port)}`));
      const key = `${port.containerPort}/${port.protocol ?? ''}`;
      const others = known.get(key) ?? [];
      for (const other of others) {
        const clash = portClash(port, other.port);
        if (clash !== undefined) warnings.push(at.warning(`${clash} port definition with ${String(other.at)}`));
      }
      known.set(key, [...others, { at, port }]);
    }),
  );
}

function portClash(port: ContainerPort, other: ContainerPort): string | undefined {
  const sameHostPort = (port.hostPort ?? 0) === (other.hostPort ?? 0);
  if (sameHostPort && (port.hostIP ?? '') === (other.hostIP ?? '')) return 'duplicate';
  if (!port.hostPort || !other.hostPort) return 'overlapping';
  return sameHostPort && !port.hostIP !== !other.hostIP ? 'dangerously ambiguous' : undefined;
}

function portNameWarnings(spec: PodSpec, path: Path, warnings: string[]): void {
  const known = new Map<string, Path>();
  visitContainers(spec, path, (container, containerPath) =>
    container.ports?.forEach(({ name }, i) => {
      if (!name) return;
      const at = containerPath.child('ports').index(i);
      const other = known.get(name);
      if (other === undefined) known.set(name, at);
      else
        warnings.push(
          at.warning(
            `duplicate port name ${goQuote(name)} with ${String(other)}, services and probes that select ports by name will use ${String(other)}`,
          ),
        );
    }),
  );
}

function podAffinityWarnings(
  affinity: PodAffinity | undefined,
  path: Path,
  member: 'podAffinity' | 'podAntiAffinity',
  warnings: string[],
): void {
  if (affinity === undefined) return;
  const at = path.child('affinity').child(member);
  affinity.requiredDuringSchedulingIgnoredDuringExecution?.forEach(({ labelSelector }, i) => {
    if (labelSelector === undefined)
      warnings.push(at.child('requiredDuringSchedulingIgnoredDuringExecution').index(i).child('labelSelector').warning(nullSelector));
  });
  affinity.preferredDuringSchedulingIgnoredDuringExecution?.forEach(({ podAffinityTerm }, i) => {
    const term = at.child('preferredDuringSchedulingIgnoredDuringExecution').index(i).child('podAffinityTerm');
    if (podAffinityTerm.labelSelector === undefined) warnings.push(term.child('labelSelector').warning(nullSelector));
  });
}
