// Reads and validates the flags of kubeadm init.
import { SIMULATES } from '#lib/kubernetes/messages/phrases.ts';
import { OptionError } from '#lib/base/option-error.ts';
import { containsAddress, rangeOf } from '../../net/addresses.ts';
import { CLUSTER_DOMAIN, isAddress } from '../../net/names.ts';
import { serviceRange } from '../../net/service-range.ts';
import { PKI } from '../system/certificates.ts';
import { resolveHost } from '../system/disk.ts';
import { leaveOut, alternativeHint } from '../system/hints.ts';
import { API_PORT } from '../bare-machine/settings.ts';
import { overlaps } from '../system/subnets.ts';
import { DEFAULT_REPOSITORY, repositoryOf } from './images.ts';
import type { PlaneSettings } from './manifests.ts';
import { KubeadmError } from './run.ts';
import type { Run } from './run.ts';

const NODE_MASK = 24;
const OVERLAPS = 'it overlaps with';
const SKIPPABLE_PHASES = ['addon', 'addon/coredns', 'addon/kube-proxy', 'mark-control-plane', 'preflight', 'show-join-command'];

export interface InitSettings extends PlaneSettings {
  /** The API server's `host:port` in kubeconfig files and in the join command. */
  readonly endpoint: string;
  readonly skippedPhases: readonly string[];
}

/** Refuses any other value of these flags. The first value of each is the default. */
export function requireValues({ args }: Run, allowedByFlag: Readonly<Record<string, readonly string[]>>): void {
  for (const [flag, allowed] of Object.entries(allowedByFlag))
    if (!allowed.includes(args.value(flag) ?? allowed[0] ?? ''))
      throw new KubeadmError(`${SIMULATES} only --${flag}=${allowed[0]} on this machine. Use that value, or leave the flag out.`);
}

function podCidrProblem(cidr: string, taken: readonly string[]): string | undefined {
  const range = rangeOf(cidr);
  if (!range || cidr.split(/[./]/).some((part) => Number(part) > 255)) return "couldn't parse subnet; expected one such as 10.244.0.0/16";
  if (range.prefix > NODE_MASK)
    return `the size of podSubnet with mask ${range.prefix} is smaller than the size of node subnet with mask 24`;
  const overlap = taken.find((each) => overlaps(cidr, each));
  return overlap && `${OVERLAPS} ${overlap}`;
}

function serviceCidrOf(text: string, address: string): string {
  const invalid = (problem: string): KubeadmError => new KubeadmError(`networking.serviceSubnet: Invalid value: "${text}": ${problem}`);
  try {
    const { cidr, size } = serviceRange(text);
    // The DNS Service gets the tenth address.
    if (size < 10) throw invalid('subnet with 10 IP address(es) is required');
    if (containsAddress(cidr, address)) throw invalid(`it overlaps with ${address}`);
    return cidr;
  } catch (error) {
    throw error instanceof OptionError ? invalid(error.message) : error;
  }
}

function checkedSettings(run: Run, standard: InitSettings): InitSettings {
  const { args, address, name } = run;
  const dualStack = ['pod-network-cidr', 'service-cidr'].find((flag) => args.value(flag)?.includes(':'));
  if (dualStack) throw new KubeadmError(leaveOut(`--${dualStack}=${args.value(dualStack)}`));
  const advertised = args.value('apiserver-advertise-address') || address;
  if (!isAddress(advertised))
    throw new KubeadmError(`couldn't use "${advertised}" as "apiserver-advertise-address", must be ipv4 or ipv6 address`);
  const [host = ''] = (args.value('control-plane-endpoint') ?? address).split(':');
  const ownHosts = [address, name, ...(resolveHost(run.disk, host) === address ? [host] : [])];
  requireValues(run, {
    'apiserver-advertise-address': [address, '0.0.0.0', ''],
    'apiserver-bind-port': [String(API_PORT)],
    'cert-dir': [PKI],
    'control-plane-endpoint': ownHosts.flatMap((each) => [each, `${each}:${API_PORT}`]),
    'service-dns-domain': [CLUSTER_DOMAIN],
  });
  const skippedPhases = args.all('skip-phases').flatMap((list) => list.split(','));
  const phase = skippedPhases.find((each) => !SKIPPABLE_PHASES.includes(each));
  if (phase !== undefined) throw new KubeadmError(leaveOut(`--skip-phases=${phase}`));
  const serviceCidr = serviceCidrOf(args.value('service-cidr') ?? standard.serviceCidr, address);
  return { ...standard, serviceCidr, repository: repositoryOf(run), endpoint: `${host}:${API_PORT}`, skippedPhases };
}

export function defaultSettings(run: Run): InitSettings {
  const { args, address, kubernetes } = run;
  const [podCidr, serviceCidr] = [args.value('pod-network-cidr') ?? '', run.machine.directory?.serviceCidr ?? ''];
  const endpoint = `${address}:${API_PORT}`;
  return { address, podCidr, serviceCidr, repository: DEFAULT_REPOSITORY, kubernetes, endpoint, skippedPhases: [] };
}

export function settingsOf(run: Run): InitSettings {
  return checkPodCidr(checkedSettings(run, defaultSettings(run)));
}

export function checkPodCidr(settings: InitSettings): InitSettings {
  const { podCidr, address } = settings;
  const problem = podCidr === '' ? undefined : podCidrProblem(podCidr, [address, settings.serviceCidr]);
  // The real kubeadm accepts an overlap, and traffic then goes astray.
  if (problem?.startsWith(OVERLAPS))
    throw new KubeadmError(alternativeHint(`--pod-network-cidr=${podCidr} (${problem})`, '--pod-network-cidr=10.244.0.0/16'));
  if (problem) throw new KubeadmError(`networking.podSubnet: Invalid value: "${podCidr}": ${problem}`);
  return settings;
}
