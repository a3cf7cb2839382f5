// An HTTP request carried inside another message.

export interface RawHttpRequest {
  readonly method: string;
  readonly path: string;
  readonly version: string;
  /** Exactly as sent, including the case of the names. */
  readonly headers: readonly (readonly [string, string])[];
  readonly body?: string;
}

export interface Header {
  readonly name: string;
  readonly value: string;
}
export interface HeaderChanges {
  readonly set?: readonly Header[];
  readonly add?: readonly Header[];
  readonly remove?: readonly string[];
}
