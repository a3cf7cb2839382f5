// Finds the commands that are about a change while it is under way. The cluster would have settled before a reader could type them.
import type { Command, Sheet, Step } from './sheet.ts';

export interface Follower {
  readonly step: Step<Command>;
  /** The time between the change's answer and this command. */
  readonly delayUs: number;
}

const CHANGES =
  /\s(?:apply|create|replace|run|set|scale|delete|patch|label|taint|rollout (?:undo|restart|resume)|install|upgrade|rollback)\s/;
/** Such a command changes nothing, or keeps the prompt until its work is done. */
const IS_NO_BRIEF_CHANGE = /--dry-run|--wait(?!=false)|\s(?:-it?|-ti|--stdin|--rm|exec)\b/;
const WATCHES = /^watch |\srollout status\s|\sget\s.*\s(?:-w|--watch(?:-only|=true)?)(?!\S)|\sget (?:-w|--watch)\s/;
const PASSING_STATUS = /\s(?:Terminating|ContainerCreating|PodInitializing|Init:\d+\/\d+)\s/;
/** A pod may be Pending, and a Deployment incomplete, for good. Within the first seconds, that is only on the way. */
const YOUNG_AND_INCOMPLETE = /\s(?:Pending|(\d+)\/(?!\1\s)\d+)\s.*\s[0-5]s(?!\S)/;
/** The controllers have acted by then, and no container has started or stopped. */
const READ_DELAY_US = 150_000;

export const showsPassingState = (printed: string): boolean => PASSING_STATUS.test(printed) || YOUNG_AND_INCOMPLETE.test(printed);

export const isWatch = (text: string): boolean => WATCHES.test(text);

function isBriefChange({ text, edit }: Command): boolean {
  const head = text.split('<<', 1).join().replaceAll('\\\n', ' ') + (/<<.*/.exec(text)?.[0] ?? '');
  return !edit && /\b(?:kubectl|k\w{0,3}|helm)\s/.test(head) && CHANGES.test(head) && !IS_NO_BRIEF_CHANGE.test(head) && !isWatch(head);
}

/** Returns the step that starts together with a change: a watch, a `rollout status`, or a read that the author shows in a passing state. */
export function followerOf({ steps }: Sheet, change: Step): Follower | undefined {
  const step = steps[change.index + 1];
  if (change.kind !== 'command' || step?.kind !== 'command' || !isBriefChange(change)) return undefined;

  if (isWatch(step.text)) return { step, delayUs: 0 };
  return /\sget\s/.test(step.text) && showsPassingState(step.printed) ? { step, delayUs: READ_DELAY_US } : undefined;
}
