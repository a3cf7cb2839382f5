// IP addresses and ranges (models apimachinery/pkg/util/validation/ip.go with StrictIPCIDRValidation).
import type { Errors, Path } from './field.ts';
import type { IpAddress, IpRange } from './ip-address.ts';
import { formatCidr, formatIp, isIpv4, parseCidr, parseIp } from './ip-address.ts';

const invalidIp = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
const invalidCidr = 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';

function strictProblems(ip: IpAddress, text: string, path: Path, errors: Errors): void {
  if (ip.leadingZeros) errors.invalid(path, text, 'must not have leading 0s');
  if (ip.mapped && !ip.leadingZeros) errors.invalid(path, text, 'must not be an IPv4-mapped IPv6 address');
}

/** Validates an address in a field that accepts non-canonical forms. The object's existing values, `before`, are always accepted. */
export function validateLegacyIp(text: string, path: Path, errors: Errors, before: readonly string[] = []): void {
  if (before.includes(text)) return;
  const ip = parseIp(text);
  if (ip === undefined) errors.invalid(path, text, invalidIp);
  else strictProblems(ip, text, path, errors);
}

/** Requires an address in canonical form. */
export function validateIp(text: string, path: Path, errors: Errors): void {
  const ip = parseIp(text);
  if (ip === undefined) {
    errors.invalid(path, text, invalidIp);
    return;
  }
  const count = errors.length;
  strictProblems(ip, text, path, errors);
  if (errors.length === count && formatIp(ip) !== text) errors.invalid(path, text, `must be in canonical form ("${formatIp(ip)}")`);
}

function strictCidrProblems(range: IpRange, text: string, path: Path, errors: Errors): void {
  if (range.ip.leadingZeros || range.prefixZeros) errors.invalid(path, text, 'must not have leading 0s in IP or prefix length');
  else if (range.ip.mapped) errors.invalid(path, text, 'must not have an IPv4-mapped IPv6 address');
  else if (range.ip.bytes.some((byte, i) => byte !== range.network.bytes[i]))
    errors.invalid(path, text, 'must not have bits set beyond the prefix length');
}

export function validateLegacyCidr(text: string, path: Path, errors: Errors, before: readonly string[] = []): void {
  if (before.includes(text)) return;
  const range = parseCidr(text);
  if (range === undefined) errors.invalid(path, text, invalidCidr);
  else strictCidrProblems(range, text, path, errors);
}

export function validateCidr(text: string, path: Path, errors: Errors): void {
  const range = parseCidr(text);
  if (range === undefined) {
    errors.invalid(path, text, invalidCidr);
    return;
  }
  const count = errors.length;
  strictCidrProblems(range, text, path, errors);
  if (errors.length === count && formatCidr(range) !== text)
    errors.invalid(path, text, `must be in canonical form ("${formatCidr(range)}")`);
}

/** Returns warnings for a valid but non-canonical address. */
export function ipWarnings(text: string, path: Path): readonly string[] {
  const ip = parseIp(text);
  if (ip === undefined) return [];
  if (ip.leadingZeros || ip.mapped) return [path.warning(`non-standard IP address "${text}" is invalid: use "${formatIp(ip)}"`)];
  if (!isIpv4(ip) && formatIp(ip) !== text)
    return [path.warning(`IPv6 address "${text}" should be in RFC 5952 canonical format ("${formatIp(ip)}")`)];
  return [];
}

export function cidrWarnings(text: string, path: Path): readonly string[] {
  const range = parseCidr(text);
  if (range === undefined) return [];
  const warnings: string[] = [];
  const size = isIpv4(range.ip) ? 32 : 128;
  if (range.ip.bytes.some((byte, i) => byte !== range.network.bytes[i])) {
    warnings.push(
      path.warning(
        `CIDR value "${text}" is ambiguous in this context (should be "${formatCidr(range)}" or "${formatIp(range.ip)}/${size}"?)`,
      ),
    );
  }
  if (range.ip.leadingZeros || range.prefixZeros || range.ip.mapped)
    warnings.push(path.warning(`non-standard CIDR value "${text}" is invalid: use "${formatCidr(range)}"`));
  if (warnings.length === 0 && !isIpv4(range.ip) && formatCidr(range) !== text) {
    warnings.push(path.warning(`IPv6 CIDR value "${text}" should be in RFC 5952 canonical format ("${formatCidr(range)}")`));
  }
  return warnings;
}

/** Rejects addresses that are not allowed in endpoints. */
export function validateEndpointIp(text: string, path: Path, errors: Errors): void {
  const ip = parseIp(text);
  if (ip === undefined) {
    errors.invalid(path, text, 'must be a valid IP address');
    return;
  }
  const [first = 0, second = 0, third = 0] = ip.bytes;
  const v4 = isIpv4(ip);
  if (ip.bytes.every((byte) => byte === 0)) errors.invalid(path, text, `may not be unspecified (${text})`);
  if (v4 ? first === 127 : ip.bytes.slice(0, 15).every((byte) => byte === 0) && ip.bytes[15] === 1)
    errors.invalid(path, text, 'may not be in the loopback range (127.0.0.0/8, ::1/128)');
  if (v4 ? first === 169 && second === 254 : first === 0xfe && (second & 0xc0) === 0x80)
    errors.invalid(path, text, 'may not be in the link-local range (169.254.0.0/16, fe80::/10)');
  if (v4 ? first === 224 && second === 0 && third === 0 : first === 0xff && (second & 0x0f) === 2)
    errors.invalid(path, text, 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)');
}
