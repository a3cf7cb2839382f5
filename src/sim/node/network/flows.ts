// Passes the number of endpoints in a node's rules on to the server of a sampled request.
import { withFlowSharedBy } from '../../net/flow.ts';
import type { RawHttpRequest } from '../../wire/http.ts';
import type { Step } from './routes.ts';

export function withEndpointCount(request: RawHttpRequest | undefined, steps: readonly Step[]): RawHttpRequest | undefined {
  if (!request?.sample || request.sample.isNodeLocal) return request;
  const count = steps.findLast(({ code }) => code === 'endpointChosen')?.params['count'];
  return typeof count === 'number' ? withFlowSharedBy(request, count) : request;
}
