// The Endpoints object that a Service should have.
import type { EndpointSubset, Endpoints, Service } from '../../api/generated/types.ts';
import { sameLabels } from '../../api/selectors.ts';
import type { Labels } from '../../api/selectors.ts';
import { withTriggerTime } from '../endpointslice/trigger-time.ts';
import { sameSubsets, truncate } from './subsets.ts';

const HEADLESS = 'service.kubernetes.io/headless';
const MANAGED_BY = 'endpoints.kubernetes.io/managed-by';
const OVER_CAPACITY = 'endpoints.kubernetes.io/over-capacity';

/** Builds on the metadata of the cached object, if there is one. */
export function wantedEndpoints(
  service: Service,
  allSubsets: readonly EndpointSubset[],
  cached: Endpoints | undefined,
  triggerTime: string | undefined,
): Endpoints {
  const { name, namespace, labels: { [HEADLESS]: _headless, ...inherited } = {} } = service.metadata;
  const isHeadless = (service.spec?.clusterIP || 'None') === 'None';
  const labels = { ...inherited, ...(isHeadless && { [HEADLESS]: '' }), [MANAGED_BY]: 'endpoint-controller' };
  const subsets = truncate(allSubsets);
  const { [OVER_CAPACITY]: _overCapacity, ...kept } = withTriggerTime(cached?.metadata.annotations, triggerTime) ?? {};
  const allAnnotations = subsets === allSubsets ? kept : { ...kept, [OVER_CAPACITY]: 'truncated' };
  const annotations = Object.keys(allAnnotations).length > 0 ? allAnnotations : undefined;
  return {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: { ...(cached?.metadata ?? { name, namespace }), labels, annotations },
    ...(subsets.length > 0 && { subsets }),
  };
}

/** Returns the labels that come from the Service, and a text that changes with the managed-by label and the over-capacity annotation. */
function comparedMetadata({ metadata }: Endpoints): { readonly inherited: Labels; readonly controllerFields: string } {
  const { [HEADLESS]: _headless, [MANAGED_BY]: manager, ...inherited } = metadata.labels ?? {};
  return { inherited, controllerFields: `${manager} ${metadata.annotations?.[OVER_CAPACITY] !== undefined}` };
}

/** Whether the cached object needs no update. Differences in the trigger time and the headless label are ignored. */
export function isUpToDate(cached: Endpoints, wanted: Endpoints, service: Service): boolean {
  const { inherited, controllerFields } = comparedMetadata(cached);
  return (
    controllerFields === comparedMetadata(wanted).controllerFields &&
    sameLabels(inherited, service.metadata.labels) &&
    sameSubsets(cached.subsets, wanted.subsets ?? [])
  );
}
