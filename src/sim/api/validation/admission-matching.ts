// The rules that admission policies and webhooks share: which requests they apply to.
import type { CelCompilation } from '../cel/expression.ts';
import type { MatchCondition, NamedRuleWithOperations } from '../generated/types.ts';
import type { Check } from './engine.ts';
import { compile } from './engine.ts';
import { urlSegment } from './metadata.ts';
import { qualifiedName } from './names.ts';
import { absentAs, derived, each, format, loneWildcard, maxItems, must, oneOf, required, unique } from './rules.ts';

/** The wildcards that make `resource/subresource` needless. */
const wildcardsFor = (entry: string): readonly string[] => {
  const slash = entry.indexOf('/');
  return slash < 0 ? [] : [`${entry.slice(0, slash)}/*`, `*${entry.slice(slash)}`];
};

const notCovered: Check<string, unknown, NamedRuleWithOperations> = (entry, at) => {
  for (const wildcard of wildcardsFor(entry))
    if (at.parent.resources?.slice(0, at.index).includes(wildcard))
      at.errors.invalid(at.path, entry, `if '${wildcard}' is present, must not specify ${entry}`);
};

export const requestRule = compile<NamedRuleWithOperations, unknown, unknown>({
  resourceNames: each(urlSegment, unique()),
  operations: required(loneWildcard('operations'), each(oneOf(['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE']))),
  apiGroups: required(loneWildcard('API groups')),
  apiVersions: required(loneWildcard('API versions'), each(required())),
  resources: required(
    each(required(notCovered)),
    must((list) => list.length === 1 || !list.includes('*/*'), "if '*/*' is present, must not specify other resources"),
    must(
      (list) => !list.includes('*') || list.findLast((entry) => entry !== '' && !entry.includes('/')) === '*',
      "if '*' is present, must not specify other resources without subresources",
    ),
  ),
  scope: oneOf(['*', 'Cluster', 'Namespaced']),
});

export const failurePolicy = oneOf(['Fail', 'Ignore']);
export const matchPolicy = oneOf(['Equivalent', 'Exact']);
export const reinvocationPolicy = oneOf(['IfNeeded', 'Never']);

/** Applies the rules to the text without its outer white space. */
export const trimmed = <C>(rules: Check<string, C>): Check<string, C> =>
  absentAs(
    '',
    derived((text: string) => text.trim(), rules),
  );

/** Reports the error of a compiled expression. `find` gets the context and the index in the nearest list. */
export const compiles =
  <C>(find: (context: C, index: number) => CelCompilation | undefined): Check<string, C> =>
  (text, at) => {
    const result = find(at.context, at.index);
    if (result?.ok === false) at.errors.invalid(at.path, text, result.message);
  };

export const matchConditions = compile<readonly MatchCondition[], { readonly matchConditions: readonly CelCompilation[] }, unknown>([
  maxItems(64),
  each({
    expression: trimmed(required(compiles((compiled, i) => compiled.matchConditions[i]))),
    name: required(format(qualifiedName), unique()),
  }),
]);
