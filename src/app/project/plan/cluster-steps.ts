// Provides the namespaces, controllers, classes and volumes that a project expects of its author's cluster.
import { editDistance } from '#lib/base/edit-distance.ts';
import { nearest } from '#lib/base/spelling.ts';
import { ingressNginx } from '#lib/catalog/addons/ingress-nginx.ts';
import { nginxGateway } from '#lib/catalog/addons/nginx-gateway.ts';
import { KNOWN_STORAGE_CLASSES } from '#lib/kubernetes/storage-classes.ts';
import { CSI_DRIVER, PROVISIONER_ALIASES, STAND_IN_HANDLE_PREFIX, isSimulatedDriver } from '#lib/kubernetes/storage-drivers.ts';
import { isSystemNamespace } from '#lib/kubernetes/workload.ts';
import type { CommandLine } from '#protocol/index.ts';
import { PROJECT_LIMITS } from '../project.ts';
import {
  type Fields,
  type WrittenObject,
  containersOf,
  deployedObjects,
  fieldsOf,
  itemsOf,
  namespaceFlagOf,
  objectsOf,
  ofKind,
  textOf,
} from './objects.ts';
import { type SupportStep, applying, applyingObject } from './steps.ts';
import type { RenderedPart, Way } from './ways.ts';

const KNOWN_INGRESS_CLASSES = 'alb elb clb nlb slb cce gce traefik public kong haproxy azure-application-gateway'.split(' ');
const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

/** Helm takes over a namespace that its chart defines only if that names the release as its owner. */
function namespaceOfRelease(name: string, { command, namespace = 'default' }: RenderedPart): CommandLine {
  const annotations = { 'meta.helm.sh/release-name': command.args[1], 'meta.helm.sh/release-namespace': namespace };
  const metadata = { name, labels: { 'app.kubernetes.io/managed-by': 'Helm' }, annotations };
  return applyingObject(`namespace-${name}`, { apiVersion: 'v1', kind: 'Namespace', metadata });
}

const namesOf = (objects: readonly WrittenObject[], kind: string): readonly string[] => ofKind(objects, kind).map(({ name }) => name);

export function namespaceSteps(way: Way): readonly SupportStep[] {
  const named = [...way.map(namespaceFlagOf), ...deployedObjects(way).map(({ namespace }) => namespace)];
  return [...new Set(named)].flatMap((name = 'default'): SupportStep | [] => {
    if (name === 'default' || isSystemNamespace(name) || !/^[a-z\d][a-z\d-]{0,62}$/.test(name)) return [];

    const owner = way.find((part) => namesOf(objectsOf(part), 'Namespace').includes(name));
    // Without a saved configuration, a later `kubectl apply` of the namespace's file prints a warning.
    const args = ['create', 'namespace', name, ...(owner ? ['--save-config'] : [])];
    const command = owner?.command.program === 'helm' ? namespaceOfRelease(name, owner) : { args, files: [] };
    return { id: `Namespace ${name}`, reason: 'namespace', command, creates: { kind: 'Namespace', name } };
  });
}

/** Picks the names that another cluster may have: `csi-disk` and `school-ssd`, but not `standrad` or `local-pth`. */
function foreignClasses(named: readonly unknown[], present: readonly string[], known: readonly string[]): readonly string[] {
  const isNearMiss = (name: string): boolean =>
    nearest(name, present) !== undefined || known.some((each) => editDistance(name, each, true) === 1);
  const valid = named.flatMap((name) => /^[a-z\d][a-z\d.-]*$/.exec(textOf(name) ?? '')?.[0] ?? []);
  return [...new Set(valid)].filter((name) => !present.includes(name) && (known.includes(name) || !isNearMiss(name)));
}

function classStep(apiVersion: string, kind: string, name: string, fields: Fields): SupportStep {
  const command = applyingObject(`stand-in-${kind.toLowerCase()}-${name}`, { apiVersion, kind, metadata: { name }, ...fields });
  return { id: `${kind} ${name}`, reason: 'class', command, creates: { kind, name } };
}

/** Helm gives the controller's namespace the first of these labels, and the official manifest gives it the others. */
const INSTALLER_LABELS = ['name', 'app.kubernetes.io/name', 'app.kubernetes.io/instance'];

function admitsControllerBy(key: string, { spec }: WrittenObject): boolean {
  const peers = itemsOf(spec['ingress']).flatMap(({ from }) => itemsOf(from));
  return peers.some(({ namespaceSelector }) => fieldsOf(fieldsOf(namespaceSelector)['matchLabels'])[key] === 'ingress-nginx');
}

function controllerLabelSteps(objects: readonly WrittenObject[]): readonly SupportStep[] {
  return INSTALLER_LABELS.flatMap((key): SupportStep | [] => {
    const policy = ofKind(objects, 'NetworkPolicy').find((each) => admitsControllerBy(key, each));
    if (!policy) return [];

    const label = `${key}=ingress-nginx`;
    const command = { args: ['label', 'namespace', 'ingress-nginx', label, '--overwrite'], files: [] };
    return { id: label, reason: 'addonLabel', evidence: `NetworkPolicy ${policy.name}`, command };
  });
}

