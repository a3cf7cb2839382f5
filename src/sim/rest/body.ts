import type { BodyText } from '../api/decode-body.ts';

/** An undecoded HTTP request body. `content.document` is set if a non-JSON parser has already parsed it. */
export class EncodedBody {
  readonly content: BodyText;
  /** The parser's error message, if the text could not be parsed. */
  readonly unreadable: string | undefined;
  constructor(content: BodyText, unreadable?: string) {
    this.content = content;
    this.unreadable = unreadable;
  }
}

/** Returns the object in a request body if it is available without full decoding. */
export function objectIn(body: unknown): object | undefined {
  if (typeof body !== 'object' || body === null) return undefined;
  if (!(body instanceof EncodedBody)) return body;
  try {
    const read = JSON.parse(body.content.text) as unknown;
    return typeof read === 'object' && read !== null ? read : undefined;
  } catch {
    return undefined;
  }
}
