// Validates a CustomResourceDefinition. The rules see its internal form, since errors have the paths of that form.
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionStatus,
  CustomResourceDefinitionVersion,
  WebhookClientConfig,
} from '../generated/types.ts';
import { internalText } from '../internal-form.ts';
import { compile, evenIfAbsent, validate } from '../validation/engine.ts';
import type { Rules } from '../validation/engine.ts';
import { Preformatted, byteLength } from '../validation/field.ts';
import type { Errors } from '../validation/field.ts';
import { dns1035Label, dns1123Subdomain } from '../validation/names.ts';
import type { TextRule } from '../validation/names.ts';
import {
  absentAs,
  cases,
  each,
  fields,
  first,
  forbidden,
  format,
  immutable,
  invalid,
  isEmpty,
  missing,
  must,
  oneOf,
  optional,
  provided,
  reportAt,
  required,
  unique,
  using,
  when,
} from '../validation/rules.ts';
import { validateCaBundle, validateWebhookService, validateWebhookUrl } from '../validation/webhooks.ts';
import { content } from './content-rules.ts';
import type { Content, Level } from './content-rules.ts';
import { anySchemaHas, internalSpec, isEstablished } from './internal.ts';
import type { InternalSpec } from './internal.ts';

interface Conversion {
  readonly strategy: string;
  readonly webhookClientConfig?: WebhookClientConfig;
  readonly conversionReviewVersions?: readonly string[];
}

type Spec = InternalSpec & Omit<CustomResourceDefinitionSpec, 'conversion'> & { readonly conversion?: Conversion };
type Definition = Omit<CustomResourceDefinition, 'spec'> & { readonly spec: Spec; readonly isEstablished: boolean };
type Version = CustomResourceDefinitionVersion;
/** The whole definition, and the one that it replaces. */
type Context = { readonly now: Definition; readonly old: Definition | undefined };

function internal(crd: CustomResourceDefinition): Definition {
  const { conversion: given } = crd.spec;
  const conversion = given && {
    strategy: given.strategy,
    webhookClientConfig: given.webhook?.clientConfig,
    conversionReviewVersions: given.webhook?.conversionReviewVersions,
  };
  return { ...crd, spec: { ...crd.spec, ...internalSpec(crd.spec), conversion }, isEstablished: isEstablished(crd) };
}

const joined = (rule: TextRule, prefix = ''): Rules<string> =>
  format((text) => (rule(text).length > 0 ? [prefix + rule(text).join(',')] : []));
const label = joined(dns1035Label);
const mixedCaseLabel = joined((text) => dns1035Label(text.toLowerCase()), 'may have mixed case, but should otherwise match: ');

const names: Rules<CustomResourceDefinitionNames> = [
  fields(['plural', 'singular'], optional(label)),
  fields(['kind', 'listKind'], optional(mixedCaseLabel)),
  {
    shortNames: each(label),
    listKind: optional(must((listKind, { parent }) => listKind !== parent.kind, 'kind and listKind may not be the same')),
    categories: each(label),
  },
];

function warningProblems(text: string): readonly string[] {
  const unprintableAt = text.search(/\p{C}|(?! )\p{Z}/u);
  return [
    byteLength(text) > 256 && 'must be <= 256 characters long',
    text === '' && 'must not be an empty string',
    unprintableAt >= 0 &&
      `must only contain printable UTF-8 characters; non-printable character found at index ${byteLength(text.slice(0, unprintableAt))}`,
  ].filter((problem) => problem !== false);
}

const hasStatus = (...levels: readonly Content[]): boolean => levels.some(({ subresources }) => subresources?.status !== undefined);

const version: Rules<Version, Context> = [
  {
    name: absentAs('', label),
    deprecationWarning: first(
      must((_, { parent }) => parent.deprecated === true, 'can only be set for deprecated versions'),
      format(warningProblems),
    ),
  },
  using<Version, Context, unknown, Level>(
    (own, { context: { now, old } }) => ({
      isTop: false,
      old: old?.spec.spec,
      before: old?.spec.versions.find(({ name }) => name === own.name),
      hasStatus: hasStatus(own, now.spec),
    }),
    compile(content),
  ),
];