export function ingressSteps(objects: readonly WrittenObject[]): readonly SupportStep[] {
  const ingresses = ofKind(objects, 'Ingress');
  const hasOwnController = objects.flatMap(containersOf).some(({ image }) => textOf(image)?.includes('ingress-nginx/controller'));
  if (!ingresses[0] || hasOwnController) return [];

  const named = ingresses.map(
    ({ spec, fields }) => spec['ingressClassName'] ?? fieldsOf(fieldsOf(fields['metadata'])['annotations'])['kubernetes.io/ingress.class'],
  );
  const classes = foreignClasses(named, ['nginx', ...namesOf(objects, 'IngressClass')], KNOWN_INGRESS_CLASSES);
  const creates = { kind: 'Deployment', name: 'ingress-nginx-controller' };
  return [
    { id: 'ingress-nginx', reason: 'addon', evidence: `Ingress ${ingresses[0].name}`, command: applying(ingressNginx), creates },
    ...controllerLabelSteps(objects),
    ...classes.map((name) => classStep('networking.k8s.io/v1', 'IngressClass', name, { spec: { controller: 'k8s.io/ingress-nginx' } })),
  ];
}

export function gatewaySteps(objects: readonly WrittenObject[]): readonly SupportStep[] {
  const [route] = namesOf(objects, 'HTTPRoute');
  if (route === undefined) return [];

  const creates = { kind: 'Deployment', name: 'nginx-gateway' };
  return [{ id: 'nginx-gateway', reason: 'addon', evidence: `HTTPRoute ${route}`, command: applying(nginxGateway), creates }];
}

/** Lists the specs of the claims that an object makes. A StatefulSet makes one for each replica. */
function claimsOf({ kind, spec }: WrittenObject): readonly Fields[] {
  if (kind === 'PersistentVolumeClaim') return [spec];

  const length = Math.min(Number(spec['replicas']) || 1, PROJECT_LIMITS.pods);
  return itemsOf(spec['volumeClaimTemplates']).flatMap((template) => Array.from({ length }, () => fieldsOf(template['spec'])));
}

/** Makes the volumes that a cloud's provisioner would make for a class of the project's own. */
function volumesStep({ name, fields }: WrittenObject, claims: readonly Fields[]): SupportStep | [] {
  const provisioner = textOf(fields['provisioner']) ?? NO_PROVISIONER;
  const isForeign = !isSimulatedDriver(provisioner) && nearest(provisioner, [NO_PROVISIONER, ...PROVISIONER_ALIASES]) === undefined;
  const own = claims.filter(({ storageClassName }) => storageClassName === name);
  if (!isForeign || own.length === 0) return [];

  const items = own.map(({ accessModes, resources }, index) => {
    const volume = `stand-in-${name}-${index}`;
    const spec = {
      storageClassName: name,
      accessModes,
      capacity: fieldsOf(resources)['requests'],
      csi: { driver: CSI_DRIVER, volumeHandle: STAND_IN_HANDLE_PREFIX + volume },
    };
    return { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: volume }, spec };
  });
  const command = applyingObject(`stand-in-volumes-${name}`, { apiVersion: 'v1', kind: 'List', items });
  const creates = { kind: 'PersistentVolume', name: `stand-in-${name}-${own.length - 1}` };
  return { id: `PersistentVolume stand-in-${name}`, reason: 'volumes', evidence: provisioner, command, creates };
}

export function storageSteps(objects: readonly WrittenObject[]): readonly SupportStep[] {
  const claims = objects.flatMap(claimsOf);
  const named = claims.map(({ storageClassName }) => storageClassName);
  const ofVolumes = ofKind(objects, 'PersistentVolume').flatMap(({ spec }) => textOf(spec['storageClassName']) ?? []);
  const own = [...namesOf(objects, 'StorageClass'), ...ofVolumes];

  // Beside a class of the project's own that nothing uses, an unknown name was probably meant to be that one.
  const hasUnusedClass = own.some((name) => !named.includes(name));
  const present = ['standard', ...namesOf(objects, 'StorageClass'), ...ofVolumes.filter((name) => !KNOWN_STORAGE_CLASSES.includes(name))];
  const classes = foreignClasses(named, present, KNOWN_STORAGE_CLASSES).filter(
    (name) => !hasUnusedClass || KNOWN_STORAGE_CLASSES.includes(name),
  );

  const fields = { provisioner: CSI_DRIVER, volumeBindingMode: 'WaitForFirstConsumer' };
  return [
    ...classes.map((name) => classStep('storage.k8s.io/v1', 'StorageClass', name, fields)),
    ...ofKind(objects, 'StorageClass').flatMap((each) => (ofVolumes.includes(each.name) ? [] : volumesStep(each, claims))),
  ];
}
