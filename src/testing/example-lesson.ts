import { readFileSync } from 'node:fs';

/** The first lesson in the manual. */
export const EXAMPLE_LESSON =
  /```yaml\n(.*?)```/s.exec(readFileSync(new URL('../../docs/lesson-format.md', import.meta.url), 'utf8'))?.[1] ?? '';
