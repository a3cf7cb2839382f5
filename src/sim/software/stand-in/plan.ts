// Decides where a stand-in's stated calls go. It reads the stored objects, as the worker does when it draws the same calls.
//
// A real program knows which calls matter, but a stand-in has to guess them from the names of Services and workloads. Only this plan reads
// etcd directly. The call itself goes through DNS, the node's rules and the NetworkPolicies.
import { ENGINE_PORTS, engineOf } from '#lib/calls/engines.ts';
import type { Stated, StatedCall } from '#lib/calls/stated-calls.ts';
import type { Pod, Service } from '../../api/generated/types.ts';
import { controllerOf } from '../../api/meta.ts';
import type { ApiObject } from '../../api/meta.ts';
import { templateOf } from '../../api/pod-template.ts';
import type { Context } from '../../kernel/actor.ts';
import { LOOPBACK } from '../../net/names.ts';
import { hasCertainPort, usualPortOf, weighCalls } from '../../net/call-needs.ts';
import type { WeighedCall } from '../../net/call-needs.ts';
import { HostNames } from '../../net/host-names.ts';
import { selects } from '../../net/service-directory.ts';
import type { DirectorySource } from '../../net/service-directory.ts';
import type { PlannedCall } from '../../node/runtime/call-state.ts';

const WORKLOAD_RESOURCES = ['deployments', 'statefulsets', 'daemonsets', 'replicasets', 'controllers', 'pods'];
const DATABASE_PORTS: ReadonlySet<number | string | undefined> = new Set(Object.values(ENGINE_PORTS));
const HTTP_PORT = 80;

export function storedObjects(ctx: Context): DirectorySource {
  const listAll = (resource: string): readonly ApiObject[] => (ctx.readStore(`/registry/${resource}/`) ?? []) as readonly ApiObject[];
  let workloads: readonly ApiObject[] | undefined;
  return { listAll, workloads: () => (workloads ??= WORKLOAD_RESOURCES.flatMap(listAll).filter((each) => !controllerOf(each))) };
}

const isApiServer = ({ metadata }: Service): boolean => metadata.namespace === 'default' && metadata.name === 'kubernetes';

/** A doubtful port is replaced by the Service's, so that a guess fails no request. */
function portOf({ stated, engines, meaning: { service } }: WeighedCall): number {
  const given = stated.port?.value ?? stated.impliedPort;
  const isOffered = service?.spec?.ports?.some(({ port }) => port === given) ?? false;
  if (given !== undefined && (isOffered || hasCertainPort(stated))) return given;

  const usual = service && usualPortOf(service, engines);
  // A headless Service translates no ports.
  const target = service?.spec?.clusterIP === 'None' && typeof usual?.targetPort === 'number' ? usual.targetPort : usual?.port;
  const [engine] = engines;
  return target ?? given ?? (engine ? ENGINE_PORTS[engine] : HTTP_PORT);
}

/** Only a certain call gives its login. Any other may belong to a profile that is not in use. */
function loginOf({ stated, engines, meaning }: WeighedCall, port: number): PlannedCall['login'] {
  const servicePort = meaning.service?.spec?.ports?.find((each) => each.port === port);
  const isDatabase = engines.length > 0 || DATABASE_PORTS.has(port) || DATABASE_PORTS.has(servicePort?.targetPort);
  if (!isDatabase) return undefined;

  const parts: readonly (readonly [string, Stated | undefined])[] = stated.isCertain ? Object.entries(stated.login) : [];
  return Object.fromEntries(parts.flatMap(([name, part]) => (part ? [[name, part.value]] : [])));
}

function targetOf({ meaning, isNeeded }: WeighedCall): PlannedCall['target'] {
  if (meaning.type === 'service' || meaning.type === 'outside') return meaning.type;
  return isNeeded ? 'mistake' : 'unknown';
}

const sourcesOfVariables = (workload: ApiObject): readonly (string | undefined)[] =>
  (templateOf(workload).spec?.containers ?? [])
    .filter((container) => engineOf(container) === undefined)
    .flatMap(({ envFrom = [] }) => envFrom.map(({ configMapRef, secretRef }) => (configMapRef ?? secretRef)?.name));

/** Whether another program takes all its variables from the same ConfigMap or Secret as the pod. */
function sharesVariables(pod: Pod, source: DirectorySource): boolean {
  const own = sourcesOfVariables(pod);
  const isReader = (workload: ApiObject): boolean =>
    workload.metadata.namespace === pod.metadata.namespace && sourcesOfVariables(workload).some((name) => own.includes(name));
  return source.workloads().filter(isReader).length > 1;
}

function isMade({ stated, meaning }: WeighedCall, pod: Pod): boolean {
  if (meaning.type === 'outside') return !LOOPBACK.test(stated.host.value) && stated.host.value !== '0.0.0.0';
  return meaning.service === undefined || !(selects(meaning.service, pod) || isApiServer(meaning.service));
}

const isInSameList = (a: StatedCall, b: StatedCall): boolean =>
  a.host.setting === b.host.setting && a.host.place?.text === b.host.place?.text && a.host.place?.line === b.host.place?.line;

export const hasAlternatives = (call: PlannedCall, all: readonly PlannedCall[]): boolean =>
  all.some((other) => other !== call && other.list === call.list);

export function planCalls(stated: readonly StatedCall[], pod: Pod, source: DirectorySource): readonly PlannedCall[] {
  const calls = weighCalls(stated, pod, new HostNames(source)).filter((call) => isMade(call, pod));
  const hasPolicies = source.listAll('networkpolicies').length > 0;

  const planned = calls.map((call, index): PlannedCall => {
    const { host, source: origin } = call.stated;
    const { service } = call.meaning;
    const port = portOf(call);
    const isPortKnown = service !== undefined || call.stated.port !== undefined;
    return {
      setting: host.setting,
      address: isPortKnown ? `${host.value}:${port}` : host.value,
      isNeeded: call.isNeeded,
      host: host.value,
      port,
      target: targetOf(call),
      service: service ? `${service.metadata.namespace}/${service.metadata.name}` : '',
      mayLeaveCluster: call.meaning.type === 'service' && service?.spec?.selector === undefined,
      mayBeForeign: origin === 'shared' && hasPolicies && sharesVariables(pod, source),
      login: loginOf(call, port),
      list: origin === 'annotation' ? index : calls.findIndex((other) => isInSameList(other.stated, call.stated)),
    };
  });

  // Several settings may name one server, which a request calls once. A list keeps all its hosts.
  const byAddress = new Map<string, PlannedCall>();
  for (const call of planned) {
    const key = hasAlternatives(call, planned) ? `${call.list} ${call.address}` : call.address;
    if (!byAddress.get(key)?.isNeeded) byAddress.set(key, call);
  }
  return [...byAddress.values()];
}
