// Goal: a connection would reach a pod that listens, or would be blocked by a NetworkPolicy.
// The route is worked out from the objects, as if kube-proxy and DNS were up to date. The goal must hold for every running client pod,
// whichever endpoint the connection reaches.
import type { ConnectionAnswer } from '#protocol/index.ts';
import type { SpecOf } from '../format/condition-schemas.ts';
import { CONNECTION_OBSERVATIONS } from './observation.ts';
import { type Evidence, defineGoal } from './kind.ts';

const endIn = ({ answers: [answer] }: Evidence): ConnectionAnswer | undefined => (answer?.type === 'connection' ? answer : undefined);
const wantedEnds = (blocked: boolean | undefined): readonly string[] => (blocked ? ['routeDenied', 'nameDenied'] : ['open']);

export const connects = defineGoal<SpecOf<'connects'>>({
  queries: ({ from, namespace, to, port, reaches, blocked }) => [
    { type: 'connection', from, namespace, host: to, port, reaches, wanted: wantedEnds(blocked) },
  ],
  holds: ({ blocked }, evidence) => wantedEnds(blocked).includes(endIn(evidence)?.code ?? ''),
  finding({ namespace, to, port, reaches }, evidence) {
    const end = endIn(evidence);
    const service = end?.params['service'];
    return {
      code: CONNECTION_OBSERVATIONS.find((code) => code === end?.code) ?? 'routeUnknown',
      params: { port, ...(reaches && { reaches }), ...end?.params },
      ...(end?.code === 'endpointMissing' && { objectKey: `services/${to?.split('.')[1] ?? namespace}/${service}` }),
    };
  },
});
