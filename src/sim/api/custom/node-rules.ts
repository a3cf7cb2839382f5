// The rules for one node of a CustomResourceDefinition's schema, without regard to the nodes below it.
import type { CustomResourceDefinitionSpec, ValidationRule } from '../generated/types.ts';
import { compile, validate } from '../validation/engine.ts';
import type { Check, Rules } from '../validation/engine.ts';
import { Errors } from '../validation/field.ts';
import {
  absentAs,
  cases,
  each,
  fields,
  first,
  forbidden,
  ifAbsent,
  invalid,
  missing,
  must,
  oneOf,
  optional,
  provided,
  reportAt,
  required,
  using,
  when,
} from '../validation/rules.ts';
import { fieldPath } from './field-path.ts';
import { anySchemaHas } from './internal.ts';
import { propertyOf } from './places.ts';
import { itemListOf, itemsOf } from './props.ts';
import type { Props } from './props.ts';
import { unstructuredReason } from './structural.ts';

export const EMBEDDED = 'x-kubernetes-embedded-resource';
export const VALIDATIONS = 'x-kubernetes-validations';
const LIST_TYPE = 'x-kubernetes-list-type';
const MAP_TYPE = 'x-kubernetes-map-type';
const KEYS = 'x-kubernetes-list-map-keys';

/** The context in which a node of a schema is validated. */
export interface NodeContext {
  /** The definition before an update. */
  readonly old: CustomResourceDefinitionSpec | undefined;
  /** At or below the apiVersion, kind or metadata of a resource. */
  readonly isInMeta?: boolean;
  /** Why the node may have no default. */
  readonly whyNoDefault?: string;
}

function breaks(rules: Rules<Props>, node: Props): boolean {
  const errors = new Errors();
  validate<Props>(rules, node, errors);
  return errors.length > 0;
}

/** Rules that came later than the API. A definition that broke them anywhere may go on doing so. */
const unlessBrokenBefore = (rules: Rules<Props>): Rules<Props, NodeContext> =>
  when((node, { context: { old } }) => breaks(rules, node) && !(old && anySchemaHas(old, (before) => breaks(rules, before))), rules);

const knownType: Rules<Props> = { type: optional(oneOf(['array', 'boolean', 'integer', 'number', 'object', 'string'])) };

/** The rules that are reported before those of the nodes below. */
export const ON_ENTRY: Rules<Props, NodeContext> = [
  unlessBrokenBefore(knownType),
  when(
    (node, { context }) => node.default !== undefined && context.whyNoDefault,
    reportAt(
      'default',
      forbidden((_, { context }) => `must not be set ${context.whyNoDefault}`),
    ),
  ),
  { id: optional(forbidden('id is not supported')) },
  fields(
    ['additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'],
    forbidden((_, { step }) => `${step as string} is not supported`),
  ),
  {
    type: when((type) => type === 'null', forbidden('type cannot be set to null, use nullable as an alternative')),
    items: when((_, { parent }) => itemListOf(parent).length > 0, forbidden('items must be a schema object and not an array')),
    [EMBEDDED]: when((isSet, { context }) => isSet && context.isInMeta, forbidden('must not be used inside of resource meta')),
    uniqueItems: when(Boolean, forbidden('uniqueItems cannot be set to true since the runtime complexity becomes quadratic')),
    additionalProperties: when(
      (additional, { parent }) => additional !== true && parent.properties !== undefined,
      forbidden('additionalProperties and properties are mutual exclusive'),
    ),
  },
];

const exactly = (wanted: string, text: string): Rules<string> =>
  required(
    text,
    must((value) => value === wanted, text),
  );
const needsType = (keyword: typeof LIST_TYPE | typeof MAP_TYPE, type: string): Rules<Props> =>
  when((node) => node[keyword] !== undefined, { type: exactly(type, `must be ${type} if ${keyword} is specified`) });

/** Applies rules to the single schema of a list's items. */
const item =
  (rules: Rules<Props, unknown, Props>): Rules<Props> =>
  (node, at) => {
    const items = itemsOf(node);
    if (items) compile(rules)(items, at.below<Props, Props>('items', undefined, node));
  };

const notAtomic = invalid<Props, unknown, Props>(`must be atomic as item of a list with ${LIST_TYPE}=set`, (items) => items[LIST_TYPE]);
const atomicSetItems: Rules<Props> = when(
  (node) => node[LIST_TYPE] === 'set',
  item(
    cases((items) => items.type, {
      array: when((items) => (items[LIST_TYPE] ?? 'atomic') !== 'atomic', reportAt(LIST_TYPE, notAtomic)),
      object: when((items) => items[MAP_TYPE] !== 'atomic', reportAt(MAP_TYPE, notAtomic)),
    }),
  ),
);

/** One entry of a map list's keys. */
interface MapKey {
  readonly name: string;
  readonly isRepeat: boolean;
  readonly keys: readonly string[];
  readonly items: Props;
  readonly property: Props | undefined;
}

