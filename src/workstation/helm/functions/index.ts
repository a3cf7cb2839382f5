// The functions that a chart's templates can call.
import { HELM_DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';
import { BUILT_IN_FUNCTIONS } from '#lib/go/template/functions.ts';
import type { TemplateFunction, TemplateFunctions } from '#lib/go/template/data.ts';
import { NotSimulatedError } from '../errors.ts';
import type { Budget } from '../limits.ts';
import { DICT_FUNCTIONS } from './dicts.ts';
import { ENCODING_FUNCTIONS } from './encoding.ts';
import { LIST_FUNCTIONS } from './lists.ts';
import { LOGIC_FUNCTIONS } from './logic.ts';
import { NUMBER_FUNCTIONS } from './numbers.ts';
import { PATTERN_FUNCTIONS } from './patterns.ts';
import { STRING_FUNCTIONS } from './strings.ts';

const PURE_FUNCTIONS: TemplateFunctions = {
  ...BUILT_IN_FUNCTIONS,
  ...STRING_FUNCTIONS,
  ...NUMBER_FUNCTIONS,
  ...LIST_FUNCTIONS,
  ...DICT_FUNCTIONS,
  ...LOGIC_FUNCTIONS,
  ...ENCODING_FUNCTIONS,
  ...PATTERN_FUNCTIONS,
};

/** These also have a name such as `mustFirst`. */
const WITH_MUST =
  `append chunk compact deepCopy first fromJson has initial last merge mergeOverwrite prepend regexFind regexFindAll regexMatch
  regexReplaceAll regexReplaceAllLiteral regexSplit rest reverse slice toJson toPrettyJson toRawJson toYaml uniq without`.split(/\s+/);

/** Helm's other functions. A chart may mention them, and is refused only if it calls one. */
const NOT_SIMULATED =
  `abbrevboth add1f adler32sum ago b32dec b32enc bcrypt biggest date_in_zone date_modify dateInZone dateModify decryptAES derivePassword
  duration durationRound encryptAES fromToml getHostByName hello htmlDateInZone htpasswd mustDateModify mustPush mustToDate mustToToml
  osBase osClean osDir osExt osIsAbs push randBytes sha512sum shuffle toDate toDecimal toToml toYamlPretty trimall typeIsLike urlJoin
  urlParse wrapWith`.split(/\s+/);

/** These do not look inside their arguments, which often hold the whole chart. */
const SHALLOW = new Set(
  'include tpl required dict list tuple set unset get hasKey index dig default empty coalesce ternary not len kindIs kindOf typeIs typeOf'.split(
    ' ',
  ),
);

function refusing(name: string): TemplateFunction {
  return {
    least: 0,
    run() {
      throw new NotSimulatedError(`${HELM_DOES_NOT_SIMULATE} the template function ${name}.`);
    },
  };
}

function charging(name: string, callee: TemplateFunction, budget: Budget): TemplateFunction {
  const isShallow = SHALLOW.has(name);
  return {
    ...callee,
    run(values) {
      budget.spend(1);
      if (!isShallow) budget.read(values);
      return callee.run(values);
    },
  };
}

/** Returns all functions. `own` are those that depend on the chart or the simulation. */
export function helmFunctions(own: TemplateFunctions, budget: Budget): TemplateFunctions {
  const functions: Record<string, TemplateFunction | undefined> = {};
  for (const [name, callee] of Object.entries({ ...PURE_FUNCTIONS, ...own })) functions[name] = callee && charging(name, callee, budget);
  for (const name of WITH_MUST) functions[`must${name.charAt(0).toUpperCase()}${name.slice(1)}`] = functions[name];
  for (const name of NOT_SIMULATED) functions[name] = refusing(name);
  return functions;
}
