// Lists the differences between the committed and the new recording of a scenario.
import { isObject } from '#lib/base/is-object.ts';
import type { Answer, Scenario, Step } from '#testing/parity/api/scenario.ts';
import { comparable, memberPath, withoutColumnTexts } from '#testing/parity/api/template.ts';
import { type FieldDifference, differingFields } from '../differing-fields.ts';
import { kindNamed } from '../kind-names.ts';
import type { Difference } from '../recorder.ts';
import { setUpReasonOf } from './set-up-reasons.ts';
import { AGE_IN_YAML } from './templates.ts';

/** `/apis/apps/v1/namespaces/shop/deployments/web` gives `Deployment`. */
function kindOfRequest({ request }: Step): string {
  const resource = /^\/(?:api|apis\/[^/]+)\/[^/]+\/(?:watch\/)?(?:namespaces\/[^/?]+\/(?!status|finalize))?([^/?]+)/.exec(
    request.path,
  )?.[1];
  if (resource === undefined) return 'Discovery and server information';

  // Reviews are not stored, so they are not among the built-in kinds.
  const sentKind = isObject(request.body) ? String(request.body['kind']) : '';
  return kindNamed(resource) ?? (sentKind.endsWith('Review') ? sentKind : 'Custom and other resources');
}

function blankIgnored(value: unknown, ignored: readonly string[], path = '$'): unknown {
  if (ignored.includes(path)) return '(not compared)';
  if (Array.isArray(value)) return value.map((item, i) => blankIgnored(item, ignored, `${path}[${i}]`));
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, blankIgnored(member, ignored, memberPath(path, key))]));
}

/** Returns the parts of a body that the parity test compares. Text is compared line by line. */
function comparedBody(step: Step): unknown {
  const body = step.unordered ? comparable(step.expect.body, step) : step.expect.body;
  const compared = blankIgnored(withoutColumnTexts(body), step.ignore ?? []);
  return typeof compared === 'string' ? compared.replace(AGE_IN_YAML, '<age>').split('\n') : compared;
}

/** Returns the messages of a refusal by the field that they are about, such as `spec.ports[].name (error)`. */
function errorsByField(body: unknown): Readonly<Record<string, string>> {
  const causes: unknown = isObject(body) && isObject(body['details']) ? body['details']['causes'] : undefined;
  const errors: Record<string, string> = {};
  for (const { field, message } of Array.isArray(causes) ? causes.filter(isObject) : []) {
    if (typeof field !== 'string') continue;
    const key = `${field.replaceAll(/\[[^\]]*\]/g, '[]')} (error)`;
    errors[key] = key in errors ? `${errors[key]}; ${String(message)}` : String(message);
  }
  return errors;
}

function outcomeOf({ status, body }: Answer): string {
  return isObject(body) && typeof body['message'] === 'string' ? `${status} ${body['message']}` : String(status);
}

function watchErrorOf({ body }: Answer): string | undefined {
  const event: unknown = Array.isArray(body) ? body.find((item) => isObject(item) && item['type'] === 'ERROR') : undefined;
  return isObject(event) && isObject(event['object']) ? String(event['object']['message']) : undefined;
}

/** Gives a field the same path in a list and in a watch event as in the object itself. */
function fieldOfObject(path: string): string {
  return path === '' || path === '[]' ? '(body)' : path.replace(/^(items\[\]|\[\]\.object)\./, '');
}

function stepDifferences(recorded: Step, fresh: Step): readonly FieldDifference[] {
  const [recordedBody, freshBody] = [comparedBody(recorded), comparedBody(fresh)];
  const errors = differingFields(errorsByField(recordedBody), errorsByField(freshBody));

  // A refusal and an object have no field in common, so only the outcome is reported.
  if (recorded.expect.status !== fresh.expect.status) {
    const fields = errors.length > 0 ? errors.map(({ field }) => field) : ['(status code)'];
    return fields.map((field) => ({ field, recorded: outcomeOf(recorded.expect), new: outcomeOf(fresh.expect) }));
  }

  const watchErrors = differingFields(watchErrorOf(recorded.expect), watchErrorOf(fresh.expect), '(watch error)');
  if (watchErrors.length > 0) return watchErrors;

  const headers = differingFields({ ...recorded.expect, body: undefined }, { ...fresh.expect, body: undefined });
  // A refusal's message repeats the errors of its fields.
  const body = errors.length > 0 ? errors : differingFields(recordedBody, freshBody);
  return [
    ...headers.map((difference) => ({ ...difference, field: `(${difference.field.replace('[]', '')})` })),
    ...body.map((difference) => ({ ...difference, field: fieldOfObject(difference.field) })),
  ];
}

export function scenarioDifferences(recorded: Scenario, fresh: Scenario): readonly Difference[] {
  return recorded.steps.flatMap((step, i) =>
    stepDifferences(step, fresh.steps[i] ?? step).map((difference) => ({
      kind: kindOfRequest(step),
      case: recorded.id,
      step: `step ${i + 1}, ${step.name}`,
      ...difference,
      setUpReason: setUpReasonOf(difference),
    })),
  );
}
