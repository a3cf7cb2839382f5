import type { Finding } from '#protocol/diagnosis.ts';
import type { PlacementFlaw } from '#protocol/index.ts';
import type { Judgement } from '#protocol/review.ts';

/** The ends of a connection that have a sentence. */
export const CONNECTION_OBSERVATIONS = [
  'open',
  'closed',
  'otherPod',
  'noClient',
  'nameUnknown',
  'nameDenied',
  'routeDenied',
  'routeUnknown',
  'servicePortUnknown',
  'endpointMissing',
] as const;

/** The state that a condition found in the cluster. Each code has a sentence under `finding` in the lesson texts. */
export interface Observation {
  readonly code:
    | (typeof CONNECTION_OBSERVATIONS)[number]
    | 'notYet'
    | 'later'
    | 'podPrints'
    | 'podSilent'
    | 'permitted'
    | 'permittedEverywhere'
    | 'noOtherPermission'
    | 'noStoppedNode'
    | 'survivor'
    | 'noSurvivor'
    | 'atRest'
    | 'noObject'
    | 'objects'
    | 'field'
    | 'unset'
    | 'runsWith'
    | 'cgroupFile'
    | 'podNotReady'
    | 'stillThere'
    | 'unknownKind'
    | 'notThere'
    | 'notInNamespace'
    | 'elsewhere'
    | 'noneYet'
    | 'readyPods'
    | 'onNode'
    | 'noNode'
    | 'noNodeFits'
    | 'phase'
    | 'nodeReady'
    | 'nodeNotReady'
    | 'prints'
    | 'silent'
    | 'fails'
    | 'otherCommand'
    | 'commandPrinted'
    | 'commandSilent'
    | 'commandRunning'
    | 'commandInShell'
    | 'noCommand'
    | 'noAnswer'
    | 'otherAnswer'
    | 'noFault'
    | 'eventsAhead'
    | 'failedLate'
    | 'noSeat'
    | 'inSeat'
    | 'leftSeat'
    | 'seatMistakes'
    | 'seatDone'
    | 'noRequest'
    | 'otherRequest'
    | 'noVisit'
    | 'otherVisit'
    | 'failedVisit'
    | 'noVisitors'
    | 'fewVisits'
    | 'allGet'
    | 'someGet'
    | 'emptyPage'
    | 'allFail'
    | 'someFail'
    | 'failedInTask'
    | 'noneFailedInTask'
    | 'judged'
    | 'noTrial'
    | 'trialsPassed'
    | PlacementFlaw['code']
    | 'visitors';
  readonly params?: Readonly<Record<string, string | number>>;
  /** The object that does not work. The page adds the cause from the diagnosis. */
  readonly objectKey?: string | undefined;
  /** For `judged`: the reason in full, whose texts load on first use. */
  readonly judgement?: Judgement;
  /** Set if the state is that of a test's copy, and not of the student's cluster. It has the diagnosis of the object in that copy. */
  readonly test?: { readonly diagnosis: Finding | undefined };
}

const EXCERPT_MAX = 120;

/** Shortens a value or an output to one line. */
export function excerpt(text: string, max = EXCERPT_MAX): string {
  const line = text.trim().replaceAll(/\s+/g, ' ');
  return line.length > max ? `${line.slice(0, max)}…` : line;
}
