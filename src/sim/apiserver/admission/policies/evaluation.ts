// Evaluates a validating policy against a request (models admission/plugin/policy/validating.validator).
import { cel } from '../../../api/lazy-modules.ts';
import type { AdmissionInput, CompiledCommon } from '../../../api/cel/admission.ts';
import type { CelCompilation, CelOutcome } from '../../../api/cel/expression.ts';
import type { Validation, ValidatingAdmissionPolicySpec } from '../../../api/generated/types.ts';

/** A failed validation. */
interface ValidationFailure {
  readonly message: string;
  readonly reason: string;
}

interface AuditNote {
  readonly key: string;
  readonly value: string;
}

interface PolicyEvaluation {
  readonly findings: readonly ValidationFailure[];
  /** Errors in audit annotations. They deny the request regardless of the binding's actions. */
  readonly errors: readonly string[];
  readonly notes: readonly AuditNote[];
}

const EMPTY_EVALUATION: PolicyEvaluation = { findings: [], errors: [], notes: [] };
const MAX_MESSAGE_BYTES = 5 * 1024;

export type Activation = Readonly<Record<string, unknown>>;

/** Evaluates an expression; returns its value or the error message to report. */
export function run(compiled: CelCompilation, expression: string, activation: Activation): CelOutcome {
  if (!compiled.ok) return { ok: false, message: `compilation error: ${compiled.message}` };
  const outcome = compiled.program.run(activation);
  return outcome.ok ? outcome : { ok: false, message: `expression '${expression}' resulted in error: ${outcome.message}` };
}

/** Evaluates the policy's matchConditions to a match result or an error. A false condition takes precedence over errors. */
export function meetsConditions(
  { matchConditions = [] }: Pick<ValidatingAdmissionPolicySpec, 'matchConditions'>,
  compiled: CompiledCommon,
  activation: Activation,
): boolean | string {
  const outcomes = matchConditions.map(({ expression }, i) =>
    run(compiled.matchConditions[i] as CelCompilation, expression.trim(), activation),
  );
  if (outcomes.some((outcome) => outcome.ok && outcome.value === false)) return false;
  const faults = outcomes.flatMap((outcome) => (outcome.ok ? [] : [outcome.message]));
  return faults.length === 0 || (faults.length === 1 ? (faults[0] ?? '') : `[${faults.join(', ')}]`);
}

/** Evaluates a policy. Evaluation errors count as violations unless failurePolicy is Ignore. */
export function evaluate(spec: ValidatingAdmissionPolicySpec, input: AdmissionInput): PolicyEvaluation {
  const compiled = cel.get().compilePolicy(spec);
  const activation = cel.get().activationOf(compiled.variables, input);
  const ignores = spec.failurePolicy === 'Ignore';
  const failuresFor = (message: string): readonly ValidationFailure[] => (ignores ? [] : [{ message, reason: '' }]);
  const answer = meetsConditions(spec, compiled, activation);
  if (answer === false) return EMPTY_EVALUATION;
  if (answer !== true) return { ...EMPTY_EVALUATION, findings: failuresFor(answer) };
  const findings = (spec.validations ?? []).flatMap((validation, index) => {
    const { expression, message } = compiled.validations[index] as (typeof compiled.validations)[number];
    const outcome = run(expression, validation.expression, activation);
    if (!outcome.ok) return failuresFor(outcome.message);
    return outcome.value === true ? [] : [{ message: messageOf(validation, message, activation), reason: validation.reason ?? 'Invalid' }];
  });
  return { findings, ...evaluateAuditAnnotations(spec, compiled.auditAnnotations, activation) };
}

/** Returns the result of messageExpression if it is usable, else the message, else a text based on the expression. */
function messageOf({ expression, message = '' }: Validation, compiled: CelCompilation | undefined, activation: Activation): string {
  const outcome = compiled?.ok ? compiled.program.run(activation) : undefined;
  const made = outcome?.ok && typeof outcome.value === 'string' ? outcome.value.trim() : '';
  if (made !== '' && made.length <= MAX_MESSAGE_BYTES && !made.includes('\n')) return made;
  return message.trim() || `failed expression: ${expression.trim()}`;
}

function evaluateAuditAnnotations(
  { auditAnnotations = [], failurePolicy }: ValidatingAdmissionPolicySpec,
  compiled: readonly CelCompilation[],
  activation: Activation,
): Pick<PolicyEvaluation, 'errors' | 'notes'> {
  const errors: string[] = [];
  const notes: AuditNote[] = [];
  auditAnnotations.forEach(({ key, valueExpression }, i) => {
    const outcome = run(compiled[i] as CelCompilation, valueExpression.trim(), activation);
    if (!outcome.ok) errors.push(...(failurePolicy === 'Ignore' ? [] : [outcome.message]));
    else if (typeof outcome.value === 'string' && outcome.value.trim() !== '') notes.push({ key, value: outcome.value.trim() });
  });
  return { errors, notes };
}
