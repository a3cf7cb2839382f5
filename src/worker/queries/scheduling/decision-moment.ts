import type { AttemptMoment } from '../../reading/moments.ts';

/** The data for drawing a scheduling attempt, which need not have happened in the session. */
export interface DecisionMoment extends Omit<AttemptMoment, 'messageId' | 'explanation'> {
  readonly explanation: Pick<AttemptMoment['explanation'], 'attempts' | 'wokenBy' | 'backoff'>;
}
