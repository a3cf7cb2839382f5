// Explains a pod whose image was meant to be built into the cluster, as on minikube or kind, and not pulled from a registry.
import { editDistance } from '#lib/base/edit-distance.ts';
import { CATALOGUE } from '#lib/catalog/images/catalogue.ts';
import { lookUpImage } from '#lib/catalog/images/lookup.ts';
import { lastPartOf } from '#lib/catalog/images/reference.ts';
import type { Symptom } from '#protocol/symptoms.ts';
import type { Container, Pod } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { ClusterState } from '#sim/cluster.ts';
import { CLUSTER } from '#sim/wire/actors.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { topLevelWorkloads } from '../../reading/owners.ts';
import { imageUse, isOnEveryNode, isOnNode, userImage } from '../../reading/stand-ins.ts';
import { isPreinstalled } from '../../reading/user-objects.ts';
import { type Examination, isRealCluster } from '../examination.ts';
import { type Details, fieldsWith, templateOf } from '../finding.ts';

type LocalImageSymptom = Symptom<'imageNeverPull' | 'imageOfficial' | 'imageNotPushed'>;

/** Whether a container can get its image only from its node's store, and some node lacks it. A misspelt public image does not count. */
function needsLoading({ kernel }: ClusterReader, { image, imagePullPolicy }: Container): boolean {
  if (image === undefined || isOnEveryNode(kernel, image) || imageUse(kernel, image).missing) return false;
  if (imagePullPolicy === 'Never') return true;

  const own = userImage(kernel, image);
  if (own) return own.entry !== undefined && !own.pushed;
  const found = lookUpImage(image);
  return 'mistake' in found && found.mistake === 'official';
}

/** Reads the templates, because a container that waits behind an init container or for a schedule has not failed yet. */
function imagesToLoad({ cluster }: Examination): readonly string[] {
  const specs = topLevelWorkloads(cluster).flatMap((workload) => (isPreinstalled(workload) ? [] : (templateOf(workload).spec ?? [])));
  const containers = specs.flatMap((spec) => [...(spec.initContainers ?? []), ...(spec.containers ?? [])]);
  return containers.filter((container) => needsLoading(cluster, container)).flatMap(({ image }) => image ?? []);
}

/** Writes the command that loads an image, and with it every other that the cluster lacks. */
const loadCommand = (examination: Examination, image: string): string =>
  `minikube image load ${[...new Set([image, ...examination.once(imagesToLoad)])].join(' ')}`;

const baseNameOf = (image: string): string => lastPartOf(image).replace(/[:@].*/, '');

/**
 * Whether an image is probably built by the file's author. A public image's name is not, as `grafana` for `grafana/grafana`, and neither is
 * another spelling or tag of an image that has been loaded here. Whoever builds images here has to build and load this one too.
 */
function isBuiltElsewhere({ cluster }: Examination, image: string): boolean {
  if (isRealCluster(cluster) || imageUse(cluster.kernel, image).missing) return false;

  const name = baseNameOf(image);
  const { userImages, loadedStandIns } = cluster.kernel.stateOf(CLUSTER) as ClusterState;
  const isNearLoaded = loadedStandIns.some((loaded) => editDistance(name, baseNameOf(loaded), true) <= 1);
  if (userImages.length > 0 || isNearLoaded) return false;

  const found = lookUpImage(image);
  if (!('mistake' in found)) return found.isStandIn === true;
  return found.mistake === 'official' && !CATALOGUE.some(({ repository }) => isPublicName(repository, name));
}

/** Matches `apache` and `grafana`, but not `frontend`, which only some sample application has among its images. */
function isPublicName(repository: string, name: string): boolean {
  return repository.split('/')[1] === name || repository.endsWith(`/bitnami/${name}`);
}

export function localImageCause(examination: Examination, workload: ApiObject, pod: Pod, symptom: LocalImageSymptom): Details {
  const { cluster } = examination;
  const { image } = symptom.params;
  const params = { image };
  const fields = fieldsWith(workload, /\.image$/, image);
  const policyFields = fields.map((field) => ({ ...field, path: field.path.replace(/image$/, 'imagePullPolicy') }));
  const load = isRealCluster(cluster) ? {} : { remedyCommand: loadCommand(examination, image) };
  const lack = isBuiltElsewhere(examination, image) && { isLackOfCluster: true };

  if (symptom.code === 'imageNeverPull') {
    return { cause: { code: 'imageNotLoaded', params }, fields: [...fields, ...policyFields], ...load, ...lack };
  }

  const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])];
  const alwaysPulls = containers.some((each) => each.image === image && each.imagePullPolicy === 'Always');
  if (alwaysPulls && isOnNode(cluster.kernel, pod, image)) {
    return { cause: { code: 'imageIgnored', params }, fields: policyFields, fix: 'IfNotPresent' };
  }

  // The symptom of an image that Docker has built here names its cause.
  if (symptom.code === 'imageNotPushed') return { fields, ...(!alwaysPulls && load) };
  // With the policy Always, the file fails also on a cluster that has the image.
  if (alwaysPulls) return { cause: { code: 'imageLocalAlways', params }, fields, ...load };
  return { cause: { code: 'imageLocal', params }, fields, ...load, ...lack };
}
