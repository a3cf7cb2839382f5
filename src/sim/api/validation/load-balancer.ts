// The rules for the addresses in the status of a Service or an Ingress.
import type { Check, Rules } from './engine.ts';
import { compile } from './engine.ts';
import { parseIp } from './ip-address.ts';
import { legacyIp } from './ip.ts';
import { dns1123Subdomain } from './names.ts';
import { each, format, must, optional, using, when } from './rules.ts';

interface Address {
  readonly ip?: string;
  readonly hostname?: string;
}

export const notAnIp: Check<string> = must((host) => parseIp(host) === undefined, 'must be a DNS name, not an IP address');

/** The context has the stored addresses. `between` comes after the rules for `ip`, and before those for `hostname`. */
export function balancerAddresses<T extends Address>(between: Rules<T>): Check<readonly T[]> {
  const ip = compile<Address, readonly Address[], unknown>({
    ip: optional(when((text, { context }) => !context.some((stored) => stored.ip === text), legacyIp)),
  });
  const hostname = compile<Address, unknown, unknown>({ hostname: optional(format(dns1123Subdomain), notAnIp) });
  return using<readonly T[], unknown, unknown, readonly Address[]>(
    (_, { old = [] }) => old,
    each<T, readonly Address[], unknown>(ip, compile(between), hostname),
  );
}
