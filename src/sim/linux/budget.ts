// The bounds of one evaluation of a process. A step is a command, a round of a loop, or some hundred characters of output.
//
// All loops of an evaluation spend one budget. When it is used up, a timer resumes the process from its saved frames
// (src/lib/shell/frames.ts). `$( )` and `xargs` save no frames, so they are given up with a message if they run too long.

export interface Limits {
  /** An evaluation stops at the first of these that it passes beyond the present. The process goes on when that moment has come. */
  readonly stepsAhead: number;
  readonly horizonUs: number;
  readonly fileEventsAhead: number;
  /** The most steps between two places at which a process can be resumed. A command that needs more is given up. */
  readonly stepsInOnePiece: number;
  /** The last resort: the most steps of one evaluation, those that catch up with the present included. */
  readonly stepsInAll: number;
  /** A connection counts as this many steps of a piece, because each response repeats the piece's evaluation. */
  readonly stepsOfDial: number;
  readonly runningJobs: number;
}

export const LIMITS: Limits = {
  stepsAhead: 4_000,
  horizonUs: 3_600_000_000,
  fileEventsAhead: 200,
  stepsInOnePiece: 150_000,
  stepsInAll: 1_000_000,
  stepsOfDial: 250,
  runningJobs: 500,
};

export const CHARACTERS_IN_STEP = 500;

/** After a burst of free steps, each takes at least this long. So the cost of a process grows no faster than virtual time. */
const STEP_US = 1_000;
const BURST_US = 100_000 * STEP_US;

export class StepBudget {
  /** All steps of this evaluation. */
  spent = 0;
  /** The steps that this evaluation may still take beyond the present. */
  leftAhead: number;
  /** The steps since the last place at which the process could be resumed. */
  inPiece = 0;
  /** The time at which all steps so far would have ended if each took STEP_US. */
  paidUntilUs = -BURST_US;
  private readonly stepsAhead: number;

  constructor(stepsAhead: number) {
    this.leftAhead = this.stepsAhead = stepsAhead;
  }

  spend(steps: number, nowUs: number, isAhead: boolean): void {
    this.spent += steps;
    this.inPiece += steps;
    if (isAhead) this.leftAhead -= steps;
    this.paidUntilUs = Math.max(this.paidUntilUs, nowUs - BURST_US) + steps * STEP_US;
  }

  /** Counts the steps of a background job, which has had a budget of its own. */
  addJob(job: StepBudget): void {
    this.spent += job.spent;
    this.leftAhead -= job.stepsAhead - job.leftAhead;
  }

  /** A long piece is repeated by every evaluation, so each goes twice as far as the one before. */
  get isUsedUp(): boolean {
    return this.leftAhead <= 0 && this.stepsAhead - this.leftAhead >= this.inPiece / 2;
  }
}
