// The events of the moves in a seat that leave no record of their own. A creation, a deletion, a pull and a start have one.
import type { CauseStop, ClusterCause } from '#protocol/cluster-cause.ts';
import { keyOf } from '#sim/api/meta.ts';
import { podTarget } from '../../reading/cause/candidate.ts';
import type { CauseSources } from '../../reading/cause/choose.ts';
import { API_SERVER, SCHEDULER } from '../../reading/cause/route.ts';
import type { ScopedPod } from '../../reading/lanes/scope.ts';
import { type RecordedTurn, seatIn } from '../../reading/seat.ts';
import type { TimedEvent } from './timed-event.ts';

type Act = Pick<ClusterCause, 'kind' | 'actor' | 'deed' | 'route'> & Partial<Pick<ClusterCause, 'tone' | 'detail'>>;

const CONFLICT = { tone: 'bad', detail: { code: 'refused', params: { statusCode: 409 } } } as const;

function actOf({ request, verdict, position }: RecordedTurn, pod: ScopedPod): Act | undefined {
  const { nodeName = '', volumes = [] } = pod.write.object.spec ?? {};
  const kubelet: CauseStop = { type: 'kubelet', node: nodeName };
  const asScheduler = { kind: 'schedule', actor: { type: 'scheduler' }, route: [SCHEDULER, API_SERVER] } as const;
  const asKubelet = { kind: 'start', actor: { type: 'kubelet' }, route: [kubelet, { type: 'pod', uid: pod.uid }] } as const;

  switch (request?.type) {
    case 'bind': {
      const deed = { code: 'place', params: { node: request.node } } as const;
      return verdict.code === 'boundAgain'
        ? { ...asScheduler, deed, ...CONFLICT }
        : { ...asScheduler, deed, route: [SCHEDULER, API_SERVER, kubelet] };
    }
    case 'leavePending':
      return { ...asScheduler, deed: { code: 'findNoNode' }, tone: 'warn' };
    case 'mount':
      // The mount of a disk has its own event.
      return volumes.some((each) => each.persistentVolumeClaim) ? undefined : { ...asKubelet, deed: { code: 'mountVolumes' } };
    case 'sandbox':
      return { ...asKubelet, deed: { code: 'createSandbox' }, tone: verdict.isMistake ? 'bad' : 'now' };
    case 'start':
      return verdict.isMistake && !pod.life.acts.after(position) ? { ...asKubelet, deed: { code: 'failToStart' }, tone: 'bad' } : undefined;
    case 'report':
      return { ...asKubelet, deed: { code: 'reportStatus' }, route: [kubelet, API_SERVER] };
    default:
      return undefined;
  }
}

export function seatEvents({ kernel, scope, pods }: CauseSources): readonly TimedEvent[] {
  const { from, to } = scope.span;
  const turns = seatIn(kernel)?.turns.filter(({ position }) => position >= from.position && position < to.position) ?? [];

  return turns.flatMap((turn) => {
    const pod = pods.findLast(({ write }) => keyOf(write.object) === turn.request?.key);
    const act = pod && actOf(turn, pod);
    if (!pod || !act) return [];

    // A request to the API server takes effect when the pod is stored.
    const stored = act.route.includes(API_SERVER) ? pod.life.versions.after(turn.position)?.position : undefined;
    const position = stored !== undefined && stored <= to.position ? stored : turn.position + 1;
    return { cause: { tone: 'now', ...act, target: podTarget(pod), messageIds: [] }, position, pod };
  });
}
