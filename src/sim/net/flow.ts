// Sampled requests, each of which stands for many requests of a steady flow.
import type { RawHttpRequest } from '../wire/http.ts';

/** Records on a sampled request how many endpoints share its flow. Other requests are returned unchanged. */
export function withFlowSharedBy(request: RawHttpRequest, sharedBy: number): RawHttpRequest {
  return request.sample ? { ...request, sample: { ...request.sample, sharedBy } } : request;
}
