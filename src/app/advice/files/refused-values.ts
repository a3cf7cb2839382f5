// Fixes values that fit the schema, and that the API server refuses all the same.
import { isObject } from '#lib/base/is-object.ts';
import { type TextRange, offsetsOf, rangeOf } from '#lib/base/text-range.ts';
import { findError } from '#lib/kubernetes/messages/classify.ts';
import { locateField, locateObjects, splitDocuments } from '#lib/yaml/locate-field.ts';
import { documentValue, rewriteDocument } from '#lib/yaml/rewrite.ts';
import { type Advice, MAX_FILE_LENGTH } from './documents.ts';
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
function secretDataAdvice(text: string, document: string, index: number): Advice | undefined {
  const [secret] = locateObjects(document);
  const key = locateField(text, index, 'data', true);
  if (secret?.kind !== 'Secret' || !key?.exact) return undefined;

  const { data, stringData } = (secret.value ?? {}) as { readonly data?: object; readonly stringData?: object };
  const isPlain = stringData === undefined && !Object.values(data ?? {}).some(isEncodedText);
  const [start] = offsetsOf(text, key);
  const mended = (): string => text.slice(0, start) + text.slice(start).replace('data', 'stringData');
  return { sentence: adviceText('remedy.notBase64'), range: key, ...(isPlain && { mended }) };
}

/** A Service that was exported from another cluster keeps its address, which is optional. The document may be a List of several. */
function withoutAddress(document: string, address: string): string | undefined {
  const json = JSON.stringify(documentValue(document), (_, value: unknown) => {
    const asksForIt = isObject(value) && [value['clusterIP'], value['clusterIPs']].flat().includes(address);
    return asksForIt ? { ...value, clusterIP: undefined, clusterIPs: undefined } : value;
  });
  return json && rewriteDocument(document, JSON.parse(json));
}

export function refusedValueAdvice(text: string, range: TextRange, errorMessage: string): Advice | undefined {
  const error = findError(errorMessage, ['clusterIp', 'notBase64']);
  if (!error) return undefined;

  const documents = splitDocuments(text);
  const index = documents.findLastIndex(({ start }) => start <= offsetsOf(text, range)[0]);
  const { start = 0, end = 0 } = documents[index] ?? {};
  const document = text.slice(start, end);
  if (error.code === 'notBase64') return secretDataAdvice(text, document, index);

  const { address } = error.params;
  const fixed = document.length > MAX_FILE_LENGTH ? undefined : withoutAddress(document, address);
  const key = [...document.matchAll(/clusterIPs?\W+([\w.:]+)/g)].find(([, written]) => written === address);
  if (fixed === undefined || !key) return undefined;

  const marked = rangeOf(text, [start + key.index, start + key.index + 'clusterIP'.length]);
  const mended = (): string => text.slice(0, start) + fixed + text.slice(end);
  return { sentence: adviceText('jargon.clusterIp', { what: address }), range: marked, mended };
}
