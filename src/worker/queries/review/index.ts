// Answers the review of the user's application.
import type { Judgement, ProjectCheck, ReviewAnswer, ReviewQuery } from '../../../protocol/review.ts';
import type { TrialKind, TrialsAnswer } from '../../../protocol/trials.ts';
import type { Session } from '../../../sim/session.ts';
import { Diagnosis } from '../../diagnosis/diagnosis.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import type { Picture } from '../../reading/picture.ts';
import { fieldOrigins } from '../releases/origins.ts';
import { trialQueries } from '../trials/lazy-modules.ts';
import { Application } from './application.ts';
import { judgeCommands } from './applies.ts';
import { judgeProbes, judgeResources } from './containers.ts';
import { judgeAutoscaler, judgeIngress, judgeNamespace, judgePolicies } from './objects.ts';
import { judgePasswords, judgeSettings } from './settings.ts';
import { judgeDataSurvival, judgeDrains, judgeUpdates, trialKindsFor } from './survival.ts';
import { judgeProblems, judgeReach, judgeReady, withoutWorkloads } from './works.ts';

type Judge = (application: Application) => Judgement;

function playTrials(session: Session, picture: Picture, kinds: readonly TrialKind[]): TrialsAnswer {
  return trialQueries.get().trialAnswer(session, picture, { type: 'trials', kinds }) as TrialsAnswer;
}

export function reviewAnswer(session: Session, picture: Picture, { checks, minReady = 1, manifests = [] }: ReviewQuery): ReviewAnswer {
  const diagnosis = new Diagnosis(new ClusterReader(session.kernel), 'atRest');
  const application = new Application(diagnosis, manifests);

  // All checks share one run of the trials.
  const kinds = trialKindsFor(application, checks);
  let played: TrialsAnswer | undefined;
  const trials = (): TrialsAnswer => (played ??= playTrials(session, picture, kinds));

  const judges: Readonly<Record<ProjectCheck, Judge>> = {
    applies: () => diagnosis.once(judgeCommands),
    ready: () => judgeReady(application, minReady),
    noProblem: judgeProblems,
    reachable: judgeReach,
    namespace: judgeNamespace,
    probes: judgeProbes,
    resources: judgeResources,
    secrets: judgePasswords,
    configMap: judgeSettings,
    ingress: judgeIngress,
    autoscaler: judgeAutoscaler,
    networkPolicy: judgePolicies,
    data: () => judgeDataSurvival(application, kinds.includes('deletePod') ? trials() : undefined),
    update: () => judgeUpdates(application, trials()),
    drain: () => judgeDrains(application, trials()),
  };

  const judgements = checks.map((check): Judgement => {
    const isEmpty = check !== 'applies' && application.workloads.length === 0;
    const judgement = isEmpty ? withoutWorkloads(application) : judges[check](application);
    const origins = fieldOrigins(judgement.fields ?? [], session.kernel, picture);
    return origins.length > 0 ? { ...judgement, origins } : judgement;
  });
  return { type: 'review', judgements };
}
