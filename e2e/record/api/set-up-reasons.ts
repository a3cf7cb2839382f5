// Recognizes the differences that the set-up causes and that no flag removes. The report lists them apart from the work of an upgrade.
import type { FieldDifference } from '../differing-fields.ts';
import { AGE_IN_CELL } from './templates.ts';

/** OpenShift's source in a pod's token volume, as the diff in a refused update prints it. */
const OPENSHIFT_SOURCE = /^- {5}\},\n- {5}\{\n(?:- {6}.*\n)*?- +"Name": "openshift-service-ca.crt",\n(?:- {6}.*\n)*/m;
const OPENSHIFT_SOURCE_LINES = 18;
const HUNK_HEADER = /^@@ .* @@$/gm;

/** Tells whether two diffs of a pod differ only by OpenShift's source, which also moves the later line numbers. */
function differsByOpenShiftSource(recorded: string, fresh: string): boolean {
  const numbersOf = (diff: string): readonly number[] => (diff.match(HUNK_HEADER)?.join().match(/\d+/g) ?? []).map(Number);
  const freshNumbers = numbersOf(fresh);
  const isMovedBySource = numbersOf(recorded).every((number, i) => [0, OPENSHIFT_SOURCE_LINES].includes(number - (freshNumbers[i] ?? 0)));
  return isMovedBySource && recorded.replace(OPENSHIFT_SOURCE, '').replace(HUNK_HEADER, '') === fresh.replace(HUNK_HEADER, '');
}

interface Rule {
  readonly reason: string;
  /** Gets both values as text, which is empty if the field is absent. */
  readonly applies: (recorded: string, fresh: string) => boolean;
}

const RULES: readonly Rule[] = [
  {
    reason: "The committed recording is of OpenShift's build, which adds a source to each pod's token volume. A refused update prints it.",
    applies: (recorded, fresh) => recorded.includes('\n@@ ') && differsByOpenShiftSource(recorded, fresh),
  },
  {
    reason: "The committed recording is of OpenShift's build, which lets anyone read `/.well-known`.",
    applies: (recorded, fresh) => fresh === '' && recorded.includes('"/.well-known/*"'),
  },
  {
    reason: "The committed recording's server left etcd out of its readiness checks.",
    applies: (recorded, fresh) => recorded === '' && /^\[\+\]etcd(-readiness)? ok$/.test(fresh),
  },
  {
    reason: 'This etcd is too old for streaming lists. Record with etcd 3.5.13 or later before you copy the recordings.',
    applies: (_, fresh) => fresh.includes('storage feature RequestWatchProgress is disabled'),
  },
  {
    reason: 'The age of a fixed date depends on the day of the recording. The new recording accepts any age.',
    applies: (recorded, fresh) => recorded.replace(AGE_IN_CELL, '<age>') === fresh,
  },
];

const textOf = (value: unknown): string => (typeof value === 'string' ? value : (JSON.stringify(value) ?? ''));

export function setUpReasonOf(difference: FieldDifference): string | undefined {
  const [recorded, fresh] = [textOf(difference.recorded), textOf(difference.new)];
  return recorded === fresh ? undefined : RULES.find(({ applies }) => applies(recorded, fresh))?.reason;
}
