// Explains an Ingress that no controller has taken, and tells a wrong class from a controller that this cluster lacks.
import { nearest } from '#lib/base/spelling.ts';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import type { FieldName, Finding } from '#protocol/diagnosis.ts';
import { type ClassFlags, isServed } from '#sim/addons/ingress-nginx/configuration.ts';
import type { Ingress, IngressClass } from '#sim/api/generated/types.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { type Examination, isRealCluster } from '../examination.ts';
import { type Details, describeCommand, fieldOf, findingOf, kubectl, namesOf } from '../finding.ts';

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';
const SIMULATED_CONTROLLER = 'k8s.io/ingress-nginx';
const SIMULATED_CLASS = 'nginx';

const CLASS_NAME = /^[a-z\d][a-z\d.-]*$/;

const classNamed = (cluster: ClusterReader, name: string): IngressClass | undefined =>
  cluster.get(`/registry/ingressclasses/${name}`) as IngressClass | undefined;

const annotatedClass = ({ metadata }: Ingress): string | undefined => metadata.annotations?.[CLASS_ANNOTATION];
const wantedClass = (ingress: Ingress): string => ingress.spec?.ingressClassName ?? annotatedClass(ingress) ?? '';

function isMisspelt(name: string): boolean {
  return name !== SIMULATED_CLASS && nearest(name, [SIMULATED_CLASS]) !== undefined;
}

function classField(ingress: Ingress): FieldName {
  const isAnnotated = annotatedClass(ingress) !== undefined && ingress.spec?.ingressClassName === undefined;
  return fieldOf(ingress, isAnnotated ? `metadata.annotations["${CLASS_ANNOTATION}"]` : 'spec.ingressClassName');
}

/** Whether a running controller routes for an Ingress. It publishes the address up to a minute later. */
function hasController(cluster: ClusterReader, ingress: Ingress): boolean {
  return [...cluster.kernel.actorIds()].some((id) => {
    const state = kindOf(id) === 'ingress-nginx' && (cluster.kernel.stateOf(id) as { readonly flags: ClassFlags } | undefined);
    return state && isServed(ingress, (name) => classNamed(cluster, name), state.flags);
  });
}

/**
 * Returns the command that hands an Ingress of another class to ingress-nginx. A new IngressClass leaves the user's file as it is. The
 * annotation names no IngressClass, so it has to go.
 */
function handOverCommands(ingress: Ingress): readonly string[] {
  const name = wantedClass(ingress);
  if ((annotatedClass(ingress) ?? SIMULATED_CLASS) !== SIMULATED_CLASS) {
    const patch = { metadata: { annotations: { [CLASS_ANNOTATION]: null } }, spec: { ingressClassName: SIMULATED_CLASS } };
    return [kubectl(`patch ingress ${ingress.metadata.name} -p '${JSON.stringify(patch)}'`, ingress)];
  }
  if (name === SIMULATED_CLASS || !CLASS_NAME.test(name)) return [];

  const text = `{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: "${name}"}, spec: {controller: ${SIMULATED_CONTROLLER}}}`;
  return [`echo '${text}' | kubectl apply -f -`];
}

/** Writes one command line that installs a controller, and hands it every Ingress. */
function controllerCommand({ cluster }: Examination): string {
  const waiting = (cluster.listAll('ingress') as readonly Ingress[]).filter((each) => !isMisspelt(wantedClass(each)));
  return [...new Set(['minikube addons enable ingress', ...waiting.flatMap(handOverCommands)])].join(' && ');
}

function missingController(examination: Examination, ingress: Ingress): Details {
  const name = wantedClass(ingress);
  const isOther = name !== '' && name !== SIMULATED_CLASS;
  return {
    verdict: 'note',
    cause: isOther ? { code: 'ingressOtherController', params: { class: name } } : { code: 'ingressNoController', params: {} },
    fields: [name === '' ? fieldOf(ingress, 'metadata.name') : classField(ingress)],
    ...(!isRealCluster(examination.cluster) && { remedyCommand: examination.once(controllerCommand) }),
  };
}

function wrongClass(ingress: Ingress, names: readonly string[]): Details {
  const [wanted, classes, fields] = [wantedClass(ingress), names.join(', '), [classField(ingress)]];
  if (names.length === 0)
    return { cause: { code: 'ingressMisspelt', params: { class: wanted, meant: SIMULATED_CLASS } }, fields, fix: SIMULATED_CLASS };
  if (wanted === '') return { cause: { code: 'ingressNoClass', params: { classes } }, fields, fix: names[0] };
  return { cause: { code: 'ingressClass', params: { class: wanted, classes } }, fields, fix: names[0] };
}

/** Explains an Ingress whose class exists. */
function idleController(ingress: Ingress, controller: string): Details {
  const symptom = { code: 'noAddress', params: {} } as const;
  if (controller === SIMULATED_CONTROLLER) return { symptom };

  const cause = { code: 'unsimulatedController', params: { controller } } as const;
  return { verdict: 'notSimulated', symptom, cause, fields: [fieldOf(ingress, 'spec.ingressClassName')] };
}

export function classFindings(examination: Examination, ingress: Ingress): readonly Finding[] {
  const { cluster, isAtRest } = examination;
  if (hasController(cluster, ingress)) return [];
  const commands = [describeCommand(ingress), 'kubectl get ingressclasses'];

  const controller = classNamed(cluster, wantedClass(ingress))?.spec?.controller;
  if (controller !== undefined) {
    const mayBeTaken = !isAtRest || ingress.status?.loadBalancer?.ingress?.length;
    return mayBeTaken ? [] : [findingOf(ingress, { commands, ...idleController(ingress, controller) })];
  }

  const names = namesOf(cluster.listAll('ingressclasses'));
  const symptom = { code: 'ingressUntaken', params: { classes: names.join(', ') } } as const;
  // In a cluster without any controller, the file may be right whatever class it names.
  const lacksController = names.length === 0 && !isMisspelt(wantedClass(ingress));
  const details = lacksController ? missingController(examination, ingress) : wrongClass(ingress, names);
  return [findingOf(ingress, { symptom, commands, ...details })];
}
