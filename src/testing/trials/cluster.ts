// A cluster with one applied file, on which trials are run as the page runs them.
import type { Query } from '#protocol/index.ts';
import type { ProjectCheck, ReviewAnswer } from '#protocol/review.ts';
import type { CureVerdict, TrialAnswer, TrialCureAnswer, TrialPlan, TrialReport, TrialSettings } from '#protocol/trials.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { exampleText } from '../examples.ts';
import { StoryPlayer, apply } from '../story.ts';

export interface FinishedRun {
  readonly plan: TrialPlan;
  readonly reports: readonly TrialReport[];
}

export class TrialCluster extends StoryPlayer {
  constructor(text: string, seed = DEFAULT_CONFIG.seed) {
    super({ ...DEFAULT_CONFIG, seed });
    if (text.includes('kind: Ingress')) this.run(apply(exampleText('ingressController')));
    this.run(apply(text));
  }

  run(input: Parameters<StoryPlayer['submitInput']>[0]): void {
    this.submitInput(input);
    this.move('result');
  }

  runTrials(settings: TrialSettings = {}): FinishedRun {
    const plan = this.ask({ type: 'trialPlan', ...settings }) as TrialPlan;
    const answers = plan.trials.map((_, index) => this.ask({ type: 'trial', run: plan.run, index }) as TrialAnswer);
    return { plan, reports: answers.flatMap(({ report }) => report ?? []) };
  }

  checkCure({ plan }: FinishedRun, index: number): CureVerdict {
    for (;;) {
      const { verdict } = this.ask({ type: 'trialCure', run: plan.run, index }) as TrialCureAnswer;
      if (verdict) return verdict;
    }
  }

  judge(...checks: ProjectCheck[]): readonly string[] {
    const { judgements } = this.ask({ type: 'review', checks }) as ReviewAnswer;
    return judgements.map(({ verdict, reason }) => `${verdict} ${reason.code}`);
  }

  private ask(query: Query): unknown {
    return this.host.handle({ type: 'query', query });
  }
}
