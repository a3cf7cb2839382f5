import type { ApiSchema } from './schema.ts';

async function readText(url: URL): Promise<string> {
  // Node cannot fetch a file.
  if (url.protocol === 'file:' && 'process' in globalThis) return process.getBuiltinModule('node:fs').readFileSync(url, 'utf8');
  return (await fetch(url)).text();
}

/** Loads the API server's schemas, which are served as a static file. */
export async function loadSchemas(): Promise<Readonly<Record<string, ApiSchema>>> {
  const text = await readText(new URL('../../../sim/api/generated/schemas.json', import.meta.url));
  return (JSON.parse(text) as { readonly schemas: Readonly<Record<string, ApiSchema>> }).schemas;
}
