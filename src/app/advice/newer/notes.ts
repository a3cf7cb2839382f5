// Finds the features of newer Kubernetes releases in a file, and says how the simulated release treats them.
import { isObject } from '#lib/base/is-object.ts';
import { type TextRange, offsetsOf, rangeOf } from '#lib/base/text-range.ts';
import { currentKubernetes, releaseName } from '#lib/kubernetes/version.ts';
import { type LocatedObject, locateObjects } from '#lib/yaml/locate-field.ts';
import { MAX_FILE_LENGTH } from '../files/documents.ts';
import type { Span } from '../files/edits.ts';
import { adviceText } from '../texts.ts';
import { NEWER_FEATURES, type NewerFeature, POD_SPEC } from './features.ts';

export interface NewerNote {
  readonly sentence: string;
  /** The first use of the feature. */
  readonly range: TextRange;
  /** An error within these spans is due to the feature, and is no mistake of the user's. */
  readonly explains: readonly Span[];
}

interface Field {
  readonly path: string;
  readonly value: unknown;
}

interface Use extends Field {
  readonly object: LocatedObject;
}

const TEMPLATE = 'spec.template.spec.';
const POD_SPEC_PATHS: ReadonlyMap<string, string> = new Map([
  ['Pod', 'spec.'],
  ['PodTemplate', 'template.spec.'],
  ['ReplicationController', TEMPLATE],
  ['Deployment.apps', TEMPLATE],
  ['ReplicaSet.apps', TEMPLATE],
  ['StatefulSet.apps', TEMPLATE],
  ['DaemonSet.apps', TEMPLATE],
  ['Job.batch', TEMPLATE],
  ['CronJob.batch', `spec.jobTemplate.${TEMPLATE}`],
]);

const lastName = (path: string): string => path.slice(path.lastIndexOf('.') + 1);

/** Lists the fields that are set at a path. For `volumes[].name`, these are `volumes[0].name`, `volumes[1].name` and so on. */
function fieldsAt(root: unknown, pattern: string): readonly Field[] {
  function below({ path, value }: Field, step: string): readonly Field[] {
    const name = step.replace('[]', '');
    const field = { path: path === '' ? name : `${path}.${name}`, value: isObject(value) ? value[name] : undefined };
    if (name === step) return field.value === undefined || field.value === null ? [] : [field];
    return Array.isArray(field.value) ? field.value.map((item: unknown, i) => ({ path: `${field.path}[${i}]`, value: item })) : [];
  }

  let fields: readonly Field[] = [{ path: '', value: root }];
  for (const step of pattern.split('.')) fields = fields.flatMap((field) => below(field, step));
  return fields;
}

/** Returns the path at which a feature's fields begin in an object, or undefined if the object is of another kind. */
function prefixOf({ subject }: NewerFeature, { kind, value }: LocatedObject): string | undefined {
  const [group, version] = String(fieldsAt(value, 'apiVersion')[0]?.value).split('/');
  const groupKind = version === undefined ? kind : `${kind}.${group}`;
  if (subject === POD_SPEC) return POD_SPEC_PATHS.get(groupKind);
  return subject === groupKind ? '' : undefined;
}

function usesIn(object: LocatedObject, feature: NewerFeature): readonly Use[] {
  const prefix = prefixOf(feature, object);
  if (prefix === undefined) return [];

  const { fields, values, newDefault } = feature;
  const at = (field: string): readonly Field[] => fieldsAt(object.value, prefix + field);
  const isSet = (field: string): boolean => at(field).length > 0;
  if (newDefault && (isSet(newDefault.field) || !newDefault.needs.every(isSet))) return [];

  const isNew = ({ value }: Field): boolean => values?.some((each) => each === value) ?? true;
  return fields.flatMap(at).flatMap((field) => (isNew(field) ? { ...field, object } : []));
}

/** Returns the text of some lines, without the indentation of the first. */
function spanOfLines(text: string, { start, end }: LocatedObject['lines']): Span {
  const lineStart = (line: number): number => offsetsOf(text, { startLine: line, startColumn: 1, endLine: line, endColumn: 1 })[0];
  const from = lineStart(start);
  const lineEnd = text.indexOf('\n', lineStart(end));
  return [from + Math.max(0, text.slice(from).search(/\S/)), lineEnd < 0 ? text.length : lineEnd];
}

function sentenceFor({ minor, isAlpha, values, newDefault, effect }: NewerFeature, { path, value, object }: Use): string {
  const field = lastName(newDefault?.field ?? path);
  const alphaText = effect === 'dropped' ? 'alphaDropped' : 'alphaRefused';
  return adviceText(`newer.${isAlpha ? alphaText : effect}`, {
    field,
    // A name such as `mode` says little without its parent.
    setting: values ? `${field}: ${String(value)}` : path.split('.').slice(-2).join('.'),
    value: newDefault?.value ?? String(value),
    kind: object.kind,
    release: releaseName({ minor }),
    simulated: releaseName(currentKubernetes()),
  });
}

function noteOn(text: string, feature: NewerFeature, objects: readonly LocatedObject[]): readonly NewerNote[] {
  const uses = objects.flatMap((object) => usesIn(object, feature));
  const [first] = uses;
  if (!first) return [];

  const fieldSpan = ({ object, path }: Use): Span => spanOfLines(text, object.linesOf(path) ?? object.lines);
  const objectSpan = ({ object }: Use): Span => spanOfLines(text, object.lines);
  const explains = feature.effect === 'refused' ? uses.map(fieldSpan) : feature.effect === 'notServed' ? uses.map(objectSpan) : [];
  return [{ sentence: sentenceFor(feature, first), range: rangeOf(text, fieldSpan(first)), explains }];
}

/** Most files name no feature, and need not be parsed. */
function mayUse(text: string, { subject, fields, values }: NewerFeature): boolean {
  const words = values?.map(String) ?? fields.map(lastName);
  const [kind = ''] = subject.split('.');
  return (subject === POD_SPEC || text.includes(kind)) && words.some((word) => text.includes(word));
}

/** Returns one note for each newer feature that a file uses, in the order of their lines. */
export function findNewerFeatures(text: string): readonly NewerNote[] {
  if (text.length > MAX_FILE_LENGTH) return [];
  const candidates = Object.values<NewerFeature>(NEWER_FEATURES).filter((feature) => mayUse(text, feature));
  const objects = candidates.length > 0 ? locateObjects(text) : [];
  return candidates.flatMap((feature) => noteOn(text, feature, objects)).sort((a, b) => a.range.startLine - b.range.startLine);
}
