// Lists the differences of one play that do not depend on the order of intermediate states: those of responses, of waits, of the objects
// after the last step, of the texts of events, and of invariants. The counts of events are left out, because retries change them.
import { isObject } from '#lib/base/is-object.ts';
import { FREE_CHOICE } from '#testing/parity/controllers/compare.ts';
import { canonicalJson } from '#testing/parity/controllers/json.ts';
import { WATCHED } from '#testing/parity/controllers/resources.ts';
import { requestSpec } from '#testing/parity/controllers/rest.ts';
import type { ExpectedEvent, Recording, Scenario } from '#testing/parity/controllers/scenario.ts';
import { differingFields } from '../differing-fields.ts';
import type { Difference } from '../recorder.ts';

type Found = Omit<Difference, 'case'>;

/** Stands for a value that differs between plays. */
export const VARIES = '<varies>';

const kindOfResource = (plural: string): string => WATCHED[plural]?.kind ?? plural;

function responseDifferences({ steps }: Scenario, recording: Recording): readonly Found[] {
  return steps.flatMap(({ request, response }, index) => {
    if (!request || !response) return [];
    const kind = kindOfResource(requestSpec(request).gvr.resource);
    const fields = differingFields(response, recording.steps[index]?.response, 'response');
    return fields.filter(({ recorded }) => recorded !== VARIES).map((field) => ({ kind, step: `step ${index}`, ...field }));
  });
}

function waitDifferences({ steps }: Scenario, timedOutSteps: readonly number[]): readonly Found[] {
  return timedOutSteps.map((index) => ({
    kind: kindOfResource(steps[index]?.wait?.resource ?? ''),
    field: '(awaited state)',
    step: `step ${index}`,
    recorded: steps[index]?.wait,
    new: 'timed out',
  }));
}

function withoutNodeChoice(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNodeChoice);
  if (!isObject(value)) return value;
  const kept = Object.entries(value).filter(([key]) => !FREE_CHOICE.has(key));
  return Object.fromEntries(kept.map(([key, member]) => [key, withoutNodeChoice(member)]));
}

function finalDifferences({ expect: { final, finalSometimes = {} }, nodesMatter }: Scenario, recording: Recording): readonly Found[] {
  const comparable = (object: unknown): unknown => (nodesMatter ? object : withoutNodeChoice(object));
  const keys = [...new Set([...Object.keys(final), ...Object.keys(recording.final)])].filter((key) => !(key in finalSometimes));

  return keys.sort().flatMap((key): readonly Found[] => {
    const place = { kind: key.slice(0, key.indexOf('/')), step: `${key} at the end` };
    const [recorded, fresh] = [final[key], recording.final[key]];
    if (recorded === undefined) return [{ ...place, field: '(whole object)', recorded: undefined, new: 'exists' }];
    if (fresh === undefined) return [{ ...place, field: '(whole object)', recorded: 'exists', new: undefined }];

    const fields = differingFields(comparable(recorded), comparable(fresh));
    return fields.filter((field) => field.recorded !== VARIES).map((field) => ({ ...place, ...field }));
  });
}

const eventText = ({ type, source, message }: ExpectedEvent): string => `${type} from ${source}: ${message}`;
const eventSubject = ({ kind, name, reason }: ExpectedEvent): string => canonicalJson([kind, name, reason]);

/** Pairs a missing event with an unexpected one of the same object and reason, so that a reworded message is one difference. */
function eventDifferences({ expect: { events, eventsSometimes = [] } }: Scenario, recording: Recording): readonly Found[] {
  const subjects = new Map([...events, ...recording.events].map((event) => [eventSubject(event), event]));

  return [...subjects].flatMap(([subject, { kind, name, reason }]) => {
    const texts = (list: readonly ExpectedEvent[]): readonly string[] =>
      list.filter((event) => eventSubject(event) === subject).map(eventText);
    const [always, sometimes, fresh] = [texts(events), texts(eventsSometimes), texts(recording.events)];
    const missing = always.filter((text) => !fresh.includes(text)).sort();
    const unexpected = fresh.filter((text) => !always.includes(text) && !sometimes.includes(text)).sort();

    const place = { kind, field: `(event ${reason})`, step: `${kind}/${name}` };
    const length = Math.max(missing.length, unexpected.length);
    return Array.from({ length }, (_, index) => ({ ...place, recorded: missing[index], new: unexpected[index] }));
  });
}

function invariantDifferences({ expect: { invariants } }: Scenario, recording: Recording): readonly Found[] {
  return recording.invariants
    .filter(({ name, holds }) => !holds && invariants.some((recorded) => recorded.name === name && recorded.holds))
    .map(({ name }) => ({ kind: 'Pod', field: '(invariant)', step: name, recorded: 'holds', new: 'broken' }));
}

export function settledDifferences(scenario: Scenario, recording: Recording, timedOutSteps: readonly number[]): readonly Difference[] {
  return [
    ...responseDifferences(scenario, recording),
    ...waitDifferences(scenario, timedOutSteps),
    ...finalDifferences(scenario, recording),
    ...eventDifferences(scenario, recording),
    ...invariantDifferences(scenario, recording),
  ].map((found) => ({ ...found, case: scenario.id }));
}
