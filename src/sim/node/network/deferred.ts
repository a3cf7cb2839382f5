// The connections of pods, and the listings of kube-proxy.
export { listRules } from '../kube-proxy/listings.ts';
export { formatApiError, formatApiResponse, identityOf, plainHttpError, specOf, translateRequest } from './api-calls.ts';
export { ATTEMPT_US, afterAnswer, afterTimeout, beginLookup, externalDnsAnswer, unresolvedRoute } from './lookups.ts';
export { loopbackRoute, routeOf } from './routes.ts';
