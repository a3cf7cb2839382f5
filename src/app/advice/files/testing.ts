import { readFileSync } from 'node:fs';
import i18next from 'i18next';
import en from '#app/i18n/en/advice.ts';
import { startTranslations } from '#app/i18n/index.ts';
import { setSchema } from './documents.ts';
import { type ApiSchema, editorSchema } from './schema.ts';

/** Gives the editor's advice its texts and the schema of the built-in kinds. */
export function startAdvice(): void {
  startTranslations();
  i18next.addResourceBundle('en', 'advice', en);
  const file = new URL('../../../sim/api/generated/schemas.json', import.meta.url);
  const { schemas } = JSON.parse(readFileSync(file, 'utf8')) as { schemas: Record<string, ApiSchema> };
  setSchema(editorSchema(schemas, {}));
}
