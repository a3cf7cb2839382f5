// The rule for the names of drivers.
import type { Check } from './engine.ts';
import { dns1123Subdomain } from './names.ts';
import { format, maxBytes, required } from './rules.ts';

/** A DNS subdomain of at most 63 bytes, which may have uppercase letters. */
export const driverName: Check<string> = required(
  maxBytes(63),
  format((name) => dns1123Subdomain(name.toLowerCase())),
);
