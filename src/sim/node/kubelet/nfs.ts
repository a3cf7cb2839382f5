// Decides whether a node can mount an NFS volume. Any server that it can resolve is a stand-in that exports every path.
//
// The storage plugin then mounts the volume through CSI calls, where a real kubelet runs `mount`.
import { isNonexistentName } from '#lib/catalog/images/mistakes.ts';
import { nfsHandleOf } from '#lib/kubernetes/nfs.ts';
import { absolute } from '#lib/shell/paths.ts';
import type { NFSVolumeSource, Node } from '../../api/generated/types.ts';
import type { Context } from '../../kernel/actor.ts';
import { runtimeId } from '../../wire/actors.ts';
import type { NfsExport } from '../../wire/volumes.ts';
import type { KubeletState } from './state.ts';

const IPV4 = /^(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)\.){3}(?:25[0-5]|2[0-4]\d|1?\d?\d)$/;
const IPV6 = /^\[?[\da-f]*:[\da-f]*:[\da-f:]*\]?$/i;
const DOMAIN_NAME = /^(?:[a-z\d][a-z\d-]*\.)+[a-z][a-z\d-]*\.?$/i;
/** Matches a placeholder such as `192.168.1.xxx`, which has the form of a domain name. */
const UNFINISHED_ADDRESS = /^(?:[\dx]+\.){3}[\dx]+$/i;
const CLUSTER_NAME = /\.(?:svc|cluster\.local\.?)$/;

/** The mount runs on the node, which does not use the cluster's DNS. So a Service's name fails, as on a real cluster. */
export function resolvesOnNode(state: KubeletState, server: string, ctx: Context): boolean {
  const isMachine = ctx.exists(runtimeId(server));
  if (IPV4.test(server) || IPV6.test(server) || isMachine) return true;

  const [name, namespace] = server.split('.');
  const isService = CLUSTER_NAME.test(server) || state.client.informers.get('services')?.get(`${namespace}/${name}`) !== undefined;
  return DOMAIN_NAME.test(server) && !isService && !UNFINISHED_ADDRESS.test(server) && !isNonexistentName(server);
}

/** If a share's server is a node, by name or by address, has that node serve the share from its own directory. */
export function requestExport({ server, path }: NFSVolumeSource, ctx: Context): void {
  const nodes = (ctx.readStore('/registry/minions/') ?? []) as readonly Node[];
  const node = nodes.find(({ status }) => status?.addresses?.some(({ address }) => address === server));
  const runtime = runtimeId(node?.metadata.name ?? server);

  const request: NfsExport = { type: 'nfs-export', volumeId: nfsHandleOf(server), path: absolute(path, '/').slice(1) };
  if (ctx.exists(runtime)) ctx.send(runtime, request);
}

/** Returns the kubelet's error for a server that does not resolve. */
export function unresolvedServerError({ server, path }: NFSVolumeSource, options: readonly string[], folder: string): string {
  const flags = options.length > 0 ? `-o ${options.join(',')} ` : '';
  return [
    'mount failed: exit status 32',
    'Mounting command: mount',
    `Mounting arguments: -t nfs ${flags}${server}:${path} ${folder}`,
    `Output: mount.nfs: Failed to resolve server ${server}: Name or service not known`,
  ].join('\n');
}
