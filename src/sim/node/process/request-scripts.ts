// What programs of installations ask the API server for before they go on or end, written as scripts: other pods wait for the Secrets
// that they make. kube-webhook-certgen, whose jobs come with ingress-nginx, also has its certificate trusted.
import { readArgs } from '../../../shell/programs/args.ts';
import { bytesOfText } from '../../../base/byte-text.ts';
import { encodeBytes } from '../../../base/base64.ts';
import type { CatalogueImage } from '../../../catalog/images/catalogue.ts';
import { digestOf } from '../../../catalog/images/reference.ts';
import type { ContainerConfig } from '../../wire/cri.ts';

const API = 'https://kubernetes.default.svc';
const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const ASK = `curl -sk -H "Authorization: Bearer $(cat ${ACCOUNT}/token)" -H 'Content-Type: application/json'`;
/** Nobody looks into it: the simulator has no keys. */
const CERTIFICATE = encodeBytes(bytesOfText('-----BEGIN CERTIFICATE-----\nsimulated\n-----END CERTIFICATE-----\n'));

type Words = readonly string[];

/** By the end of an image's name: what its program asks for, and which program goes on afterwards. */
const SCRIPTS: readonly (readonly [string, (words: Words, config: ContainerConfig) => string | undefined])[] = [
  ['/kube-webhook-certgen', certgen],
  ['/argocd', argocd],
  ['/metallb/controller', metallb],
  ['/nginx-gateway-fabric', nginxGateway],
];

/** The script that stands for a container's own program; undefined: it asks for nothing, or nothing is known of it. */
export function requestScript({ repository }: CatalogueImage, config: ContainerConfig): Words | undefined {
  const script = SCRIPTS.find(([end]) => repository.endsWith(end))?.[1]([...config.command, ...config.args], config);
  return script === undefined ? undefined : ['sh', '-c', script];
}

function certgen(words: Words): string {
  const args = readArgs(words, '', []);
  const [namespace = 'default', secret = '', webhook = ''] = ['namespace', 'secret-name', 'webhook-name'].map((name) => args.value(name));
  return args.words[0] === 'patch'
    ? patching(webhook)
    : creating(secret, { ca: CERTIFICATE, cert: CERTIFICATE, key: CERTIFICATE }, namespace);
}

function argocd([program = '', , task]: Words, config: ContainerConfig): string | undefined {
  if (task === 'redis-initial-password') return creating('argocd-redis', { auth: password(config) });
  const isServer = program.endsWith('/argocd-server');
  return isServer ? `${creating('argocd-initial-admin-secret', { password: password(config) })}\nexec ${program}` : undefined;
}

/** The members of its list of speakers share a key. */
function metallb(_: Words, config: ContainerConfig): string | undefined {
  const secret = config.env.find(({ name }) => name === 'METALLB_ML_SECRET_NAME')?.value;
  return secret === undefined ? undefined : `${creating(secret, { secretkey: password(config) })}\nexec /controller`;
}

/** The job that makes the certificates by which the controller and its nginx know each other. */
function nginxGateway(words: Words): string | undefined {
  if (words[0] !== 'generate-certs') return undefined;
  const args = readArgs(words, '', []);
  const data = { 'ca.crt': CERTIFICATE, 'tls.crt': CERTIFICATE, 'tls.key': CERTIFICATE };
  return ['server-tls-secret', 'agent-tls-secret'].map((flag) => creating(args.value(flag) ?? '', data)).join('\n');
}

const password = ({ hostname }: ContainerConfig): string => encodeBytes(bytesOfText(digestOf(hostname).slice(-16)));

/** One that is there already stays as it is. */
function creating(name: string, data: Readonly<Record<string, string>>, namespace = `$(cat ${ACCOUNT}/namespace)`): string {
  const body = JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, type: 'Opaque', data });
  return `${ASK} -o /dev/null -d '${body}' ${API}/api/v1/namespaces/${namespace}/secrets`;
}

function patching(name: string): string {
  const url = `${API}/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/${name}`;
  return `found=$(${ASK} ${url} | sed 's/"clientConfig": *{/"clientConfig":{"caBundle":"${CERTIFICATE}",/g')\n${ASK} -o /dev/null -X PUT -d "$found" ${url}`;
}
