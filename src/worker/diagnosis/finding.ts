// Builds the parts of a finding.
import { editDistance } from '#lib/base/edit-distance.ts';
import { groupBy } from '#lib/base/group-by.ts';
import { isObject } from '#lib/base/is-object.ts';
import type { RuleCause } from '#protocol/root-causes.ts';
import { COMPONENT_KIND, lacksIngressController } from '#protocol/diagnosis.ts';
import type { FieldName, Finding, ObjectName } from '#protocol/diagnosis.ts';
import type { Symptom, SymptomCode } from '#protocol/symptoms.ts';
import { byKind } from '#sim/api/kinds/index.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { summaryKey } from '../reading/object-summary.ts';
import { templateOf } from '#sim/api/pod-template.ts';

export { templateOf };

/** The parts of a finding that a rule knows. The verdict is `problem` unless it says otherwise. */
export interface Details extends Partial<
  Pick<
    Finding,
    'verdict' | 'isLackOfCluster' | 'symptom' | 'pods' | 'fix' | 'remedyCommand' | 'guessedCommand' | 'triedWorkload' | 'commands'
  >
> {
  readonly cause?: RuleCause | undefined;
  readonly fields?: readonly FieldName[] | undefined;
}

/** These symptoms say that something fails, but not why. */
const NEEDS_CAUSE: ReadonlySet<SymptomCode> = new Set([
  'crash',
  'killed',
  'startError',
  'livenessProbe',
  'startupProbe',
  'readinessProbe',
  'mount',
  'waitsForClaim',
  'unseen',
  'starting',
  'initRunning',
  'notReady',
  'incomplete',
  'replacedInLoop',
  'jobRetrying',
  'claimNoVolume',
  'noAddress',
  'noMetrics',
  'callFails',
]);

export function objectName(object: ApiObject): ObjectName {
  const { apiVersion, kind, metadata } = object;
  const resource = byKind(apiVersion, kind) ?? { group: apiVersion.split('/')[0] ?? '', plural: `${kind.toLowerCase()}s` };
  return { key: summaryKey(resource, object), kind, namespace: metadata.namespace ?? '', name: metadata.name ?? '' };
}

export const fieldOf = (object: ApiObject, path: string): FieldName => ({ ...objectName(object), path });
export const namesOf = (objects: readonly ApiObject[]): readonly string[] => objects.map(({ metadata }) => metadata.name ?? '');

/** Writes a command for the namespace of an object. */
export function kubectl(args: string, { metadata: { namespace = 'default' } }: ApiObject): string {
  return `kubectl ${args}${namespace === 'default' ? '' : ` -n ${namespace}`}`;
}

/** Returns the arguments of `kubectl patch`. A list is a JSON patch. */
export function patchArgs({ kind, metadata: { name = '', namespace = 'default' } }: ApiObject, patch: object): readonly string[] {
  const options = [...(namespace === 'default' ? [] : ['-n', namespace]), ...(Array.isArray(patch) ? ['--type=json'] : [])];
  return ['patch', kind.toLowerCase(), name, ...options, '-p', JSON.stringify(patch)];
}

/** Returns the arguments that remove a field of a workload's pod spec, such as `tolerations/0/tolerationSeconds`. */
export function removalArgs(workload: ApiObject, path: string): readonly string[] {
  return patchArgs(workload, [{ op: 'remove', path: `/${templateOf(workload).prefix.replaceAll('.', '/')}spec/${path}` }]);
}

export const describeCommand = (object: ApiObject): string =>
  kubectl(`describe ${object.kind.toLowerCase()} ${object.metadata.name}`, object);

export function findingOf(object: ApiObject, details: Details): Finding {
  return findingOfSubject(objectName(object), { commands: [describeCommand(object)], ...details });
}

/** `component` is an id such as `kube-scheduler` or `kube-proxy/node-1`. */
export function componentFinding(component: string, symptom: Symptom, commands: readonly string[]): Finding {
  return findingOfSubject({ key: `components//${component}`, kind: COMPONENT_KIND, namespace: '', name: component }, { symptom, commands });
}

export function findingOfSubject(subject: ObjectName, { cause, fields = [], ...details }: Details): Finding {
  const { symptom } = details;
  return {
    id: `${subject.key} ${cause?.code ?? symptom?.code} ${fields[0]?.path ?? ''}`,
    verdict: 'problem',
    subject,
    affected: [],
    effects: [],
    pods: [],
    cause: cause && { ...cause, kind: subject.kind, name: subject.name },
    isUnexplained: !cause && symptom !== undefined && NEEDS_CAUSE.has(symptom.code),
    fields,
    commands: [],
    ...details,
  };
}

/** Whether a finding keeps its objects from working here: it is a problem, or a limit of the simulator that has a symptom. */
export const isBlocking = ({ verdict, symptom }: Finding): boolean => verdict === 'problem' || (verdict === 'notSimulated' && !!symptom);

/** Whether requests fail because of a finding, also if only this cluster lacks something. */
export const stopsRequests = (finding: Finding): boolean => isBlocking(finding) || lacksIngressController(finding);

/** Adds an object that fails because of a finding. */
export function affecting(finding: Finding, object: ApiObject): Finding {
  const name = objectName(object);
  return name.key === finding.subject.key ? finding : { ...finding, affected: [name, ...finding.affected] };
}

