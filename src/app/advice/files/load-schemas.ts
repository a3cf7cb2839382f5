import type { ApiSchema } from './schema.ts';

/** Fetches the API server's schemas, which are served as a static file. */
export async function loadSchemas(): Promise<Readonly<Record<string, ApiSchema>>> {
  const response = await fetch(new URL('../../../sim/api/generated/schemas.json', import.meta.url));
  const { schemas } = (await response.json()) as { readonly schemas: Readonly<Record<string, ApiSchema>> };
  return schemas;
}
