// Generates a scheduling question from its number. The default profile decides it.
import { Prng } from '#lib/base/prng.ts';
import { identityTieBreaker } from '#lib/base/tie-breaker.ts';
import type { FoundAttempt, GameTopic, GeneratedRoundAnswer, GeneratedRoundQuery } from '#protocol/index.ts';
import { SchedulerCache } from '#sim/scheduler/cache.ts';
import type { Attempt } from '#sim/scheduler/framework/attempt.ts';
import { ObjectListers } from '#sim/scheduler/listers.ts';
import { Nominator } from '#sim/scheduler/nominator.ts';
import { podInfoOf } from '#sim/scheduler/pod-info.ts';
import { defaultFramework } from '#sim/scheduler/profile.ts';
import { schedulePod } from '#sim/scheduler/schedule-pod.ts';
import { nodesOf, placementConstraints } from '../attempt-facts.ts';
import { DRAW_CLUSTER, type PracticeCluster } from './clusters.ts';

/** About one cluster in two is worth asking about. */
const MAX_DRAWS = 200;

/** A question needs a right answer, and a wrong one that is plausible. */
const IS_WORTH_ASKING: Readonly<Record<GameTopic, (attempt: Attempt) => boolean>> = {
  filter: ({ feasibleNodes, evaluatedNodes }) => feasibleNodes > 0 && feasibleNodes < evaluatedNodes,
  score: ({ feasibleNodes, tied }) => feasibleNodes > 1 && tied < feasibleNodes,
  preempt: ({ preemption }) => (preemption?.detail?.candidates.length ?? 0) > 1,
};

function decide({ nodes, residents, pod }: PracticeCluster): FoundAttempt {
  const cache = new SchedulerCache();
  for (const node of nodes) cache.setNode(node);
  for (const resident of residents) cache.setPod(resident);

  const framework = defaultFramework();
  const info = podInfoOf(pod);
  const attempt = schedulePod({
    framework,
    handle: { cache, nominated: new Nominator(), listers: new ObjectListers(), unixUs: 0 },
    pod: info,
    tieBreaker: identityTieBreaker(info.name),
    startNodeIndex: 0,
    percentageOfNodesToScore: 100,
    detail: true,
  });

  return {
    atUs: 0,
    pod,
    attempt,
    attempts: 1,
    wokenBy: '',
    backoff: 'none',
    nodes: nodesOf({ cache }, pod),
    requests: { cpu: info.requests.get('cpu'), memory: info.requests.get('memory') },
    asks: placementConstraints(pod),
    profile: framework.schedulerName,
    filters: framework.filter.map(({ plugin }) => plugin.name),
    weights: Object.fromEntries(framework.score.map(({ plugin, weight }) => [plugin.name, weight])),
  };
}

/** Draws clusters until one makes a question. It neither reads nor changes the session. */
export function generatedRoundAnswer(query: GeneratedRoundQuery): GeneratedRoundAnswer {
  const { topic, number } = query;
  const random = Prng.stream(number, `round-${topic}`);
  for (let draw = 0; draw < MAX_DRAWS; draw++) {
    const found = decide(DRAW_CLUSTER[topic](random));
    if (IS_WORTH_ASKING[topic](found.attempt)) return { ...query, found };
  }
  throw new Error(`no cluster suits round ${number} of the topic ${topic}`);
}
