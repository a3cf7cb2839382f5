// Parses and formats IP addresses and ranges.

export interface IpAddress {
  /** 4 or 16 bytes. An IPv4-mapped IPv6 address has 4. */
  readonly bytes: readonly number[];
  readonly leadingZeros: boolean;
  readonly mapped: boolean;
}

const [DOT, ZERO, NINE] = [46, 48, 57];

/** Parses by character, because every pod has addresses and splitting strings is many times slower. */
function parseIpv4(text: string): IpAddress | undefined {
  const bytes: number[] = [];
  let leadingZeros = false;
  let digits = 0;
  let byte = 0;
  for (let i = 0; i <= text.length; i++) {
    const code = i < text.length ? text.charCodeAt(i) : DOT;
    if (code >= ZERO && code <= NINE) {
      if (digits > 0 && byte === 0) leadingZeros = true;
      byte = byte * 10 + code - ZERO;
      digits++;
      continue;
    }
    if (code !== DOT || digits === 0 || byte > 255) return undefined;
    bytes.push(byte);
    digits = byte = 0;
  }
  return bytes.length === 4 ? { bytes, leadingZeros, mapped: false } : undefined;
}

/** Like Go's net.ParseIP, but accepts leading zeros in IPv4 addresses and flags them in the result. */
export function parseIp(text: string): IpAddress | undefined {
  if (!text.includes(':')) return parseIpv4(text);
  let head = text;
  let tail: readonly number[] = [];
  let leadingZeros = false;
  if (text.includes('.')) {
    const at = text.lastIndexOf(':') + 1;
    const v4 = parseIpv4(text.slice(at));
    if (v4 === undefined) return undefined;
    leadingZeros = v4.leadingZeros;
    tail = v4.bytes;
    head = text.slice(0, at).endsWith('::') ? text.slice(0, at) : text.slice(0, at - 1);
  }
  const bytes = parseGroups(head, 16 - tail.length);
  if (bytes === undefined) return undefined;
  const all = [...bytes, ...tail];
  const mapped = all.slice(0, 10).every((byte) => byte === 0) && all[10] === 0xff && all[11] === 0xff;
  return { bytes: mapped ? all.slice(12) : all, leadingZeros, mapped };
}

function parseGroups(text: string, size: number): readonly number[] | undefined {
  const halves = text.split('::');
  if (halves.length > 2) return undefined;
  const [front, back] = halves.map((half) => (half === '' ? [] : half.split(':')));
  const groups = [...(front ?? []), ...(back ?? [])];
  if (!groups.every((group) => /^[0-9a-fA-F]{1,4}$/.test(group))) return undefined;
  const missing = size / 2 - groups.length;
  if (back === undefined ? missing !== 0 : missing < 1) return undefined;
  const zeros = Array.from({ length: missing }, () => '0');
  return [...(front ?? []), ...zeros, ...(back ?? [])].flatMap((group) => [
    Number.parseInt(group, 16) >> 8,
    Number.parseInt(group, 16) & 0xff,
  ]);
}

/** Formats IPv6 according to RFC 5952, and IPv4 as dotted decimal. */
export function formatIp({ bytes }: IpAddress): string {
  if (bytes.length === 4) return bytes.join('.');
  const groups: number[] = [];
  for (let i = 0; i < 16; i += 2) groups.push(((bytes[i] ?? 0) << 8) | (bytes[i + 1] ?? 0));
  let best = { start: -1, length: 1 };
  for (let i = 0; i < 8; i++) {
    let length = 0;
    while (groups[i + length] === 0) length++;
    if (length > best.length) best = { start: i, length };
  }
  const hex = groups.map((group) => group.toString(16));
  if (best.start < 0) return hex.join(':');
  return `${hex.slice(0, best.start).join(':')}::${hex.slice(best.start + best.length).join(':')}`;
}

export function isIpv4(ip: IpAddress): boolean {
  return ip.bytes.length === 4;
}

export interface IpRange {
  readonly ip: IpAddress;
  readonly prefix: number;
  /** The address with the bits after the prefix cleared. */
  readonly network: IpAddress;
  readonly prefixZeros: boolean;
}

function applyMask({ bytes }: IpAddress, prefix: number): readonly number[] {
  return bytes.map((byte, i) => byte & (0xff << Math.max(0, Math.min(8, (i + 1) * 8 - prefix))) & 0xff);
}

/** Like Go's net.ParseCIDR, but accepts leading zeros and flags them in the result. */
export function parseCidr(text: string): IpRange | undefined {
  const slash = text.indexOf('/');
  const digits = text.slice(slash + 1);
  const ip = slash < 0 ? undefined : parseIp(text.slice(0, slash));
  if (ip === undefined || !/^[0-9]+$/.test(digits)) return undefined;
  const written = Number(digits);
  const prefix = ip.mapped ? written - 96 : written;
  if (written > (ip.mapped || !isIpv4(ip) ? 128 : 32) || prefix < 0) return undefined;
  return { ip, prefix, network: { ...ip, bytes: applyMask(ip, prefix) }, prefixZeros: digits.length > 1 && digits.startsWith('0') };
}

/** Whether a CIDR contains another network. A single address has a full-length prefix. */
export function cidrContains(text: string, ip: IpAddress, prefix: number): boolean {
  const outer = parseCidr(text);
  return outer !== undefined && outer.prefix <= prefix && outer.network.bytes.join() === applyMask(ip, outer.prefix).join();
}

export function formatCidr(range: IpRange): string {
  return `${formatIp(range.network)}/${range.prefix}`;
}
