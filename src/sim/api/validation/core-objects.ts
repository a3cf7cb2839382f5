// The rules for Namespaces, ConfigMaps, Secrets and PriorityClasses.
import type { ConfigMap, Namespace, PriorityClass, Secret } from '../generated/types.ts';
import type { Check, Rules } from './engine.ts';
import { byteLength } from './field.ts';
import { standardFinalizer } from './metadata.ts';
import { configMapKey, qualifiedName } from './names.ts';
import {
  absentAs,
  cases,
  changed,
  derived,
  each,
  entries,
  first,
  forbidden,
  format,
  ifPresent,
  immutable,
  key,
  must,
  oneOf,
  provided,
  reportAt,
  required,
  when,
} from './rules.ts';
import { validateType } from './secret.ts';
import type { UpdateRules } from './updates.ts';
import { asOnCreate, metadataChange } from './updates.ts';

const finalizer: Rules<string> = [format(qualifiedName), standardFinalizer];

const phaseIs = (phase: string, deletion: string): Rules<Namespace> => ({
  status: absentAs(
    {},
    derived(
      (status): string => status.phase ?? '',
      reportAt(
        'Phase',
        must((actual) => actual === phase, `may only be '${phase}' if \`deletionTimestamp\` is ${deletion}`),
      ),
    ),
  ),
});

export const namespaceRules: Rules<Namespace> = { spec: { finalizers: each(reportAt('..', finalizer)) } };
export const namespaceUpdate: UpdateRules<Namespace> = [asOnCreate, metadataChange];
export const namespaceFinalization: UpdateRules<Namespace> = [metadataChange, { spec: { finalizers: each(finalizer) } }];
export const namespaceStatus: UpdateRules<Namespace> = [
  metadataChange,
  cases(({ metadata }) => metadata.deletionTimestamp === undefined, {
    true: phaseIs('Active', 'empty'),
    false: phaseIs('Terminating', 'not empty'),
  }),
];

const MAX_DATA_BYTES = 1024 * 1024;

export const decodedLength = (base64: string): number => Math.floor((base64.replace(/=?=$/, '').length * 3) / 4);
const sizeOf = (data: Secret['data'], measure: (value: string) => number): number =>
  Object.values(data ?? {}).reduce((sum, value) => sum + measure(value), 0);

const tooLarge: Check<unknown> = (_, at) => at.errors.tooLong(at.path, MAX_DATA_BYTES);
const dataKeys: Check<Readonly<Record<string, string>>> = entries(key(format(configMapKey)));
const sealed: Check<unknown> = changed(forbidden('field is immutable when `immutable` is set'));

export const configMapRules: Rules<ConfigMap> = [
  {
    data: entries(
      key(
        format(configMapKey),
        must((name, { parent }) => !Object.hasOwn(parent.binaryData ?? {}, name), 'duplicate of key present in binaryData'),
      ),
    ),
    binaryData: dataKeys,
  },
  when(({ data, binaryData }) => sizeOf(data, byteLength) + sizeOf(binaryData, decodedLength) > MAX_DATA_BYTES, tooLarge),
];

export const configMapUpdate: UpdateRules<ConfigMap> = [
  metadataChange,
  provided(({ old }) => old?.immutable, { immutable: sealed, data: sealed, binaryData: sealed }),
  asOnCreate,
];

export const secretRules: Rules<Secret> = [
  { data: [dataKeys, when((data) => sizeOf(data, decodedLength) > MAX_DATA_BYTES, tooLarge)] },
  (object, { errors }) => validateType(object, errors),
];

export const secretUpdate: UpdateRules<Secret> = [
  metadataChange,
  { type: immutable() },
  provided(({ old }) => old?.immutable, { immutable: sealed, data: sealed }),
  asOnCreate,
];

const reserved = (reason: (name: string | undefined) => string): Rules<PriorityClass> => ({
  metadata: {
    name: forbidden((name) => `priority class names with 'system-' prefix are reserved for system use only. error: ${reason(name)}`),
  },
});

const systemClass = (priority: number): Rules<PriorityClass> =>
  first(
    when(
      ({ value }) => value !== priority,
      reserved((name) => `value of ${name} PriorityClass must be ${priority}`),
    ),
    when(
      ({ globalDefault }) => globalDefault,
      reserved((name) => `globalDefault of ${name} PriorityClass must be false`),
    ),
  );

export const priorityClassRules: Rules<PriorityClass> = [
  cases(({ metadata }) => metadata.name?.startsWith('system-') ?? false, {
    true: cases(
      ({ metadata }) => metadata.name,
      { 'system-node-critical': systemClass(2_000_001_000), 'system-cluster-critical': systemClass(2_000_000_000) },
      reserved((name) => `${name} is not a known system priority class`),
    ),
    false: { value: when((value) => value > 1e9, forbidden('maximum allowed value of a user defined priority is 1000000000')) },
  }),
  { preemptionPolicy: ifPresent(required(oneOf(['PreemptLowerPriority', 'Never']))) },
];

export const priorityClassUpdate: UpdateRules<PriorityClass> = [
  metadataChange,
  { value: absentAs(0, changed(forbidden('may not be changed in an update.'))), preemptionPolicy: immutable() },
];