const topContent: Rules<Spec, Context> = using<Spec, Context, unknown, Level>(
  (spec, { context: { old } }) => ({ isTop: true, old: old?.spec.spec, before: old?.spec, hasStatus: hasStatus(spec, ...spec.versions) }),
  compile(content),
);

/** A definition that had a version without a schema only needs schemas where fields would otherwise be lost. */
const hasSchema: Rules<Version, Context> = when(
  ({ schema }, { context }) => !(schema ?? context.now.spec.validation)?.openAPIV3Schema,
  reportAt(
    ['schema', 'openAPIV3Schema'],
    cases((_, { context: { old } }) => old?.spec.spec.versions?.some(({ schema }) => !schema?.openAPIV3Schema) === true, {
      false: missing(),
      true: when(
        ({ served }, { context }) => served && !context.now.spec.preserveUnknownFields,
        missing('because otherwise all fields are pruned'),
      ),
    }),
  ),
);

function shownVersions({ spec, versions }: Spec): Preformatted {
  const texts = versions.map((each) => internalText(each, 'apiextensions.CustomResourceDefinitionVersion'));
  return new Preformatted(Array.isArray(spec.versions) ? `[${texts.join(',')}]` : 'null');
}

const webhookClient: Rules<WebhookClientConfig, Context> = [
  first(
    when(({ url, service }) => (url === undefined) === (service === undefined), missing('exactly one of url or service is required')),
    {
      url: (url, { path, errors }) => validateWebhookUrl(url, path, errors),
      // A real server passes name and namespace the wrong way round.
      service: ({ name, namespace, path, port = 0 }, at) =>
        validateWebhookService(name ?? '', namespace ?? '', path, port, at.path, at.errors),
    },
  ),
  { caBundle: optional((bundle, { path, errors, context }) => context.old?.isEstablished && validateCaBundle(bundle, path, errors)) },
];

const isUnusable = (versions: readonly string[] = []): boolean =>
  versions.length > 0 && !versions.some((name) => name === 'v1' || name === 'v1beta1');

const conversion: Rules<Conversion, Context> = [
  { strategy: required(oneOf(['None', 'Webhook'])) },
  cases(
    ({ strategy }) => strategy,
    {
      Webhook: {
        webhookClientConfig: required('required when strategy is set to Webhook', webhookClient),
        conversionReviewVersions: required(
          each(first(unique({ repeat: invalid('duplicate version') }), format(dns1035Label))),
          must((versions, { old }) => !isUnusable(versions) || isUnusable(old), 'must include at least one of v1, v1beta1'),
        ),
      },
    },
    fields(
      ['webhookClientConfig', 'conversionReviewVersions'],
      when((value) => !isEmpty(value), forbidden('should not be set when strategy is not set to Webhook')),
    ),
  ),
];

const fixed: Rules<string, Context> = provided(({ context }) => context.old, absentAs('', immutable()));
const fixedOnceEstablished: Rules<string, Context> = provided(({ context }) => context.old?.isEstablished, fixed);
const NO_NAMES = { plural: '', kind: '' };

