// The /etc/hosts and /etc/resolv.conf that Docker writes for a container, and the variables of `--link`.
import type { PodNames, Variable } from '../../wire/cri.ts';
import { internalIpOf } from '../../node/args.ts';
import { MACHINE_DNS } from '../../node/etc-files.ts';
import type { RuntimeState } from '../../node/runtime/state.ts';
import { dockerContainers } from './call.ts';
import type { FoundContainer } from './call.ts';
import { BRIDGE_GATEWAY, interfacesOf } from './network.ts';
import { exposedPortsOf } from './public-images.ts';

/** The address of the daemon's DNS server in a container on a user-defined network. */
const EMBEDDED_DNS = '127.0.0.11';
const HOSTS = `127.0.0.1\tlocalhost
::1\tlocalhost ip6-localhost ip6-loopback
fe00::\tip6-localnet
ff00::\tip6-mcastprefix
ff02::1\tip6-allnodes
ff02::2\tip6-allrouters
`;

interface Link {
  readonly alias: string;
  readonly target: FoundContainer;
  readonly ip: string;
}

/** Returns the links of a container whose targets run on one of its networks. */
export function linksOf(state: RuntimeState, { spec: { links = [] }, endpoints }: FoundContainer): readonly Link[] {
  return links.flatMap(({ container, alias }) => {
    const target = dockerContainers(state).find(({ id }) => id === container);
    const shared = target && interfacesOf(state, target).find(({ network }) => endpoints.some((each) => each.network === network.name));
    return target && shared ? [{ alias, target, ip: shared.ip }] : [];
  });
}

/** On the default bridge, a link also passes on the target's ports and variables. */
export function linkVariables(state: RuntimeState, found: FoundContainer): readonly Variable[] {
  return (found.endpoints[0]?.network === 'bridge' ? linksOf(state, found) : []).flatMap(({ alias, target, ip }) => {
    const ports = exposedPortsOf(target.record.config);
    const pairs: readonly (readonly [string, string])[] = [
      ['NAME', `/${found.spec.name}/${alias}`],
      ...ports.slice(0, 1).map((port) => ['PORT', `tcp://${ip}:${port}`] as const),
      ...ports.flatMap((port) =>
        Object.entries({ '': `tcp://${ip}:${port}`, _ADDR: ip, _PORT: String(port), _PROTO: 'tcp' }).map(
          ([suffix, value]) => [`PORT_${port}_TCP${suffix}`, value] as const,
        ),
      ),
      ...target.spec.env.map(({ name, value }) => [`ENV_${name}`, value] as const),
    ];
    return pairs.map(([name, value]) => ({ name: `${alias.toUpperCase().replaceAll('-', '_')}_${name}`, value }));
  });
}

export function namesOf(state: RuntimeState, found: FoundContainer): PodNames {
  const { spec, endpoints, record } = found;
  const addresses = spec.hostNetwork ? [internalIpOf(state.args.index)] : endpoints.map(({ ip }) => ip).filter(Boolean);
  const names = { ...record.config.names, ip: addresses[0] ?? '' };
  const { hosts = [], dnsServers = [], dnsSearches = [], dnsOptions = [] } = spec;
  const lines = [
    ...hosts.map(({ name, ip }) => `${ip === 'host-gateway' ? BRIDGE_GATEWAY : ip}\t${name}\n`),
    ...linksOf(state, found).map(
      ({ alias, target, ip }) => `${ip}\t${[...new Set([alias, target.record.config.hostname, target.spec.name])].join(' ')}\n`,
    ),
    ...addresses.map((ip) => `${ip}\t${record.config.hostname}\n`),
  ];
  const isUserDefined = endpoints.some(({ network }) => state.docker.networks.some(({ name }) => name === network));
  const servers = isUserDefined ? [EMBEDDED_DNS] : dnsServers.length > 0 ? dnsServers : [MACHINE_DNS];
  const options = [...dnsOptions, ...(isUserDefined && !dnsOptions.some((each) => each.startsWith('ndots:')) ? ['ndots:0'] : [])];
  const resolvConf = [
    ...servers.map((server) => `nameserver ${server}\n`),
    dnsSearches.length > 0 ? `search ${dnsSearches.join(' ')}\n` : '',
    options.length > 0 ? `options ${options.join(' ')}\n` : '',
    isUserDefined && dnsServers.length > 0 ? `\n# ExtServers: [${dnsServers.join(' ')}]\n` : '',
  ].join('');
  return { ...names, resolvConf, hosts: HOSTS + lines.join('') };
}
