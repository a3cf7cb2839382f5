import { containsAddress } from '../../net/addresses.ts';

const baseOf = (subnet: string): string => subnet.replace(/\/.*/, '');

/** Whether two IPv4 subnets share an address. Either may be a single address. */
export const overlaps = (a: string, b: string): boolean => containsAddress(a, baseOf(b)) || containsAddress(b, baseOf(a));
