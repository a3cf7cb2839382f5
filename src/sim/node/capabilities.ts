// Container privileges as passed to the runtime: user, kernel capabilities and security profiles.
import type { Container } from '../api/generated/types.ts';

const NAMES = (
  'CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE NET_BROADCAST NET_ADMIN ' +
  'NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME ' +
  'SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON ' +
  'BPF CHECKPOINT_RESTORE'
).split(' ');
const ALL = 2 ** NAMES.length - 1;
/** containerd's default capabilities. */
export const DEFAULT_CAPABILITIES = 0xa8_04_25_fb;

const bitOf = (name: string): number => 2 ** NAMES.indexOf(name);

export function hasCapability(capabilities: number, name: string): boolean {
  return Math.floor(capabilities / bitOf(name)) % 2 === 1;
}

/** Returns a container's effective capabilities. `add` is applied before `drop`, and ALL before individual names. */
export function capabilitiesOf({ privileged, capabilities }: NonNullable<Container['securityContext']>): number {
  if (privileged) return ALL;
  const [add, drop] = [capabilities?.add, capabilities?.drop].map((list = []) =>
    list.map((name) => name.toUpperCase().replace(/^CAP_/, '')),
  );
  let bits = add?.includes('ALL') ? ALL : DEFAULT_CAPABILITIES;
  if (drop?.includes('ALL')) bits = 0;
  for (const name of add ?? []) if (NAMES.includes(name) && !hasCapability(bits, name)) bits += bitOf(name);
  for (const name of drop ?? []) if (NAMES.includes(name) && hasCapability(bits, name)) bits -= bitOf(name);
  return bits;
}
