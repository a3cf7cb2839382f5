import type { BodyText } from '../api/decode-body.ts';

/** A request body as it came over HTTP, still to be decoded; `document` where a reader other than JSON's has parsed it. */
export class EncodedBody {
  readonly content: BodyText;
  /** Why the text cannot be read at all, in the reader's words. */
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
