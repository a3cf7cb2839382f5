// Describes the calls between workloads for the page.
import { groupBy } from '#lib/base/group-by.ts';
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { Call, CallFault, CallsAnswer } from '#protocol/calls.ts';
import { ServiceDirectory } from '#sim/net/service-directory.ts';
import type { CallEnd } from '../../connections/call-end.ts';
import type { CheckedCall } from '../../connections/calls.ts';
import { isDataStore } from '../../connections/data-stores.ts';
import { type StatedCall, containersOf } from '../../connections/settings.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { userWorkloads } from '../../reading/owners.ts';
import { imageFactsOf } from '../../reading/stand-ins.ts';
import { fieldAt, hostOf, isSecret } from './call-fields.ts';
import { checkedCalls, findingsOfCall } from './call-findings.ts';
import type { Examination } from '../examination.ts';
import { objectName } from '../finding.ts';
import { readingsOf } from './readings.ts';

const SOURCES: Readonly<Record<StatedCall['source'], Call['source']>> = {
  variable: 'manifest',
  shared: 'manifest',
  command: 'manifest',
  file: 'manifest',
  image: 'project',
  annotation: 'annotation',
};

const FAULTS: Partial<Record<CallEnd['type'], CallFault>> = {
  unknownHost: 'unresolved',
  noService: 'unresolved',
  otherNamespace: 'unresolved',
  otherResolver: 'unresolved',
  browserName: 'unresolved',
  unknownPort: 'wrongPort',
  denied: 'blocked',
  wrongLogin: 'denied',
  unavailable: 'noAnswer',
};

/** Whether the source of the calling program was read, which has shown the variables that it uses. */
function isSourceRead({ kernel }: ClusterReader, { caller, container }: CheckedCall): boolean {
  const image = containersOf(caller).find((each) => each.container.name === container)?.container.image ?? '';
  return imageFactsOf(kernel, image) !== undefined;
}

/** Finds the calls whose address is in a ConfigMap or Secret that several callers load whole, as variables or as files. */
function possibleCalls(cluster: ClusterReader, calls: readonly CheckedCall[]): ReadonlySet<CheckedCall> {
  const bySource = groupBy(calls, ({ stated }) => {
    const isLoadedWhole = stated?.source === 'shared' || (stated?.source === 'file' && stated.role !== 'address');
    return isLoadedWhole ? stated.host.place?.object : undefined;
  });
  const programs = bySource.size === 0 ? 0 : userWorkloads(cluster).filter((workload) => !isDataStore(workload)).length;
  const isInDoubt = (group: readonly CheckedCall[]): boolean => {
    const callers = new Set(group.map(({ caller }) => caller)).size;
    // A ConfigMap about one server that only a few programs load was written for its clients.
    const isForClients = new Set(group.map(({ service }) => service)).size === 1 && callers <= programs / 2;
    return callers > 1 && !isForClients;
  };
  const shared = [...bySource.values()].filter(isInDoubt).flat();

  // A stand-in tries every address that it is given, so only the call of a simulated program proves anything.
  const isProven = (call: CheckedCall): boolean => (call.made !== undefined && !call.made.stated) || isSourceRead(cluster, call);
  return new Set(shared.filter((call) => !isProven(call)));
}

function countTiers(cluster: ClusterReader): number {
  const services = new ServiceDirectory({ listAll: (resource) => cluster.listAll(resource), workloads: () => userWorkloads(cluster) });
  const own = services.all.filter(({ metadata }) => !isSystemNamespace(metadata.namespace ?? ''));
  return new Set(own.flatMap((service) => services.workloadsBehind(service))).size;
}

function shownAddress(call: CheckedCall): string {
  const { stated, made } = call;
  const host = hostOf(call);
  const port = stated ? !isSecret(stated.port) && stated.port?.value : made?.port;
  if (isSecret(host)) return '';
  return port ? `${host.value}:${port}` : host.value;
}

export function callsAnswer(examination: Examination): CallsAnswer {
  const counts = new Map<string, number>();
  const checked = examination.once(checkedCalls);
  const possible = possibleCalls(examination.cluster, checked);

  const calls = checked.map((call): Call => {
    const { container, stated, made, service, targets, end, isOver } = call;
    const caller = objectName(call.caller);
    const { place } = hostOf(call);

    const name = stated ? `${caller.key} ${container} ${stated.host.setting}` : `${caller.key} ${shownAddress(call)}`;
    const index = counts.get(name) ?? 0;
    counts.set(name, index + 1);

    return {
      id: `${name} ${index}`,
      caller,
      container,
      setting: stated?.host.setting,
      field: place && fieldAt(place),
      address: shownAddress(call),
      source: stated ? SOURCES[stated.source] : 'manifest',
      isFromBrowser: stated?.role === 'browser',
      isMade: made !== undefined,
      isPossible: possible.has(call),
      service: service && objectName(service),
      targets: targets.map(objectName),
      isBroken: !isOver && !call.worksUntilRestart && end.type !== 'reached' && end.type !== 'outside',
      fault: FAULTS[end.type],
      isOnlyLogged: call.isOptional === true && made?.stated !== undefined,
      finding: findingsOfCall(examination, call)[0]?.id,
    };
  });
  return { type: 'calls', calls, readings: readingsOf(examination), tierCount: countTiers(examination.cluster) };
}
