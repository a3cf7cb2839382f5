// Reads and validates Chart.yaml.
import { isObject } from '#lib/base/is-object.ts';
import type { Json, JsonObject } from '#lib/base/json.ts';
import { goQuote } from '#lib/go/format.ts';
import type { Form, Path, ShapeFault } from '#lib/go/unmarshal.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { problemAtPath } from '#workstation/kubectl/settings-file.ts';
import { readYaml, unmarshalError } from '../encodings.ts';
import { HelmError } from '../errors.ts';
import { parseVersion } from '../semver.ts';

export type Dependency = {
  readonly name: string;
  readonly version?: string;
  readonly repository: string;
  /** Paths of values, separated by commas. The first that is a boolean turns the subchart on or off. */
  readonly condition?: string;
  readonly tags?: readonly string[];
  readonly enabled?: boolean;
  readonly 'import-values'?: readonly Json[];
  readonly alias?: string;
};

type Maintainer = { readonly name?: string; readonly email?: string; readonly url?: string };

export type Metadata = {
  readonly name: string;
  readonly home?: string;
  readonly sources?: readonly string[];
  readonly version: string;
  readonly description?: string;
  readonly keywords?: readonly string[];
  readonly maintainers?: readonly Maintainer[];
  readonly icon?: string;
  readonly apiVersion?: string;
  readonly condition?: string;
  readonly tags?: string;
  readonly appVersion?: string;
  readonly deprecated?: boolean;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly kubeVersion?: string;
  readonly dependencies?: readonly Dependency[];
  readonly type?: string;
};

/** Converts a field's JSON. Returns undefined if it has the wrong type. */
interface FieldType {
  readonly goName: string;
  readonly form: Form;
  readonly item?: FieldType;
  readonly read: (json: Json, path: Path) => Json | undefined;
}

class FieldError extends Error {
  readonly json: Json;
  readonly path: Path;
  readonly fault: ShapeFault;

  constructor(json: Json, path: Path, { goName, form, item }: FieldType) {
    const field = path.filter((step) => typeof step === 'string').join('.');
    super(field === '' ? `value of type ${goName}` : `struct field Metadata.${field} of type ${goName}`);
    this.json = json;
    this.path = path;
    this.fault = { expected: form, isItem: item?.form === (isObject(json) ? 'map' : 'text') };
  }
}

function readField(type: FieldType, json: Json, path: Path): Json {
  const value = type.read(json, path);
  if (value === undefined) throw new FieldError(json, path, type);
  return value;
}

/** A number is accepted as a string, so `appVersion: 1.10` becomes `1.1`. */
const STRING: FieldType = { goName: 'string', form: 'text', read: (json) => (typeof json === 'object' ? undefined : String(json)) };
const BOOL: FieldType = { goName: 'bool', form: 'boolean', read: (json) => (typeof json === 'boolean' ? json : undefined) };
const ANY: FieldType = { goName: 'interface {}', form: 'map', read: (json) => json };

const STRING_MAP: FieldType = {
  goName: 'map[string]string',
  form: 'map',
  read: (json, path) =>
    isObject(json)
      ? Object.fromEntries(Object.entries(json as JsonObject).map(([key, item]) => [key, readField(STRING, item ?? '', path)]))
      : undefined,
};

const listOf = (item: FieldType): FieldType => ({
  goName: `[]${item.goName}`,
  form: 'list',
  item,
  read: (json, path) => (Array.isArray(json) ? json.map((each: Json, index) => readField(item, each, [...path, index])) : undefined),
});

/** Drops unknown and empty fields. */
const struct = (goName: string, fields: Readonly<Record<string, FieldType>>, defaults: JsonObject = {}): FieldType => ({
  goName,
  form: 'map',
  read(json, path) {
    if (!isObject(json)) return undefined;
    const entries = Object.entries(fields).flatMap(([key, type]) => {
      const given = (json as JsonObject)[key] ?? '';
      const isEmpty = given === '' || (Array.isArray(given) && given.length === 0) || (given === false && type === BOOL);
      const value = isEmpty ? defaults[key] : readField(type, given, [...path, key]);
      return value === undefined ? [] : [[key, value] as const];
    });
    return Object.fromEntries(entries);
  },
});

const DEPENDENCY = struct(
  '*v2.Dependency',
  {
    name: STRING,
    version: STRING,
    repository: STRING,
    condition: STRING,
    tags: listOf(STRING),
    enabled: BOOL,
    'import-values': listOf(ANY),
    alias: STRING,
  },
  { name: '', repository: '' },
);

const METADATA = struct(
  'v2.Metadata',
  {
    name: STRING,
    home: STRING,
    sources: listOf(STRING),
    version: STRING,
    description: STRING,
    keywords: listOf(STRING),
    maintainers: listOf(struct('*v2.Maintainer', { name: STRING, email: STRING, url: STRING })),
    icon: STRING,
    apiVersion: STRING,
    condition: STRING,
    tags: STRING,
    appVersion: STRING,
    deprecated: BOOL,
    annotations: STRING_MAP,
    kubeVersion: STRING,
    dependencies: listOf(DEPENDENCY),
    type: STRING,
  },
  { name: '', version: '' },
);

/** Throws HelmError. */
export function readMetadata(text: string, context: string): Metadata {
  try {
    return readField(METADATA, readYaml(text, context) ?? {}, []) as Metadata;
  } catch (error) {
    if (!(error instanceof FieldError)) throw error;
    throw unmarshalError(context, error.json, error.message, { text, path: error.path, fault: error.fault });
  }
}

function problemOf({ name, version, type = 'application' }: Metadata): readonly [field: string, reason: string] | undefined {
  if (name === '') return ['name', 'is required'];
  if (name.includes('/')) return ['name', `${goQuote(name)} is invalid`];
  if (version === '') return ['version', 'is required'];
  if (!parseVersion(version)) return ['version', `${goQuote(version)} is invalid`];
  return type === 'application' || type === 'library' ? undefined : ['type', 'must be application or library'];
}

export function validateMetadata(metadata: Metadata, file: FileText): void {
  const [field, reason] = problemOf(metadata) ?? [];
  if (field === undefined) return;

  const message = `validation: chart.metadata.${field} ${reason}`;
  throw new HelmError(message, { problem: problemAtPath(file, [field], message) });
}
