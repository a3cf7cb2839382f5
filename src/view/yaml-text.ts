import { stringify } from 'yaml';

/** An object as YAML, without aliases. Strings that Kubernetes' YAML 1.1 would read as another type, such as `yes`, are quoted. */
export function yamlText(object: unknown): string {
  return stringify(object, { lineWidth: 0, aliasDuplicateObjects: false, compat: 'yaml-1.1' });
}

/** Formats an object like `kubectl get -o yaml`, which omits the lengthy `managedFields`. */
export function objectText(object: object): string {
  const { metadata } = object as { readonly metadata?: Readonly<Record<string, unknown>> };
  if (!metadata) return yamlText(object);
  const { managedFields: _fields, ...kept } = metadata;
  return yamlText({ ...object, metadata: kept });
}
