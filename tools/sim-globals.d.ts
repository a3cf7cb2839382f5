// Globals that every JavaScript engine has but the ES2023 library does not declare. Only pure functions belong here: the simulator is
// type-checked without DOM and Node types, so that it can use nothing else.
interface TextEncoder {
  encode(text?: string): Uint8Array;
}
declare const TextEncoder: { new (): TextEncoder };
interface TextDecoder {
  decode(bytes?: Uint8Array): string;
}
declare const TextDecoder: { new (encoding?: string, options?: { readonly fatal?: boolean; readonly ignoreBOM?: boolean }): TextDecoder };
interface URLSearchParams {
  get(name: string): string | null;
  has(name: string): boolean;
  keys(): IterableIterator<string>;
}
declare const URLSearchParams: { new (query: string): URLSearchParams };
interface URL {
  readonly href: string;
  readonly protocol: string;
  readonly origin: string;
  readonly port: string;
  readonly pathname: string;
  readonly search: string;
}
declare const URL: { new (address: string, base?: string): URL };
