// The internal form of a CustomResourceDefinition's spec: fields that are equal in all versions move to the top level.
import type {
  CustomResourceColumnDefinition,
  CustomResourceDefinition,
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionVersion,
  CustomResourceSubresources,
  CustomResourceValidation,
  SelectableField,
} from '../generated/types.ts';
import { isConditionTrue } from '../conditions.ts';
import { omitField } from '../defaults/fill.ts';
import { jsonEqual } from '../json-equal.ts';
import type { Props } from './props.ts';
import { schemaHas } from './props.ts';

export interface InternalSpec {
  readonly spec: CustomResourceDefinitionSpec;
  /** The versions, without the fields moved to the top level. */
  readonly versions: readonly CustomResourceDefinitionVersion[];
  /** Name of the first version. */
  readonly version: string;
  readonly validation: CustomResourceValidation | undefined;
  readonly subresources: CustomResourceSubresources | undefined;
  readonly additionalPrinterColumns: readonly CustomResourceColumnDefinition[] | undefined;
  readonly selectableFields: readonly SelectableField[] | undefined;
}

/** Models Convert_v1_CustomResourceDefinitionSpec_To_apiextensions_CustomResourceDefinitionSpec. */
export function internalSpec(spec: CustomResourceDefinitionSpec): InternalSpec {
  const given = spec.versions ?? [];
  const [first] = given;
  let versions = given;
  const commonPart = <K extends 'schema' | 'subresources' | 'additionalPrinterColumns' | 'selectableFields'>(
    part: K,
  ): CustomResourceDefinitionVersion[K] | undefined => {
    if (first === undefined || !given.every((version) => jsonEqual(version[part], first[part]))) return undefined;
    versions = versions.map((version) => omitField(version, part));
    return first[part];
  };
  const subresources = commonPart('subresources');
  const validation = commonPart('schema');
  const additionalPrinterColumns = commonPart('additionalPrinterColumns');
  const selectableFields = commonPart('selectableFields');
  return { spec, version: first?.name ?? '', subresources, validation, additionalPrinterColumns, selectableFields, versions };
}

/** The schemas of all versions. */
export function schemasOf(spec: CustomResourceDefinitionSpec): readonly Props[] {
  return (spec.versions ?? []).map((version) => version.schema?.openAPIV3Schema).filter((schema) => schema !== undefined);
}

export function anySchemaHas(spec: CustomResourceDefinitionSpec, is: (props: Props) => boolean): boolean {
  return schemasOf(spec).some((schema) => schemaHas(schema, is));
}

export function isEstablished({ status }: CustomResourceDefinition): boolean {
  return isConditionTrue(status?.conditions, 'Established');
}
