// Tells the files that are kept as bytes (see byte-text.ts) from those that are text.
import { hasRawBytes } from './byte-text.ts';

/** Keys and keystores. A short random key can look like text in some encoding, so the name decides. */
export const hasKeyName = (name: string): boolean => /\.(?:jks|jceks|bks|p12|pfx|keystore|truststore|keytab|der|key|gpg|bin)$/i.test(name);

/** Whether an open file has bytes that the editor cannot show, and that an edit would damage. A stray byte does not lock a document. */
export function isBinaryFile({ name, text }: { readonly name: string; readonly text: string }): boolean {
  return !/\.(?:ya?ml|json|md)$/i.test(name) && (text.includes('\0') || hasRawBytes(text));
}
