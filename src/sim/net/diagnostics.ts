// The diagnostic endpoints of Kubernetes components, which are simulated only in part.
import { DOES_NOT_SIMULATE } from '#lib/kubernetes/messages/phrases.ts';

const NOT_IMPLEMENTED = 501;

/** The last line of metrics that are only a part of the real ones. */
export const PARTIAL_METRICS = '# Wheelhouse simulates only some of the metrics of this component.\n';

/** Returns the response for an endpoint that the real component has and the simulated one lacks. */
export function unsimulatedEndpoint(path: string): { readonly status: number; readonly text: string } {
  return { status: NOT_IMPLEMENTED, text: `${DOES_NOT_SIMULATE} the endpoint ${path}. Try it on a real cluster.\n` };
}
