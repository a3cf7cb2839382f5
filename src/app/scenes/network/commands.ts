// The commands behind the controls of the Network view.
import { parseDocument } from 'yaml';
import type { RequestSender, RequestTarget } from '#protocol/index.ts';
import { quote } from '#lib/shell/quote.ts';

const TIMEOUT_SECONDS = '3';
const DEBUG_IMAGE = 'busybox:1.36';
const URL_PATTERN = /^(?:https?:\/\/)?([a-z\d][a-z\d.-]*)(?::(\d{1,5}))?(?:\/\S*)?$/i;
const PORT_MAX = 65_535;

const commandLine = (words: readonly string[]): string => words.map(quote).join(' ');

/** Returns why a request to this address cannot be sent or drawn. Without a sender, the request comes from outside the cluster. */
export function addressProblem(address: string, sender: RequestSender | undefined): 'invalid' | 'loopback' | 'nameOutside' | undefined {
  const [, host, port = '80'] = URL_PATTERN.exec(address) ?? [];
  if (host === undefined || Number(port) < 1 || Number(port) > PORT_MAX) return 'invalid';
  if (/^(?:localhost$|127\.)/i.test(host)) return 'loopback';
  return sender || /^\d+(?:\.\d+){3}$/.test(host) ? undefined : 'nameOutside';
}

/** Returns the targets that make sense for a sender, with the names that it would use. */
export function targetsFor(targets: readonly RequestTarget[], sender: RequestSender | undefined): readonly RequestTarget[] {
  if (!sender) return targets.filter(({ namespace }) => namespace === undefined);
  const rank = ({ namespace }: RequestTarget): number => (namespace === sender.namespace ? 0 : namespace === undefined ? 2 : 1);
  return targets
    .toSorted((a, b) => rank(a) - rank(b))
    .map((each) => (rank(each) === 1 ? { ...each, address: each.address.replace(/^[^:]+/, `$&.${each.namespace}`) } : each));
}

/** `host` is the Host header, or ''. A pod without an HTTP client gets a debug container, which shares its network. */
export function requestCommand(sender: RequestSender | undefined, address: string, host: string): string {
  const url = address.includes('://') ? address : `http://${address}`;
  const curlArgs = ['-m', TIMEOUT_SECONDS, ...(host === '' ? [] : ['-H', `Host: ${host}`]), url];
  if (!sender) return commandLine(['curl', ...curlArgs]);
  const { name, namespace, hasClient, usesCurl } = sender;
  const access = hasClient ? ['exec', name] : ['debug', name, '-qi', `--image=${DEBUG_IMAGE}`];
  const wget = ['wget', '-qO-', '-T', TIMEOUT_SECONDS, ...(host === '' ? [] : ['--header', `Host: ${host}`]), url];
  return commandLine([
    'kubectl',
    ...access,
    ...(namespace === 'default' ? [] : ['-n', namespace]),
    '--',
    ...(usesCurl ? ['curl', '-sS', ...curlArgs] : wget),
  ]);
}

/** The modes of kube-proxy, with ipvs once for each scheduler. */
export const PROXY_CHOICES = ['iptables', 'ipvs-rr', 'ipvs-lc', 'nftables', 'userspace'] as const;
export type ProxyChoice = (typeof PROXY_CHOICES)[number];

/** Returns undefined if kube-proxy would reject the configuration. */
export function proxyChoiceOf(config: string): ProxyChoice | undefined {
  const document = parseDocument(config);
  const setting = (fallback: string, ...path: readonly string[]): string => {
    const value = document.getIn(path);
    return typeof value === 'string' && value !== '' ? value : fallback;
  };
  const mode = setting('iptables', 'mode');
  const name = mode === 'ipvs' ? `ipvs-${setting('rr', 'ipvs', 'scheduler')}` : mode;
  return document.errors.length > 0 ? undefined : PROXY_CHOICES.find((each) => each === name);
}

/** Changes the mode in kube-proxy's ConfigMap and restarts its pods. The other settings stay, unless the file was invalid. */
export function proxyModeCommand(config: string, choice: ProxyChoice): string {
  const document = parseDocument(proxyChoiceOf(config) ? config : '');
  const [mode, scheduler] = choice.split('-');
  document.set('mode', mode);
  if (scheduler && !document.get('ipvs')) document.delete('ipvs');
  if (scheduler) document.setIn(['ipvs', 'scheduler'], scheduler);
  const patch = JSON.stringify({ data: { 'config.conf': String(document) } });
  const kubectl = ['kubectl', '-n', 'kube-system'];
  return [
    commandLine([...kubectl, 'patch', 'configmap', 'kube-proxy', '-p', patch]),
    commandLine([...kubectl, 'rollout', 'restart', 'daemonset/kube-proxy']),
  ].join(' && ');
}
