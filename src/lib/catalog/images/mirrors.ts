// Maps a repository on a registry mirror to the repository that it copies.
import { NFS_PROVISIONER_IMAGE } from '#lib/kubernetes/nfs.ts';
import { CATALOGUE } from './catalogue.ts';
import { lastPartOf, qualify } from './reference.ts';

/** Hosts that serve other registries' images and have none of their own. */
const MIRROR_HOST =
  /(?:^|\.)(?:m\.daocloud\.io|azk8s\.cn|edu\.cn|1ms\.run|1panel\.live|xuanyuan\.(?:me|run)|rat\.dev|docker-cn\.com|hub\.docker\.com)$|^registry-1\.docker\.io$|(?:^|[.-])(?:mirrors?|dockerproxy|dockerpull)[.-]/;

/** A mirror's first host label names its upstream, as in `quay.m.daocloud.io`. The default is Docker Hub. */
const UPSTREAMS: readonly (readonly [label: RegExp, registry: string])[] = [
  [/^k8s/, 'registry.k8s.io'],
  [/^gcr/, 'gcr.io'],
  [/^ghcr/, 'ghcr.io'],
  [/^quay/, 'quay.io'],
  [/^mcr/, 'mcr.microsoft.com'],
  [/^elastic/, 'docker.elastic.co'],
];

/** Some mirrors put the upstream in the path: `swr.cn-north-4.myhuaweicloud.com/ddn-k8s/docker.io/nginx`. */
const UPSTREAM_IN_PATH =
  /\/((?:docker\.io|registry\.k8s\.io|k8s\.gcr\.io|gcr\.io|ghcr\.io|quay\.io|mcr\.microsoft\.com|docker\.elastic\.co)\/.+)$/;
/** Namespaces that copy registry.k8s.io, on any host. */
const KUBERNETES_COPY = /\/(?:(?:mirror)?google[-_]?containers|k8s-?gcr|k8sxio)\/(.+)$/;
/** Docker Hub serves each official image under the name of each architecture too. */
const ARCHITECTURE = /^docker\.io\/(?:amd64|arm64v8|arm32v[567]|i386|ppc64le|s390x|riscv64)\/([^/]+)$/;
/** Cloud registries in which users keep copies of public images under their own namespace. */
const COPY_HOST = /\.(?:aliyuncs|myhuaweicloud|tencentyun|volces|baidubce)\.com$|(?:^|\.)daocloud\.io$/;
/** Official image names that users also commonly give to their own images. */
const AMBIGUOUS = /^(?:node|python|golang|ruby|perl|php|registry|hello-world)$/;

const KUBERNETES = 'registry.k8s.io/';

/** Copies of registry.k8s.io are flat: `coredns/coredns` becomes `coredns`. Earlier catalogue entries win. */
const BY_FLAT_NAME = new Map<string, string>([
  ...CATALOGUE.filter(({ repository }) => repository.startsWith(KUBERNETES))
    .map(({ repository }) => [lastPartOf(repository), repository] as const)
    .reverse(),
  ['nginx-ingress-controller', `${KUBERNETES}ingress-nginx/controller`],
]);

function split(repository: string): readonly [host: string, path: string] {
  const slash = repository.indexOf('/');
  return [repository.slice(0, slash), repository.slice(slash + 1)];
}

/** Returns the repository that a mirror serves under this name, or the name itself if it is not on a mirror. */
export function upstreamRepository(repository: string): string {
  const [host, path] = split(repository);
  const copied = KUBERNETES_COPY.exec(repository)?.[1];
  if (copied !== undefined) return BY_FLAT_NAME.get(copied) ?? KUBERNETES + copied;
  const named = UPSTREAM_IN_PATH.exec(repository)?.[1] ?? ARCHITECTURE.exec(repository)?.[1];
  if (named !== undefined) return qualify(named);
  if (!MIRROR_HOST.test(host)) return repository;
  const registry = UPSTREAMS.find(([label]) => label.test(host))?.[1] ?? 'docker.io';
  return qualify(`${registry}/${path}`);
}

/** Lists the public repositories that a private one, such as `harbor.local/library/nginx`, may be a copy of. */
export function possibleOriginals(repository: string): readonly string[] {
  const [host, path] = split(repository);
  if (NFS_PROVISIONER_IMAGE.test(path)) return [`${KUBERNETES}sig-storage/nfs-subdir-external-provisioner`];
  if (host === 'docker.io' || AMBIGUOUS.test(path.replace(/^library\//, ''))) return [];
  const name = lastPartOf(path);
  const paths = COPY_HOST.test(host) && !AMBIGUOUS.test(name) ? [path, name] : [path];
  return paths.map((each) => qualify(`docker.io/${each}`));
}

/**
 * Returns the image of ingress-nginx that a repository copies. Guides keep such copies in any account, with the path written as one name:
 * `someone/ingress-nginx-controller` or `someone/google-containers.ingress-nginx.controller`.
 */
export function ingressNginxOriginal(repository: string): string | undefined {
  if (/(?:ingress[-_]nginx[-_./]|nginx-ingress-)controller$/.test(repository)) return `${KUBERNETES}ingress-nginx/controller`;
  return repository.endsWith('kube-webhook-certgen') ? `${KUBERNETES}ingress-nginx/kube-webhook-certgen` : undefined;
}
