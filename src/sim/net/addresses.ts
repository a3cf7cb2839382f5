// IPv4 addresses as numbers, and ranges of them.

export function parseAddress(text: string): number {
  return text.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

export function formatAddress(address: number): string {
  return `${Math.floor(address / 16_777_216) % 256}.${Math.floor(address / 65_536) % 256}.${Math.floor(address / 256) % 256}.${address % 256}`;
}

/** The range between the gateway and the broadcast address. */
export interface Range {
  readonly cidr: string;
  readonly prefix: number;
  readonly gateway: number;
  readonly first: number;
  readonly last: number;
}

/** Computes the host-local IPAM range of an IPv4 CIDR. The first usable address is reserved for the gateway. */
export function rangeOf(cidr: string): Range | undefined {
  const [base = '', bits = ''] = cidr.split('/');
  const prefix = Number(bits);
  if (!/^\d+\.\d+\.\d+\.\d+$/.test(base) || !(prefix >= 8 && prefix <= 30)) return undefined;
  const size = 2 ** (32 - prefix);
  const network = Math.floor(parseAddress(base) / size) * size;
  return { cidr, prefix, gateway: network + 1, first: network + 2, last: network + size - 2 };
}

export function containsAddress(cidr: string, address: string): boolean {
  const [base = '', bits = '32'] = cidr.split('/');
  const size = 2 ** (32 - Number(bits));
  return Math.floor(parseAddress(base) / size) === Math.floor(parseAddress(address) / size);
}
