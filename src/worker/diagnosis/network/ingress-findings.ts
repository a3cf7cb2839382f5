// Follows an Ingress, a Gateway or a route to its controller and its Services.
import type { Finding } from '#protocol/diagnosis.ts';
import type { Ingress, IngressBackend, Service } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import type { Examination } from '../examination.ts';
import { affecting, describeCommand, fieldOf, findingOf, isBlocking, missingTarget, objectName } from '../finding.ts';
import { conditionFinding, conditionFindings } from '../cluster/object-findings.ts';
import type { Condition } from '../cluster/object-findings.ts';
import { classFindings } from './ingress-classes.ts';
import { pageFilesNote } from './page-files.ts';

const REWRITE_ANNOTATION = 'nginx.ingress.kubernetes.io/rewrite-target';

/** A reference to a port of a Service, with the paths of its two fields. */
interface Backend {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly port: string | number | undefined;
  readonly namePath: string;
  readonly portPath: string;
}

function backendFindings(examination: Examination, entry: ApiObject, backend: Backend): readonly Finding[] {
  const { cluster } = examination;
  const { name, namespace, port } = backend;
  const service = cluster.get(`/registry/services/specs/${namespace}/${name}`) as Service | undefined;
  if (!service) {
    const target = missingTarget(entry, name, cluster.listAll('services/specs'), [fieldOf(entry, backend.namePath)]);
    const commands = [describeCommand(entry), 'kubectl get services -A'];
    return [findingOf(entry, { symptom: { code: 'missingService', params: { name } }, commands, ...target })];
  }

  const ports = service.spec?.ports ?? [];
  const member = typeof port === 'string' ? 'name' : 'port';
  const hasPort = port === undefined || ports.length === 0 || ports.some((each) => each[member] === port);
  if (hasPort)
    return examination
      .of(service)
      .filter(isBlocking)
      .map((finding) => affecting(finding, entry));

  // The usual mistake is to name the Service's target port.
  const index = Math.max(
    0,
    ports.findIndex(({ targetPort }) => targetPort === port),
  );
  const offered = ports.map((each) => each[member] ?? each.port).join(', ');
  return [
    findingOf(entry, {
      cause: { code: 'ingressPort', params: { service: name, port, ports: offered } },
      fields: [fieldOf(entry, backend.portPath), fieldOf(service, `spec.ports[${index}].${member}`)],
      fix: ports[index]?.[member],
      commands: [entry, service].map(describeCommand),
    }),
  ];
}

function backendsOf({ metadata, spec }: Ingress): readonly Backend[] {
  const backendAt = (backend: IngressBackend | undefined, path: string): readonly Backend[] => {
    if (!backend?.service) return [];
    const { name, port } = backend.service;
    const portPath = `${path}.service.port.${port?.name === undefined ? 'number' : 'name'}`;
    return [{ name, namespace: metadata.namespace, port: port?.name ?? port?.number, namePath: `${path}.service.name`, portPath }];
  };
  const ofRules = (spec?.rules ?? []).flatMap(({ http }, rule) =>
    (http?.paths ?? []).flatMap(({ backend }, index) => backendAt(backend, `spec.rules[${rule}].http.paths[${index}].backend`)),
  );
  return [...ofRules, ...backendAt(spec?.defaultBackend, 'spec.defaultBackend')];
}

function certificateNotes(cluster: ClusterReader, ingress: Ingress): readonly Finding[] {
  return (ingress.spec?.tls ?? []).flatMap(({ secretName: secret }, index) => {
    if (!secret || cluster.get(`/registry/secrets/${ingress.metadata.namespace}/${secret}`)) return [];
    const target = missingTarget(ingress, secret, cluster.listAll('secrets'), [fieldOf(ingress, `spec.tls[${index}].secretName`)]);
    return findingOf(ingress, { verdict: 'note', cause: { code: 'ingressSecret', params: { secret } }, ...target });
  });
}

