// The rules for what a version of a CustomResourceDefinition has, or its top level if all versions have the same.
import type { CustomResourceColumnDefinition, CustomResourceDefinitionVersion, SelectableField } from '../generated/types.ts';
import { jsonEqual } from '../json-equal.ts';
import type { Rules } from '../validation/engine.ts';
import {
  cases,
  derived,
  each,
  first,
  invalid,
  isEmpty,
  must,
  optional,
  reportAt,
  required,
  unique,
  using,
  when,
} from '../validation/rules.ts';
import { fieldPath } from './field-path.ts';
import type { FieldPathOutcome } from './field-path.ts';
import type { Props } from './props.ts';
import { rootSchema, structural } from './schema-rules.ts';
import type { SchemaContext } from './schema-rules.ts';

const MAX_SELECTABLE = 8;

/** At the top level, the schema is called `validation`. */
export interface Content extends Pick<
  CustomResourceDefinitionVersion,
  'schema' | 'subresources' | 'additionalPrinterColumns' | 'selectableFields'
> {
  readonly validation?: CustomResourceDefinitionVersion['schema'];
}

export interface Level extends SchemaContext {
  readonly isTop: boolean;
  /** The same level before an update. */
  readonly before: Content | undefined;
}

const simplePath: Rules<string> = must((path) => path.startsWith('.'), 'must be a simple json path starting with .');
const pathUnder = (...parts: readonly string[]): Rules<string> =>
  first(
    simplePath,
    must(
      (path) => parts.some((part) => path.startsWith(`${part}.`)),
      `should be a json path under ${parts.length > 1 ? 'either ' : ''}${parts.join(' or ')}`,
    ),
  );

const among = (names: string): Rules<string> => must((name) => names.split(',').includes(name), `must be one of ${names}`);
const COLUMN_TYPES = 'boolean,date,integer,number,string';
const column: Rules<CustomResourceColumnDefinition> = {
  name: required(),
  type: required(`must be one of ${COLUMN_TYPES}`, among(COLUMN_TYPES)),
  format: optional(among('byte,date,date-time,double,float,int32,int64,password')),
  jsonPath: reportAt(['..', 'JSONPath'], required(simplePath)),
};

const schemaOf = ({ schema, validation }: Content): Props | undefined => (schema ?? validation)?.openAPIV3Schema;

/** The context is where the path leads. */
const target: Rules<string, FieldPathOutcome> = cases((_, { context }) => context.ok, {
  false: invalid((_, { context }) => `is an invalid path: ${context.ok ? '' : context.message}`),
  true: [
    must((_, { context }) => context.ok && context.names[0] !== 'metadata', 'must not point to fields in metadata'),
    must(
      (_, { context }) => context.ok && ['string', 'boolean', 'integer'].includes(context.props?.type ?? ''),
      'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.',
    ),
    unique({ by: (_, { context }) => context.ok && context.path }),
  ],
});

/** The context is the schema. */
const selectableList: Rules<readonly SelectableField[], Props> = each({
  jsonPath: required(using((text: string, { context }) => fieldPath(text, context, false), target)),
});

const fewSelectable: Rules<Content, Level> = (content, at) => {
  const { selectableFields = [] } = content;
  const before = at.context.before?.selectableFields ?? [];
  const outcomes = selectableFields
    .filter(({ jsonPath }) => jsonPath)
    .map(({ jsonPath }) => fieldPath(jsonPath, schemaOf(content) ?? {}, false));
  const { size } = new Set(outcomes.flatMap((outcome) => (outcome.ok ? outcome.path : [])));
  if (size > MAX_SELECTABLE && !jsonEqual(before, selectableFields))
    at.errors.tooMany(at.path.child('selectableFields'), size, MAX_SELECTABLE);
};

const NO_SCHEMA = {
  top: 'may only be set when validations.schema is included',
  version: 'may only be set when `version.schema.openAPIV3Schema` is not included',
};

const selectable: Rules<Content, Level> = cases((content) => schemaOf(content) !== undefined, {
  false: {
    selectableFields: invalid(
      (_, { context }) => NO_SCHEMA[context.isTop ? 'top' : 'version'],
      () => '',
    ),
  },
  true: [
    reportAt(['schema', 'openAPIV3Schema'], derived(schemaOf, structural)),
    { selectableFields: using((_, { parent }) => schemaOf(parent) ?? {}, selectableList) },
    fewSelectable,
  ],
});

export const content: Rules<Content, Level> = [
  {
    schema: { openAPIV3Schema: rootSchema },
    validation: { openAPIV3Schema: rootSchema },
    subresources: {
      scale: {
        specReplicasPath: required(pathUnder('.spec')),
        statusReplicasPath: required(pathUnder('.status')),
        labelSelectorPath: optional(pathUnder('.spec', '.status')),
      },
    },
    additionalPrinterColumns: each(column),
  },
  when(({ selectableFields }) => !isEmpty(selectableFields), selectable),
];
