// The images of the control plane, and `kubeadm config images`.
import { pulledImage } from '#lib/catalog/images/registry.ts';
import { callService } from '../system/command.ts';
import { goesOnWith, alternativeHint } from '../system/hints.ts';
import { warn } from '../system/output.ts';
import { ETCD_VERSION } from '../system/etcdctl.ts';
import { KubeadmError } from './run.ts';
import type { Run } from './run.ts';
import { type KubernetesVersion, gitVersionOf, releaseName } from '#lib/kubernetes/version.ts';

export const DEFAULT_REPOSITORY = 'registry.k8s.io';
const COMMON_MIRROR = 'registry.aliyuncs.com/google_containers';
const OTHER_VERSION = /^(?:v?\d+\.\d+\.\d+\S*|(?:stable|latest)-[\d.]+)$/;

export const imageOf = (component: string, repository: string, kubernetes: KubernetesVersion): string =>
  `${repository}/${component}:${component === 'etcd' ? `${ETCD_VERSION}-0` : gitVersionOf(kubernetes)}`;

/** Moves an image of registry.k8s.io to a mirror. Mirrors have no directories, so `coredns/coredns` becomes `coredns`. */
export const mirrored = (image: string, repository: string): string =>
  repository === DEFAULT_REPOSITORY ? image : repository + image.slice(image.lastIndexOf('/'));

/** Lists the values of --kubernetes-version that select kubeadm's own version. */
function namesOf(kubernetes: KubernetesVersion): readonly string[] {
  const labels = ['stable', 'latest'].flatMap((label) => [label, `${label}-1`, `${label}-${releaseName(kubernetes)}`]);
  return [gitVersionOf(kubernetes), gitVersionOf(kubernetes).slice(1), ...labels];
}

/** Checks --kubernetes-version and --image-repository, and returns the repository. */
export function repositoryOf({ args, process, kubernetes, gitVersion }: Run): string {
  const version = args.value('kubernetes-version') ?? gitVersion;
  if (!namesOf(kubernetes).includes(version)) {
    if (!OTHER_VERSION.test(version))
      throw new KubeadmError(`version "${version}" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`);
    warn(process, goesOnWith(`Kubernetes ${version}`, gitVersion));
  }
  const repository = args.value('image-repository')?.replace(/\/$/, '') ?? DEFAULT_REPOSITORY;
  if (pulledImage(imageOf('kube-proxy', repository, kubernetes)).actor?.kind === 'kube-proxy') return repository;
  throw new KubeadmError(alternativeHint(`--image-repository ${repository}`, `${DEFAULT_REPOSITORY}, ${COMMON_MIRROR}`));
}

function imagesOf(run: Run): readonly string[] {
  const repository = repositoryOf(run);
  const coreDns = /"image":"([^"]*coredns[^"]*)"/.exec(JSON.stringify(run.machine.directory?.addons ?? []))?.[1];
  return [
    ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'].map((name) =>
      imageOf(name, repository, run.kubernetes),
    ),
    ...(coreDns ? [mirrored(coreDns, repository)] : []),
    `${repository}/pause:3.10`,
    imageOf('etcd', repository, run.kubernetes),
  ];
}

export const listImages = (run: Run): void => run.print(...imagesOf(run));

export function pullImages(run: Run): void {
  for (const image of imagesOf(run)) {
    if (!run.process.machine.node?.services.containerd.isActive) throw new KubeadmError('container runtime is not running');
    const result = callService(run.process, { to: 'containerd', request: { type: 'cri-pull-image', requestId: 0, image } });
    if (result.outcome !== 'answered') throw new KubeadmError(`failed to pull image "${image}": ${result.text}`);
    run.print(`[config/images] Pulled ${image}`);
  }
}
