// Safe sysctls, which cannot affect other pods (models pkg/kubelet/sysctl). All others are forbidden.
import type { Pod } from '../../api/generated/types.ts';
import type { Rejection } from './admission.ts';

const SAFE = new Set([
  'kernel.shm_rmid_forced',
  ...['ip_local_port_range', 'tcp_syncookies', 'ping_group_range', 'ip_unprivileged_port_start', 'ip_local_reserved_ports'].map(ipv4Sysctl),
  ...['tcp_keepalive_time', 'tcp_fin_timeout', 'tcp_keepalive_intvl', 'tcp_keepalive_probes', 'tcp_rmem', 'tcp_wmem'].map(ipv4Sysctl),
]);

function ipv4Sysctl(name: string): string {
  return `net.ipv4.${name}`;
}

export function sysctlRejection({ spec }: Pod): Rejection | undefined {
  for (const { name } of spec?.securityContext?.sysctls ?? []) {
    const plain = name.replaceAll('/', '.');
    const shared = plain.startsWith('net.') ? (spec?.hostNetwork === true ? 'net' : '') : spec?.hostIPC === true ? 'ipc' : '';
    const problem = SAFE.has(plain) ? shared && `not allowed with host ${shared} enabled` : 'not allowlisted';
    if (problem) return { reason: 'SysctlForbidden', message: `forbidden sysctl: ${JSON.stringify(plain)} ${problem}` };
  }
  return undefined;
}