/** Adds an object that fails because of a finding, and how it shows there. */
export function withEffect(finding: Finding, object: ApiObject, symptom: Symptom): Finding {
  return { ...affecting(finding, object), effects: [...finding.effects, { object: objectName(object), symptom }] };
}

/** Joins the findings that have the same id, which are one fault reached from several objects. */
export function merged(findings: readonly Finding[]): readonly Finding[] {
  return [...groupBy(findings, ({ id }) => id).values()].map((group) => ({
    ...(group[0] as Finding),
    affected: uniqueBy(
      group.flatMap(({ affected }) => affected),
      ({ key }) => key,
    ),
    effects: uniqueBy(
      group.flatMap(({ effects }) => effects),
      ({ object, symptom }) => `${object.key} ${symptom.code}`,
    ),
    pods: [...new Set(group.flatMap(({ pods }) => pods))],
  }));
}

const uniqueBy = <T>(items: readonly T[], keyOf: (item: T) => string): readonly T[] =>
  [...groupBy(items, keyOf).values()].flatMap((group) => group.slice(0, 1));

/** A container's program fails or waits in these ways when one of its calls does. */
const OF_PROGRAM: ReadonlySet<SymptomCode | undefined> = new Set(['crash', 'initRunning', 'jobFailed', 'jobRetrying']);

/** nginx names the host that it cannot resolve, but not the name that was meant. */
const mayComeFromSettings = ({ cause, symptom }: Finding): boolean =>
  OF_PROGRAM.has(symptom?.code) && (cause === undefined || cause.code === 'processUpstream');

/** Replaces a program's failure with its root: a wrong address in its workload's settings, or the failure of a workload that it calls. */
export function explainedBy(failures: readonly Finding[], findRoots: () => readonly Finding[]): readonly Finding[] {
  const failure = failures.find(mayComeFromSettings);
  if (!failure) return failures;

  const isOwn = ({ subject }: Finding): boolean => subject.key === failure.subject.key;
  const root = findRoots().find((each) => isBlocking(each) && (isOwn(each) ? each.cause : !failure.cause));
  if (!root) return failures;

  const { symptom, effects, pods } = failure;
  const cause = root.fix === undefined ? (failure.cause ?? root.cause) : root.cause;
  return failures.map((each) => (each !== failure ? each : isOwn(root) ? { ...root, symptom, effects, pods, cause } : root));
}

/** Picks the candidate that a name was probably meant to be: a similar one, or one that begins alike. */
export function similarName(name: string, candidates: readonly string[]): string | undefined {
  const distance = (candidate: string): number => editDistance(name.toLowerCase(), candidate.toLowerCase(), true);
  return candidates
    .filter((each) => each !== name && (distance(each) <= Math.ceil(name.length / 4) || each.startsWith(name) || name.startsWith(each)))
    .toSorted((a, b) => distance(a) - distance(b))[0];
}

/** Lists the strings in a value, each with its path. */
export function stringsIn(value: unknown, path: string): readonly { readonly path: string; readonly text: string }[] {
  if (typeof value === 'string') return [{ path, text: value }];
  if (Array.isArray(value)) return value.flatMap((item, index) => stringsIn(item, `${path}[${index}]`));
  return isObject(value) ? Object.entries(value).flatMap(([key, item]) => stringsIn(item, `${path}.${key}`)) : [];
}

/** Lists the fields of a pod template that have a given value, at paths that match a pattern. */
export function fieldsWith(workload: ApiObject, pattern: RegExp, value: unknown): readonly FieldName[] {
  const { spec, prefix } = templateOf(workload);
  return stringsIn(spec, `${prefix}spec`)
    .filter(({ path, text }) => text === value && pattern.test(path))
    .map(({ path }) => fieldOf(workload, path));
}

/** Explains a reference to an object that is not in the namespace of `from`. `all` has the objects of that kind in every namespace. */
export function missingTarget(from: ApiObject, target: string, all: readonly ApiObject[], fields: readonly FieldName[]): Details {
  const { namespace = '' } = from.metadata;
  const elsewhere = all.find(({ metadata }) => metadata.name === target && metadata.namespace !== namespace);
  if (elsewhere) {
    const params = { target: `${elsewhere.kind} ${target}`, namespace, other: elsewhere.metadata.namespace ?? '' };
    // An object in the default namespace has often only lost its namespace line.
    const ends = namespace === 'default' ? [from, elsewhere] : [elsewhere];
    return { cause: { code: 'otherNamespace', params }, fields: [...fields, ...ends.map((each) => fieldOf(each, 'metadata.namespace'))] };
  }
  const neighbours = all.filter(({ metadata }) => (metadata.namespace ?? namespace) === namespace);
  const fix = similarName(target, namesOf(neighbours));
  const meant = neighbours.find(({ metadata }) => metadata.name === fix);
  return meant && fields.length > 0 ? { fix, fields: [...fields, fieldOf(meant, 'metadata.name')] } : { fields };
}

/** Names a field of a workload's pod spec. */
export const specField = (workload: ApiObject, path: string): FieldName => fieldOf(workload, `${templateOf(workload).prefix}spec.${path}`);
