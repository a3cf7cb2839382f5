// Reviews the file of the answer on screen.
import '#app/advice/texts.ts';
import { isPartOfLesson } from '#app/ui/actions/lesson-faults.ts';
import { ensureSchema } from '#app/advice/files/documents.ts';
import { type Mistake, findMistakes } from '#app/advice/files/mistakes.ts';

export async function reviewFile(text: string, isRefused: boolean): Promise<readonly Mistake[]> {
  if (isRefused) await ensureSchema();
  return findMistakes(text, isRefused).filter(({ value }) => isRefused || value === undefined || !isPartOfLesson(value));
}
