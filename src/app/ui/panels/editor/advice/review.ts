// Reviews the file of the answer on screen.
import '#app/advice/texts.ts';
import { isPartOfLesson } from '#app/ui/actions/lesson-faults.ts';
import { loadSchemas } from '#app/advice/files/load-schemas.ts';
import { editorSchema } from '#app/advice/files/schema.ts';
import { hasSchema, setSchema } from '#app/advice/files/documents.ts';
import { type Mistake, findMistakes } from '#app/advice/files/mistakes.ts';

export async function reviewFile(text: string, isRefused: boolean): Promise<readonly Mistake[]> {
  // The plain editor of touch screens has not loaded the schema. Most mistakes are found without it.
  const schemas = isRefused && !hasSchema() ? await loadSchemas().catch(() => undefined) : undefined;
  if (schemas && !hasSchema()) setSchema(editorSchema(schemas, {}));
  return findMistakes(text, isRefused).filter(({ value }) => isRefused || value === undefined || !isPartOfLesson(value));
}
