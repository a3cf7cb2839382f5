import { readFileSync } from 'node:fs';
import { setSchema } from './known-schema.ts';
import { type ApiSchema, editorSchema } from './schema.ts';

/** Gives the editor's advice the schema of the built-in kinds. */
export function startAdvice(): void {
  const file = new URL('../../../sim/api/generated/schemas.json', import.meta.url);
  const { schemas } = JSON.parse(readFileSync(file, 'utf8')) as { schemas: Record<string, ApiSchema> };
  setSchema(editorSchema(schemas, {}));
}
