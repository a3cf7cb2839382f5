// Judges the checks that need trials.
import type { Judgement, ProjectCheck, Reason } from '../../../protocol/review.ts';
import { NORMAL_WEAKNESSES } from '../../../protocol/trials.ts';
import type { TrialKind, TrialObstacle, TrialReport, TrialsAnswer, WeaknessCode } from '../../../protocol/trials.ts';
import type { Application } from './application.ts';
import { judgeData } from './data.ts';
import { doubtAbout, judgeFindings, met, undecided, worstOf } from './judgements.ts';
import { judgeProblems } from './works.ts';

/** These lose a database's records, which the check of the data counts. Its only pod costs visits in any update. */
const OF_DATA: ReadonlySet<WeaknessCode | undefined> = new Set(['dataNotKept', 'dataMount', 'dataOnNode'] as const);

/** Data that is on no claim is lost without a trial, so only a claim has to prove itself. */
export function trialKindsFor(application: Application, checks: readonly ProjectCheck[]): readonly TrialKind[] {
  const provesData = checks.includes('data') && judgeData(application).reason.code === 'dataOnClaim';
  return [...(provesData ? (['deletePod'] as const) : []), ...checks.filter((check) => check === 'update' || check === 'drain')];
}

/** Without an obstacle, returns undefined unless a workload was refused, in which case the trials saw only a part of the application. */
function judgeObstacle(application: Application, obstacle: TrialObstacle | undefined): Judgement | undefined {
  if (!obstacle && !application.workloads.some(({ isRefused }) => isRefused)) return undefined;

  const ofFinding = obstacle?.code === 'finding' ? judgeFindings(application.examination, [obstacle.finding]) : undefined;
  const judgement = ofFinding ?? judgeProblems(application);
  // If nothing in the project explains it, it may be a limit of the stand-ins.
  if (judgement.verdict === 'met') return undecided({ code: 'noVisits', params: {} });
  return judgement.reason.code === 'cause' ? { ...judgement, reason: { code: 'doesNotRun', params: {} } } : judgement;
}

function doubtAboutCause({ examination }: Application, { cause }: TrialReport): Reason | undefined {
  const weakness = cause?.weakness;
  switch (weakness?.code) {
    case 'killedWhileStarting':
      return { code: 'assumedStart', params: {} };
    case 'noRoom':
      return { code: 'ownCluster', params: {} };
    case 'finding':
      return doubtAbout(examination, weakness.finding);
    case 'unexplained':
    case undefined:
      return { code: 'unexplained', params: {} };
    default:
      return undefined;
  }
}

function judgeHarm(application: Application, harmful: readonly TrialReport[]): Judgement | undefined {
  const judgements = harmful.map((report): Judgement => {
    const { kind, target, cause } = report;
    const doubt = doubtAboutCause(application, report);
    return {
      verdict: doubt ? 'undecided' : 'missed',
      reason: doubt ?? { code: 'cause', params: {} },
      trial: { kind, target },
      ...(cause && { weakness: cause.weakness, fields: cause.fields }),
    };
  });
  return worstOf(judgements);
}

export function judgeDataSurvival(application: Application, trials: TrialsAnswer | undefined): Judgement {
  const ofPlaces = judgeData(application);
  const { reason } = ofPlaces;
  const tried = trials?.reports.filter(({ kind, records }) => kind === 'deletePod' && records !== undefined) ?? [];
  if (reason.code !== 'dataOnClaim' || tried.length === 0) return ofPlaces;

  const losses = tried.filter(({ dataLost }) => dataLost);
  return judgeHarm(application, losses) ?? met({ code: 'dataKept', params: reason.params });
}

function losesRequests({ kind, result, cause, visits, isStuck }: TrialReport): boolean {
  const code = cause?.weakness.code;
  const isExcused = code !== undefined && (NORMAL_WEAKNESSES.has(code) || OF_DATA.has(code));
  return kind === 'update' && result !== 'unharmed' && !isExcused && (visits.failed > 0 || isStuck);
}

export function judgeUpdates(application: Application, { plan, reports }: TrialsAnswer): Judgement {
  const fault = judgeObstacle(application, plan.obstacle) ?? judgeHarm(application, reports.filter(losesRequests));
  if (fault) return fault;
  if (plan.entrances.length === 0) return undecided({ code: 'noVisits', params: {} });

  const names = plan.leftOut.flatMap(({ kind, name }) => (kind === 'Node' ? [] : name)).join(', ');
  return names === '' ? met({ code: 'updateHarmless', params: {} }) : undecided({ code: 'leftOut', params: { names } });
}

export function judgeDrains(application: Application, { plan, reports }: TrialsAnswer): Judgement {
  const failed = reports.filter(({ kind, result }) => kind === 'drain' && result === 'failed');
  return judgeObstacle(application, plan.obstacle) ?? judgeHarm(application, failed) ?? met({ code: 'drainRecovered', params: {} });
}
