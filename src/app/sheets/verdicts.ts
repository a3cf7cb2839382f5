// Judges what a sheet's command has printed.
import {
  DOES_NOT_SIMULATE,
  HELM_DOES_NOT_SIMULATE,
  IS_NOT_SIMULATED,
  NO_STAND_IN_CHART,
  NOT_SIMULATED_BECAUSE,
  RESOLVES_NO_NAMES,
} from '#lib/kubernetes/messages/phrases.ts';
import { EXIT_CODE_INTERRUPTED, type ProgramOutput } from '#app/terminal/output.ts';

export interface Failure {
  /** `expected`: the sheet shows the same error, so the author means it to happen. */
  readonly verdict: 'fails' | 'notSimulated' | 'expected';
  /** Empty if the command has printed nothing. */
  readonly message: string;
}

const LIMIT = new RegExp(
  [DOES_NOT_SIMULATE, IS_NOT_SIMULATED, NOT_SIMULATED_BECAUSE, RESOLVES_NO_NAMES, NO_STAND_IN_CHART, HELM_DOES_NOT_SIMULATE].join('|'),
);
/** The kinds of error that an author may provoke on purpose. */
const ERROR_KINDS = [
  /forbidden/i,
  /not ?found/i,
  /already ?exists/i,
  /is invalid|immutable/i,
  /timed? ?out/i,
  /refused/i,
  /denied|read-only/i,
  /cannot evict|cannot delete/i,
  /no such file/i,
  /unknown (?:shorthand )?flag/i,
  /unknown command/i,
];
/** kubectl exec and kubectl run add only this to what the container's program has printed: `pod default/box terminated (Error)`. */
const CONTAINER_ENDED = /^command terminated|\bpod \S+ terminated \(/;
const MESSAGE_LINES_MAX = 4;
const MESSAGE_MAX = 600;

/** `printed` is the output that the sheet shows for the command. */
export function failureOf(output: string, printed: string, isSkipped = false): Failure {
  const lines = output.trim().split('\n');
  const firstError = lines.findIndex((line) => /error/i.test(line));
  const message = lines
    .slice(firstError < 0 ? -MESSAGE_LINES_MAX : firstError)
    .slice(0, MESSAGE_LINES_MAX)
    .join('\n')
    .slice(0, MESSAGE_MAX);

  if (isSkipped || LIMIT.test(output)) return { verdict: 'notSimulated', message };

  const isSameLine = firstError >= 0 && printed.includes(lines[firstError]?.trim() ?? '');
  const isSameKind = ERROR_KINDS.some((kind) => kind.test(output) && kind.test(printed));
  return { verdict: isSameLine || isSameKind ? 'expected' : 'fails', message };
}

/** Returns undefined if a line has worked. An exit code with an answer, like the "no" of `kubectl auth can-i`, is no failure. */
export function failureOfLine(outputs: readonly ProgramOutput[], printed: string): Failure | undefined {
  const hasFailed = ({ exitCode }: ProgramOutput): boolean => Boolean(exitCode) && exitCode !== EXIT_CODE_INTERRUPTED;
  const hasError = ({ stderr }: ProgramOutput): boolean => /^(?!Warning:)./m.test(stderr);

  // A command in `$( )` leaves only its message.
  const hasFailedInside = ({ stderr }: ProgramOutput): boolean => /^(?:Error from server|error:)/m.test(stderr);

  const failing = outputs.find((output) => (hasFailed(output) && hasError(output)) || hasFailedInside(output));
  if (failing) {
    const text = CONTAINER_ENDED.test(failing.stderr) ? failing.stdout + failing.stderr : failing.stderr;
    return failureOf(text, printed, failing.isSkipped);
  }

  const skipped = outputs.find(({ isSkipped }) => isSkipped);
  if (skipped) return failureOf(skipped.stdout + skipped.stderr, printed, true);

  const last = outputs.at(-1);
  return last && hasFailed(last) && last.stdout === '' ? { verdict: 'fails', message: '' } : undefined;
}