/** A group opens with a parenthesis that is not escaped, and is not followed by a question mark. */
const groupCount = (path: string): number => path.match(/(?<!\\)\((?!\?)/g)?.length ?? 0;

/** Notes a rewrite such as `/$2` if no path has that many groups, and one that leaves out the `(.*)` in which a path ends. */
function rewriteNotes(ingress: Ingress): readonly Finding[] {
  const target = ingress.metadata.annotations?.[REWRITE_ANNOTATION];
  const paths = (ingress.spec?.rules ?? []).flatMap(({ http }) => http?.paths ?? []).map(({ path = '' }) => path);
  if (target === undefined || paths.length === 0) return [];

  const fields = [fieldOf(ingress, `metadata.annotations["${REWRITE_ANNOTATION}"]`), fieldOf(ingress, 'spec.rules[0].http.paths[0].path')];
  const group = Math.max(0, ...[...target.matchAll(/\$(\d)/g)].map(([, number]) => Number(number)));
  if (paths.every((path) => groupCount(path) < group))
    return [findingOf(ingress, { verdict: 'note', cause: { code: 'ingressRewrite', params: { group } }, fields })];

  const cut = paths.find((path) => /\(\.[*+]\)\$?$/.test(path) && groupCount(path) > group);
  if (cut === undefined) return [];
  return [findingOf(ingress, { verdict: 'note', cause: { code: 'ingressRewriteDrops', params: { group: groupCount(cut) } }, fields })];
}

const shownPageNote = ({ cluster }: Examination): Finding | undefined => pageFilesNote(cluster);

export function ingressFindings(examination: Examination, ingress: Ingress): readonly Finding[] {
  const ofPage = examination.once(shownPageNote);
  return [
    ...classFindings(examination, ingress),
    ...backendsOf(ingress).flatMap((backend) => backendFindings(examination, ingress, backend)),
    ...certificateNotes(examination.cluster, ingress),
    ...rewriteNotes(ingress),
    ...(ofPage?.subject.key === objectName(ingress).key ? [ofPage] : []),
  ];
}

interface Gateway extends ApiObject {
  readonly status?: { readonly conditions?: readonly Condition[]; readonly addresses?: readonly unknown[] };
}

export function gatewayFindings(examination: Examination, gateway: Gateway): readonly Finding[] {
  const reported = conditionFindings(examination, gateway);
  if (reported.length > 0 || gateway.status?.addresses?.length || !examination.isAtRest) return reported;
  return [findingOf(gateway, { symptom: { code: 'noAddress', params: {} }, fields: [fieldOf(gateway, 'spec.gatewayClassName')] })];
}

interface RouteReference {
  readonly kind?: string;
  readonly namespace?: string;
  readonly name: string;
  readonly port?: number;
}

interface Route extends ApiObject {
  readonly spec?: { readonly rules?: readonly { readonly backendRefs?: readonly RouteReference[] }[] };
  readonly status?: { readonly parents?: readonly { readonly conditions?: readonly Condition[] }[] };
}

export function routeFindings(examination: Examination, route: Route): readonly Finding[] {
  const ofBackends = (route.spec?.rules ?? []).flatMap(({ backendRefs = [] }, rule) =>
    backendRefs.flatMap(({ kind = 'Service', namespace = route.metadata.namespace, name, port }, index) => {
      const path = `spec.rules[${rule}].backendRefs[${index}]`;
      const backend = { name, namespace, port, namePath: `${path}.name`, portPath: `${path}.port` };
      return kind === 'Service' ? backendFindings(examination, route, backend) : [];
    }),
  );

  const conditions = (route.status?.parents ?? []).flatMap((parent) => parent.conditions ?? []);
  if (conditions.length === 0 && examination.isAtRest)
    return [findingOf(route, { symptom: { code: 'unattached', params: {} }, fields: [fieldOf(route, 'spec.parentRefs')] }), ...ofBackends];

  // A backend's finding says more than the condition about its reference.
  const unmet = conditions.find(({ type, status }) => status !== 'True' && (type !== 'ResolvedRefs' || ofBackends.length === 0));
  return unmet ? [conditionFinding(route, unmet), ...ofBackends] : ofBackends;
}
