// kubeadm's configuration file. Its simulated fields become the flags that mean the same.
import type { LenientLine } from '#lib/go/lenient-flags.ts';
import type { Json } from '../../api/generated/types.ts';
import { processDisk } from '../system/disk.ts';
import { noEffect } from '../system/hints.ts';
import { warn } from '../system/output.ts';
import { fieldsOf, isObject, readObject, textOf } from '../system/yaml-fields.ts';
import type { ProgramProcess } from '../../linux/process.ts';
import { KubeadmError } from './run.ts';
import type { Run } from './run.ts';

const defaultsOf = (gitVersion: string): string => `apiVersion: kubeadm.k8s.io/v1beta4
bootstrapTokens:
- groups:
  - system:bootstrappers:kubeadm:default-node-token
  token: abcdef.0123456789abcdef
  ttl: 24h0m0s
  usages:
  - signing
  - authentication
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: 1.2.3.4
  bindPort: 6443
nodeRegistration:
  criSocket: unix:///var/run/containerd/containerd.sock
  imagePullPolicy: IfNotPresent
  name: node
  taints: null
---
apiServer: {}
apiVersion: kubeadm.k8s.io/v1beta4
certificatesDir: /etc/kubernetes/pki
clusterName: kubernetes
controllerManager: {}
dns: {}
etcd:
  local:
    dataDir: /var/lib/etcd
imageRepository: registry.k8s.io
kind: ClusterConfiguration
kubernetesVersion: ${gitVersion.slice(1)}
networking:
  dnsDomain: cluster.local
  serviceSubnet: 10.96.0.0/12
proxy: {}
scheduler: {}`;

const FLAGS_BY_FIELD: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'bootstrapTokens.token': 'token',
    'bootstrapTokens.ttl': 'token-ttl',
    certificatesDir: 'cert-dir',
    controlPlaneEndpoint: 'control-plane-endpoint',
    imageRepository: 'image-repository',
    kubernetesVersion: 'kubernetes-version',
    'localAPIEndpoint.advertiseAddress': 'apiserver-advertise-address',
    'localAPIEndpoint.bindPort': 'apiserver-bind-port',
    'networking.dnsDomain': 'service-dns-domain',
    'networking.podSubnet': 'pod-network-cidr',
    'networking.serviceSubnet': 'service-cidr',
    'nodeRegistration.criSocket': 'cri-socket',
    'nodeRegistration.ignorePreflightErrors': 'ignore-preflight-errors',
    'nodeRegistration.name': 'node-name',
    skipPhases: 'skip-phases',
  }),
);
const GROUP = 'kubeadm.k8s.io';
/** The other fields with a flag belong to ClusterConfiguration. */
const INIT_FIELD = /^(?:bootstrapTokens|localAPIEndpoint|nodeRegistration|skipPhases)\b/;
/** The flags that may be given together with the file. */
const OVERRIDES = ['cri-socket', 'ignore-preflight-errors', 'node-name', 'skip-phases'];
/** Settings that say what the simulated cluster does anyway. */
const HARMLESS = [
  'bootstrapTokens.groups: system:bootstrappers:kubeadm:default-node-token',
  'bootstrapTokens.usages: signing,authentication',
  'cgroupDriver: systemd',
  'clusterName: kubernetes',
  'etcd.local.dataDir: /var/lib/etcd',
  'mode: iptables',
  'nodeRegistration.imagePullPolicy: IfNotPresent',
];

export const printDefaults = (run: Run): void => run.print(defaultsOf(run.gitVersion));

function checkVersion(apiVersion: string, kind: string, process: ProgramProcess): void {
  const migrate = "'kubeadm config migrate'";
  const spec = `API spec: "${apiVersion}" (kind: "${kind}")`;
  if (apiVersion === `${GROUP}/v1beta3`) warn(process, `your configuration file uses a deprecated ${spec}. Please use ${migrate}.`);
  else if (/\/v1(?:alpha\d|beta[12])$/.test(apiVersion))
    throw new KubeadmError(`your configuration file uses an old ${spec}. Please use an older kubeadm and run ${migrate}.`);
  else if (apiVersion !== `${GROUP}/v1beta4`)
    throw new KubeadmError(`no kind "${kind}" is registered for version "${apiVersion}" in scheme`);
}

/** Returns a document's settings, each with the flag that means the same. */
function settingsIn(text: string, process: ProgramProcess): readonly (readonly [field: string, value: Json, flag: string | undefined])[] {
  const document = readObject(text);
  if (typeof document === 'string') throw new KubeadmError(`error converting YAML to JSON: ${document}`);
  if (Object.keys(document).length === 0) return [];
  const { apiVersion: version, kind: named, bootstrapTokens: tokens, ...rest } = document;
  const [apiVersion, kind] = [textOf(version), textOf(named)];
  if (apiVersion === '' || kind === '')
    throw new KubeadmError('invalid configuration: kind and apiVersion is mandatory information that must be specified');
  const isOwn = /^(?:Init|Cluster)Configuration$/.test(kind);
  if (isOwn) checkVersion(apiVersion, kind, process);
  else if (!/^Kube(?:let|Proxy)Configuration$/.test(kind)) {
    warn(process, `[config] WARNING: Ignored configuration document with GroupVersionKind ${apiVersion}, Kind=${kind}`);
    return [];
  }
  const [first, ...more]: readonly Json[] = Array.isArray(tokens) ? tokens : [];
  const fields = fieldsOf({
    ...rest,
    ...(isObject(first) && { bootstrapTokens: first }),
    ...(more.length > 0 && { 'bootstrapTokens[1:]': more }),
  });
  return [...fields].flatMap(([field, value]) => {
    const flag = FLAGS_BY_FIELD.get(field);
    if (flag === undefined || kind === (INIT_FIELD.test(field) ? 'InitConfiguration' : 'ClusterConfiguration'))
      return [[field, value, flag] as const];
    warn(process, `error unmarshaling configuration ${kind}: strict decoding error: unknown field "${field}"`);
    return [];
  });
}

/** Returns the flags that stand for the file of --config, and warns about its other settings. */
export function flagsFromConfig(args: LenientLine, process: ProgramProcess): readonly string[] {
  const path = args.value('config');
  if (path === undefined) return [];
  const mixed = [...FLAGS_BY_FIELD.values()].filter((flag) => args.has(flag) && !OVERRIDES.includes(flag));
  if (mixed.length > 0) throw new KubeadmError(`can not mix '--config' with arguments [${mixed.join(' ')}]`);
  const text = processDisk(process).read(path);
  if (text === undefined) throw new KubeadmError(`unable to read config from "${path}" : open ${path}: no such file or directory`);
  return text
    .split(/^---.*$/m)
    .flatMap((document) => settingsIn(document, process))
    .flatMap(([field, value, flag]) => {
      const setting = `${field}: ${textOf(value)}`;
      if (value === null || value === '' || HARMLESS.includes(setting)) return [];
      if (flag === undefined) warn(process, `${path}: ${noEffect(setting)}`);
      return flag === undefined ? [] : `--${flag}=${textOf(value)}`;
    });
}
