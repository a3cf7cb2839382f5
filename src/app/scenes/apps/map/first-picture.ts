// Decides whether the Apps view opens on the map of the tiers, or on the chain from each workload to its pods.
import type { AppsAnswer, Call } from '#protocol/index.ts';
import { LinkIndex } from '../bands.ts';
import { BROWSER_KEY } from '../browser-card.ts';

/**
 * Whether the settings say that one workload calls another. A lone pod that only runs a command against a Service, such as a load
 * generator, is a client and not a tier.
 */
export function hasTiers(calls: readonly Call[]): boolean {
  return calls.some(({ caller, setting, field, service, targets }) => {
    const isInCommand = ['.command', '.args'].some((name) => field?.path.includes(name));
    const isClient = caller.kind === 'Pod' && isInCommand;
    // A Service that has lost its pods is still a tier, so the picture does not change with the fault.
    const callsAnother = targets.length === 0 ? service !== undefined : targets.some(({ key }) => key !== caller.key);
    return setting !== undefined && !isClient && callsAnother;
  });
}

/** Whether the objects form tiers although no call is known: there is a way in from outside, or several workloads are behind Services. */
export function hasServedTiers(graph: AppsAnswer): boolean {
  const index = new LinkIndex(graph);
  const services = graph.objects.filter(({ role }) => role === 'service');
  const served = services.flatMap((service) => index.targets(service, 'routes')).filter(({ missing }) => !missing);

  const hasWayIn = graph.objects.some(
    ({ key, role, visitors, address }) => address?.entrance !== undefined || (role === 'entry' && !visitors && key !== BROWSER_KEY),
  );
  return hasWayIn || new Set(served.map(({ workload }) => workload)).size > 1;
}
