// Shortens the names and statuses on cards. Every omission leaves an ellipsis.

/** A ReplicaSet's template hash or a CronJob's scheduled minute, before a pod's random suffix. */
const HASH = /-(?:[4-9bcdf]{6,10}|\d{8})(?=-[b-df-hj-np-tv-xz24-9]{5}(?![\w-]))/g;

/** A generated name has at most 63 characters, so the dash before the suffix of a long one may be gone. */
const SUFFIX = /(?<=-|^.{58})[b-df-hj-np-tv-xz24-9]{5}$/;

/** Wider than nearly every random suffix. */
const WIDE_SUFFIX = 'wwddd';

const ORDINAL = /-\d{1,3}$/;

/** A card is never sized for less of a name than this many letters, unless its view gives it a fixed size. */
export const LEAST_LETTERS = 20;

/** A pod's name keeps its whole suffix only beside this many letters of the application's name. */
const LETTERS_BEFORE_SUFFIX = 12;

const LEAST_SUFFIX_LETTERS = 2;

/** Tells whether a text fits into the room that it has. */
export type Fits = (text: string) => boolean;

export const inLetters =
  (letters: number): Fits =>
  (text) =>
    text.length <= letters;

/** Returns the length of a text in Latin letters. A Chinese character takes the room of two. */
export const lettersIn = (text: string): number => text.length + (text.match(/\p{Script=Han}/gu)?.length ?? 0);

/** Elides the hash in a pod's name, or in the pod names in a text: `web-7867c9d5f-9dw7x` becomes `web-…-9dw7x`. */
export const shortPodName = (name: string): string => name.replace(HASH, '-…');

/** Returns a name that takes the same room for all pods of one ReplicaSet, so that they are shortened alike. */
export const siblingName = (name: string): string => name.replace(SUFFIX, WIDE_SUFFIX);

/** Returns the longest start of a text that fits together with an ellipsis and `end`. */
function startThatFits(text: string, end: string, fits: Fits): string {
  let start = text;
  while (start.length > 1 && !fits(`${start}…${end}`)) start = start.slice(0, -1);
  return start;
}

/** Shortens a name in its middle, because related names share either their start or their end: `my-release-sh…t-worker`. */
export function fittedName(name: string, fits: Fits): string {
  if (fits(name)) return name;

  const shortened = (kept: number): string => {
    const endLength = kept < 8 ? 0 : Math.floor(kept * 0.4);
    return `${name.slice(0, kept - endLength)}…${name.slice(name.length - endLength)}`;
  };
  let kept = name.length - 1;
  while (kept > 1 && !fits(shortened(kept))) kept--;
  return shortened(kept);
}

/**
 * Returns the longest form of a pod's name that fits. An ellipsis replaces the hash first, then the end of a long application name, then
 * the start of the random suffix, and then more of the application's name. An ordinal and the end of a suffix stay, so that siblings differ.
 */
export function fittedPodName(name: string, fits: Fits): string {
  const suffix = SUFFIX.exec(name)?.[0] ?? '';
  const ordinal = ORDINAL.exec(name)?.[0] ?? '';
  if (!suffix && !ordinal) return fittedName(name, fits);

  const fitsSiblings: Fits = (text) => fits(text) && (!suffix || fits(text.slice(0, -suffix.length) + WIDE_SUFFIX));
  const short = shortPodName(name);
  const whole = [name, short, short.replace('-…-', '…')].find(fitsSiblings);
  if (whole !== undefined) return whole;

  const application = name.replace(HASH, '').slice(0, -(suffix || ordinal).length);
  const beforeSuffix = suffix && startThatFits(application, suffix, fitsSiblings);
  if (beforeSuffix.length >= LETTERS_BEFORE_SUFFIX) return `${beforeSuffix}…${suffix}`;

  if (!suffix) return `${startThatFits(application, ordinal, fits)}…${ordinal}`;

  const start = startThatFits(application.replace(/-$/, ''), WIDE_SUFFIX.slice(0, LEAST_SUFFIX_LETTERS), fits);
  return `${start}…${suffix.slice(-LEAST_SUFFIX_LETTERS)}`;
}

/** Drops whole words from the start of a status, as in `…ConfigError`. If its last two do not fit, `phase` takes its place. */
export function fittedStatus(status: string, phase: string, fits: Fits): string {
  const words = status.split(/(?<=[a-z:])(?=[A-Z])/);
  const ends = words.slice(1, -1).map((_, index) => `…${words.slice(index + 1).join('')}`);
  return [status, ...ends].find(fits) ?? phase;
}

/** Shortens a revision's badge. The end of a long tag, such as a commit, tells it from the others. */
export const shortTag = (tag: string): string => fittedName(tag, inLetters(14));

/** Returns the form of a name for which its card asks room. */
export const leastName = (name: string): string => fittedName(name, inLetters(LEAST_LETTERS));

export function leastPodName(name: string): string {
  const short = shortPodName(siblingName(name));
  return short.length <= LEAST_LETTERS ? short : fittedPodName(siblingName(name), inLetters(LEAST_LETTERS));
}

/** A provisioned volume is named after its claim's UID, of which the first group is kept: `pvc-27de0303…`. */
export const shortVolumeName = (name: string): string => name.replace(/^(pvc-[\da-f]{8})-[\da-f-]{27}$/, '$1…');
