// Validation for kinds/storage-class.ts.
import { sortedMembers } from '../../../base/order.ts';
import type { StorageClass, TopologySelectorTerm } from '../generated/types.ts';
import { canonicalJson } from '../hash.ts';
import type { Errors } from './field.ts';
import { byteLength, Path } from './field.ts';
import { immutable } from './metadata.ts';
import { qualifiedName } from './names.ts';
import type { UpdateChecks } from '../kinds/define.ts';

const maxParameters = 512;
const maxParameterBytes = 256 * 1024;
const reclaimPolicies = ['Delete', 'Retain'];
const bindingModes = ['Immediate', 'WaitForFirstConsumer'];

export function validateProvisioner(name: string, path: Path, errors: Errors): void {
  if (name === '') errors.required(path);
  else errors.invalidAll(path, name.toLowerCase(), qualifiedName(name.toLowerCase()));
}

export function validateParameters(parameters: Readonly<Record<string, string>>, allowEmpty: boolean, path: Path, errors: Errors): void {
  const entries = Object.entries(parameters);
  if (entries.length > maxParameters) {
    errors.tooLong(path, maxParameters);
    return;
  }
  let size = 0;
  for (const [key, value] of entries) {
    if (key === '') errors.invalid(path, key, 'field can not be empty.');
    size += byteLength(key) + byteLength(value);
  }
  if (size > maxParameterBytes) errors.tooLong(path, maxParameterBytes);
  if (!allowEmpty && entries.length === 0) errors.required(path, 'must contain at least one key/value pair');
}

function validateTopologies(terms: readonly TopologySelectorTerm[], path: Path, errors: Errors): void {
  // The real validation pre-fills its list of seen terms with one empty term per input term.
  const seen = terms.map(() => '{}');
  terms.forEach((term, i) => {
    const values: Record<string, readonly string[]> = {};
    term.matchLabelExpressions?.forEach((requirement, j) => {
      const at = path.index(i).child('matchLabelExpressions').index(j);
      // `values` is null when omitted.
      const wanted = (requirement.values as readonly string[] | null) ?? [];
      if (wanted.length === 0) errors.required(at.child('values'));
      wanted.forEach((value, k) => {
        if (wanted.indexOf(value) < k) errors.duplicate(at.child('values').index(k), value);
      });
      errors.invalidAll(at.child('key'), requirement.key, qualifiedName(requirement.key));
      if (values[requirement.key] !== undefined) errors.duplicate(at.child('key'), requirement.key);
      values[requirement.key] = [...new Set(wanted)].sort();
    });
    const text = canonicalJson(values);
    for (const before of seen) if (before === text) errors.duplicate(path.index(i).child('matchLabelExpressions'), '');
    seen.push(text);
  });
}

export function validateStorageClassCreate(sc: StorageClass, errors: Errors): void {
  validateProvisioner(sc.provisioner ?? '', new Path('provisioner'), errors);
  validateParameters(sc.parameters ?? {}, true, new Path('parameters'), errors);
  const policy = sc.reclaimPolicy ?? '';
  if (policy !== '' && !reclaimPolicies.includes(policy)) errors.notSupported('reclaimPolicy', policy, reclaimPolicies);
  const mode = sc.volumeBindingMode;
  if (mode === undefined) errors.required('volumeBindingMode');
  else if (!bindingModes.includes(mode)) errors.notSupported('volumeBindingMode', mode, bindingModes);
  validateTopologies(sc.allowedTopologies ?? [], new Path('allowedTopologies'), errors);
}

export function validateStorageClassUpdate(next: StorageClass, old: StorageClass, errors: Errors, checks: UpdateChecks): void {
  checks.all();
  checks.metadata();
  immutable(next.parameters, old.parameters, new Path('parameters'), errors, next.parameters && sortedMembers(next.parameters));
  immutable(next.provisioner, old.provisioner, new Path('provisioner'), errors);
  immutable(next.reclaimPolicy, old.reclaimPolicy, new Path('reclaimPolicy'), errors);
  immutable(next.volumeBindingMode, old.volumeBindingMode, new Path('volumeBindingMode'), errors);
}
