// Texts as UTF-8 and as base64 of that, as Go reads and writes them.
import { bytesOf, encodeBytes } from '../../base/base64.ts';
import { bytesOfText, utf8Text } from '../../base/byte-text.ts';

/** Text to base64 of its UTF-8. */
export function encodeUtf8(text: string): string {
  return encodeBytes(bytesOfText(text));
}

/** Base64 to text; bytes that are not UTF-8 become U+FFFD. */
export function decodeUtf8(base64: string): string {
  return utf8Text(bytesOf(base64));
}
