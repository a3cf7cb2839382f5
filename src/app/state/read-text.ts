// The page's one reader for files that come from outside.
import type { DecodedText } from '#lib/base/decode-text.ts';

export type TextProblem = 'tooLarge' | 'unreadable' | 'binary' | 'richText';

/** Reads a text file in any encoding that docs/en/student/your-work.md lists. Rejects only if the decoder cannot be downloaded. */
export async function readText(blob: Blob, maxBytes: number): Promise<DecodedText | TextProblem> {
  if (blob.size > maxBytes) return 'tooLarge';

  const { decodeText } = await import('#lib/base/decode-text.ts');
  const buffer = await blob.arrayBuffer().catch(() => undefined);
  return buffer ? decodeText(new Uint8Array(buffer)) : 'unreadable';
}
