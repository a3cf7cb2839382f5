// The OpenAPI schemas of all built-in types, and how Go encodes their fields.
import schemasDocument from './generated/schemas.json';
import type { JsonObject } from './generated/types.ts';
import wireDocument from './generated/wire.json';

/** Both members are keyed by schema name. */
export interface SchemaSource {
  readonly schemas: Readonly<Record<string, JsonObject>>;
  readonly wire: Readonly<Record<string, Readonly<Record<string, string>> | undefined>>;
}

export function allSchemas(): SchemaSource {
  return { schemas: schemasDocument.schemas, wire: wireDocument.types } as unknown as SchemaSource;
}
