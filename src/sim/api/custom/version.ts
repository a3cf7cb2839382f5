// One version of a CustomResourceDefinition.
import type { CustomResourceDefinitionVersion, Json } from '../generated/types.ts';
import type { ApiObject } from '../meta.ts';
import type { Props } from './props.ts';

/** Everything that the strategy needs to know about one version of a definition. */
export interface Version {
  readonly group: string;
  readonly kind: string;
  readonly namespaced: boolean;
  readonly definition: CustomResourceDefinitionVersion;
  readonly props: Props;
  /** Disables pruning of unknown fields (spec.preserveUnknownFields in old definitions). */
  readonly preservesUnknown: boolean;
  readonly apiVersion: string;
  readonly hasStatus: boolean;
}

export function jsonOf(object: ApiObject): Json {
  return object as unknown as Json;
}
