// Linux capabilities. A set is a number with one bit for each, as /proc shows it. It has 41 bits, too many for the bitwise operators.
import type { SecurityContext } from '../api/generated/types.ts';

/** In the order of their bits. */
const NAMES = `CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE NET_BROADCAST
NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME
SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF
CHECKPOINT_RESTORE`.split(/\s/);

/** The runtime's default capabilities. */
export const DEFAULT_CAPABILITIES = 0xa80425fb;

export function hasCapability(set: number, name: string): boolean {
  return Math.floor(set / 2 ** NAMES.indexOf(name)) % 2 === 1;
}

/** For each capability, a mention by name beats `ALL`, which beats the default. Between equal mentions, `drop` wins. */
export function capabilitiesOf({ privileged, capabilities }: SecurityContext): number {
  if (privileged) return 2 ** NAMES.length - 1;
  if (!capabilities) return DEFAULT_CAPABILITIES;
  const mentions = (entries: readonly string[] | undefined, isGranted: boolean): readonly (readonly [string, boolean])[] =>
    (entries ?? []).map((entry) => [entry.toUpperCase().replace(/^CAP_/, ''), isGranted]);
  const verdicts = new Map([...mentions(capabilities.add, true), ...mentions(capabilities.drop, false)]);
  const isGranted = (name: string): boolean => verdicts.get(name) ?? verdicts.get('ALL') ?? hasCapability(DEFAULT_CAPABILITIES, name);
  return NAMES.reduce((set, name, bit) => (isGranted(name) ? set + 2 ** bit : set), 0);
}
