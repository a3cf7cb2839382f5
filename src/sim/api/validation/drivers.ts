// Validates CSI driver names.
import type { Errors, Path } from './field.ts';
import { byteLength } from './field.ts';
import { dns1123Subdomain } from './names.ts';

/** A driver name must be a DNS subdomain of at most 63 bytes. Uppercase letters are allowed. */
export function validateDriverName(name: string, path: Path, errors: Errors): void {
  if (name === '') {
    errors.required(path);
    return;
  }
  if (byteLength(name) > 63) errors.tooLong(path, 63);
  errors.invalidAll(path, name, dns1123Subdomain(name.toLowerCase()));
}
