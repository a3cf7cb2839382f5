// Joins the notes on what the simulator has guessed, so that a large application does not get one for each workload.
import type { Finding } from '#protocol/diagnosis.ts';
import { isGuessCause } from '#protocol/root-causes.ts';

/** Whether a finding is a guess about a workload that runs. It has no line, and stops nothing. */
export function isGuessNote({ verdict, cause, symptom, fields }: Finding): boolean {
  return verdict === 'notSimulated' && !symptom && fields.length === 0 && cause !== undefined && isGuessCause(cause);
}

/** Keeps the first such note, and lists the subjects of the others in its `affected`. The inspector still shows each workload's own. */
export function withOneGuessNote(findings: readonly Finding[]): readonly Finding[] {
  const [first, ...others] = findings.filter(isGuessNote);
  if (!first || others.length === 0) return findings;

  const joined = { ...first, affected: others.map(({ subject }) => subject) };
  return findings.filter((each) => !others.includes(each)).map((each) => (each === first ? joined : each));
}
