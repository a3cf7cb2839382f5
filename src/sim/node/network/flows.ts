// Tells the server of a sampled request how many endpoints the node's rules list.
import { withFlowSharedBy } from '../../net/flow.ts';
import type { RawHttpRequest } from '../../wire/http.ts';
import type { Step } from './routes.ts';

export function withEndpointCount(request: RawHttpRequest | undefined, steps: readonly Step[]): RawHttpRequest | undefined {
  if (!request?.sample || request.sample.isNodeLocal) return request;
  const count = steps.findLast(({ code }) => code === 'endpointChosen')?.params['count'];
  return typeof count === 'number' ? withFlowSharedBy(request, count) : request;
}