const eachKey =
  (rules: Rules<MapKey>): Check<Props> =>
  (node, { errors, path }) => {
    const [items, keys = []] = [itemsOf(node), node[KEYS]];
    if (!items || node[LIST_TYPE] !== 'map') return;
    keys.forEach((name, at) =>
      validate<MapKey>(rules, { name, isRepeat: keys.indexOf(name) < at, keys, items, property: propertyOf(items, name) }, errors, {
        path,
      }),
    );
  };
const atProperty =
  (field: string, verdict: Rules<MapKey>): Check<MapKey> =>
  (key, at) =>
    reportAt<MapKey, unknown, unknown>(['items', 'properties', { key: key.name }, field], verdict)(key, at);
const atKeys = (text: string): Check<MapKey> =>
  reportAt(
    KEYS,
    invalid(text, ({ keys }) => keys),
  );

const validMapKeys = eachKey(
  when(
    ({ items }) => items.type === 'object',
    when(({ property }) => !property, atKeys('entries must all be names of item properties')),
    when(
      ({ property }) => property?.type === 'array' || property?.type === 'object',
      atProperty(
        'type',
        invalid(`must be a scalar type if parent array's ${LIST_TYPE} is map`, ({ items }) => items.type),
      ),
    ),
    when(({ isRepeat }) => isRepeat, atKeys('must not contain duplicate entries')),
  ),
);

const itemsAreIdentifiable: Rules<Props> = [
  when(
    (node) => itemsOf(node)?.nullable && (node[LIST_TYPE] === 'set' || node[LIST_TYPE] === 'map'),
    reportAt(
      ['items', 'nullable'],
      forbidden((node) => `cannot be nullable when ${LIST_TYPE} is ${node[LIST_TYPE]}`),
    ),
  ),
  eachKey([
    when(
      ({ name, items, property }) => property && property.default === undefined && !items.required?.includes(name),
      atProperty('default', missing(`this property is in ${KEYS}, so it must have a default or be a required property`)),
    ),
    when(({ property }) => property?.nullable, atProperty('nullable', forbidden(`this property is in ${KEYS}, so it cannot be nullable`))),
  ]),
];

const mapList: Rules<Props> = [
  {
    [KEYS]: required(`must not be empty if ${LIST_TYPE} is map`),
    items: [
      ifAbsent(missing(`must have a schema if ${LIST_TYPE} is map`)),
      must((_, { parent }) => itemsOf(parent) !== undefined, `must only have a single schema if ${LIST_TYPE} is map`),
    ],
  },
  item({
    type: absentAs(
      '',
      must((type) => type === 'object', `must be object if parent array's ${LIST_TYPE} is map`),
    ),
  }),
  validMapKeys,
];

const isOnlyWhitespace = (text: string): boolean => text !== '' && text.trim() === '';
const hasBreak = (text = ''): boolean => /[\r\n]/.test(text);
const notBlank: Rules<string> = must((text) => !isOnlyWhitespace(text), 'must be non-empty if specified');
const NO_BREAKS = 'must not contain line breaks';

/** The context is the node that has the rule. */
const validationRule: Rules<ValidationRule, Props> = [
  first(
    {
      rule: absentAs(
        '',
        when((rule) => rule.trim() === '', missing('rule is not specified')),
      ),
    },
    [
      { message: [notBlank, must((text) => !hasBreak(text.trim()), NO_BREAKS)] },
      when(({ rule, message }) => !message && hasBreak(rule.trim()), {
        message: missing('message must be specified if rule contains line breaks'),
      }),
    ],
  ),
  {
    messageExpression: when(isOnlyWhitespace, missing('messageExpression must be non-empty if specified')),
    reason: oneOf(['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired']),
    fieldPath: optional(
      notBlank,
      must((text) => !hasBreak(text), NO_BREAKS),
      must((text, { context }) => unstructuredReason(context) !== undefined || fieldPath(text, context, true).ok, 'must be a valid path'),
    ),
  },
];
const validations: Rules<Props, Props> = { [VALIDATIONS]: each(validationRule) };

/** The rules that are reported after those of the nodes below. */
export const ON_EXIT: Rules<Props, NodeContext> = [
  { 'x-kubernetes-preserve-unknown-fields': must(Boolean, 'must be true or undefined') },
  needsType(MAP_TYPE, 'object'),
  { [MAP_TYPE]: oneOf(['atomic', 'granular']) },
  needsType(LIST_TYPE, 'array'),
  when((node) => node.type === 'array', unlessBrokenBefore(atomicSetItems)),
  {
    [LIST_TYPE]: [
      oneOf(['atomic', 'set', 'map']),
      provided(
        ({ parent }) => parent[KEYS]?.length,
        ifAbsent(missing(`must be map if ${KEYS} is non-empty`)),
        must((type) => type === 'map', `must be map if ${KEYS} is non-empty`),
      ),
    ],
  },
  when((node) => node[LIST_TYPE] === 'map', mapList),
  unlessBrokenBefore(itemsAreIdentifiable),
  using((node: Props) => node, validations),
];