const spec: Rules<Spec, Context> = [
  {
    group: required(
      first(
        joined(dns1123Subdomain),
        must((group) => group.includes('.'), 'should be a domain with at least one dot'),
      ),
    ),
    scope: required(oneOf(['Cluster', 'Namespaced'])),
    versions: each(hasSchema),
    preserveUnknownFields: must(
      (preserves, { parent }) => !preserves || !anySchemaHas(parent.spec, (node) => node.default !== undefined),
      'must be false in order to use defaults in the schema',
    ),
  },
  {
    versions: [
      each(version),
      must(
        (all) => new Set(all.map(({ name }) => name ?? '')).size === all.length,
        'must contain unique version names',
        (_, { parent }) => shownVersions(parent),
      ),
      must(
        (all) => all.filter(({ storage }) => storage).length === 1,
        'must have exactly one version marked as storage version',
        (_, { parent }) => shownVersions(parent),
      ),
    ],
    version: optional(label),
    names: absentAs(NO_NAMES, fields(['plural', 'singular', 'kind', 'listKind'], required()), names),
  },
  topContent,
  when(({ preserveUnknownFields }) => preserveUnknownFields, {
    conversion: {
      strategy: absentAs(
        '',
        must((strategy) => strategy === 'None', 'must be None if spec.preserveUnknownFields is true'),
      ),
    },
  }),
  { conversion, scope: fixedOnceEstablished, names: absentAs(NO_NAMES, { kind: fixedOnceEstablished }), group: fixed },
  { names: absentAs(NO_NAMES, { plural: fixed }) },
];

const versionNames = ({ now }: Context): readonly string[] => now.spec.versions.map(({ name }) => name ?? '');

const storedVersions: Rules<readonly string[], Context> = first(
  evenIfAbsent((stored, { errors, path }) => isEmpty(stored) && errors.invalid(path, stored, 'must have at least one stored version')),
  [
    (stored, { errors, path, context }) => {
      const all = versionNames(context);
      const unstored = all.filter(
        (name, at) => context.now.spec.versions[at]?.storage && (!stored.includes(name) || all.indexOf(name) < at),
      );
      errors.invalidAll(
        path,
        stored,
        unstored.map((name) => `must have the storage version ${name}`),
      );
    },
    each(
      must(
        (name, { context }) => versionNames(context).includes(name),
        (name) =>
          `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`,
      ),
    ),
  ],
);

const APPROVAL = 'api-approved.kubernetes.io';
const NEEDS_APPROVAL = `protected groups must have approval annotation "${APPROVAL}"`;
const SEE = ', see https://github.com/kubernetes/enhancements/pull/1111';
const approvalOf = ({ metadata }: Definition): string => metadata.annotations?.[APPROVAL] ?? '';

function approvalState(definition: Definition): string {
  const text = approvalOf(definition);
  return text === '' ? 'missing' : /^unapproved|^[a-zA-Z][a-zA-Z0-9+.-]*:\/\/[^/?#\s]\S*$/.test(text) ? 'fine' : 'bad';
}

const approval: Rules<Definition, Context> = when(
  (now, { old }) => /(?:^|\.)(?:k8s|kubernetes)\.io$/.test(now.spec.group ?? '') && !(old && approvalState(old) === approvalState(now)),
  reportAt(
    ['metadata', 'annotations', { key: APPROVAL }],
    cases(approvalState, {
      missing: missing(NEEDS_APPROVAL + SEE),
      bad: invalid(`${NEEDS_APPROVAL} with either a URL or a reason starting with "unapproved"${SEE}`, approvalOf),
    }),
  ),
);

const NO_STATUS: CustomResourceDefinitionStatus = {};
const definition: Rules<Definition, Context> = [
  { spec, status: absentAs(NO_STATUS, { acceptedNames: names, storedVersions }) },
  approval,
  {
    spec: {
      preserveUnknownFields: must(
        (preserves, { old }) => !preserves || old === true,
        'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
      ),
    },
  },
];

export function validateDefinition(crd: CustomResourceDefinition, errors: Errors, stored?: CustomResourceDefinition): void {
  const now = internal(crd);
  const old = stored && internal(stored);
  validate<Definition, Context>(definition, now, errors, { old, context: { now, old } });
}

const statusUpdate: Rules<CustomResourceDefinition> = { status: { acceptedNames: names } };

export function validateDefinitionStatus(crd: CustomResourceDefinition, errors: Errors): void {
  validate<CustomResourceDefinition>(statusUpdate, crd, errors);
}
