import { type TextRange, offsetsOf } from '#lib/base/text-range.ts';
import { findError } from '#lib/kubernetes/messages/classify.ts';
import { locateField, locateObjects, splitDocuments } from '#lib/yaml/locate-field.ts';
import type { Advice } from './documents.ts';
import { adviceText } from '../texts.ts';

/** A word such as `user` is valid base64 by chance, but does not decode to text. */
function isEncodedText(value: unknown): boolean {
  try {
    return /^[\s -~]+$/.test(atob(String(value)));
  } catch {
    return false;
  }
}

/** Offers `stringData` for a Secret whose `data` is all plain text. */
export function secretDataAdvice(text: string, range: TextRange, errorMessage: string): Advice | undefined {
  if (!findError(errorMessage, ['notBase64'])) return undefined;

  const documents = splitDocuments(text);
  const index = documents.findLastIndex(({ start }) => start <= offsetsOf(text, range)[0]);
  const [secret] = locateObjects(text.slice(documents[index]?.start, documents[index]?.end));
  const key = locateField(text, index, 'data', true);
  if (secret?.kind !== 'Secret' || !key?.exact) return undefined;

  const { data, stringData } = (secret.value ?? {}) as { readonly data?: object; readonly stringData?: object };
  const isPlain = stringData === undefined && !Object.values(data ?? {}).some(isEncodedText);
  const [start] = offsetsOf(text, key);
  const mended = (): string => text.slice(0, start) + text.slice(start).replace('data', 'stringData');
  return { sentence: adviceText('remedy.base64'), range: key, ...(isPlain && { mended }) };
}
