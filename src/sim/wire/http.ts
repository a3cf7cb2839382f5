// HTTP requests as they travel inside other messages.

export interface HttpAsked {
  readonly method: string;
  readonly path: string;
  readonly version: string;
  /** As they were sent, names too. */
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
