// Field paths and validation errors (models apimachinery/pkg/util/validation/field).
import { goJson, goQuote } from '#lib/go/format.ts';
import type { FieldError } from '../meta.ts';

/** A field path such as `spec.containers[0].ports[1].name`. It is formatted only when an error needs it. */
export class Path {
  private readonly parent: Path | undefined;
  private readonly part: string | number;
  private readonly keyed: boolean;

  constructor(part: string | number, parent?: Path, keyed = false) {
    this.parent = parent;
    this.part = part;
    this.keyed = keyed;
  }

  child(name: string): Path {
    return new Path(name, this);
  }

  index(i: number): Path {
    return new Path(i, this);
  }

  /** Appends a map key, as in `limits[cpu]`. */
  key(name: string): Path {
    return new Path(name, this, true);
  }

  /** Formats a warning for this path. */
  warning(text: string): string {
    return `${this.toString()}: ${text}`;
  }

  toString(): string {
    const before = this.parent === undefined ? '' : this.parent.toString();
    if (this.keyed || typeof this.part === 'number') return `${before}[${this.part}]`;
    return before === '' ? this.part : `${before}.${this.part}`;
  }
}

/** A value to print as it is, for Go types whose printing differs from JSON's. */
export class Preformatted {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

const titles: Readonly<Record<FieldError['type'], string>> = {
  FieldValueNotFound: 'Not found',
  FieldValueRequired: 'Required value',
  FieldValueDuplicate: 'Duplicate value',
  FieldValueInvalid: 'Invalid value',
  FieldValueNotSupported: 'Unsupported value',
  FieldValueForbidden: 'Forbidden',
  FieldValueTooLong: 'Too long',
  FieldValueTooMany: 'Too many',
  FieldValueTypeInvalid: 'Invalid value',
  InternalError: 'Internal error',
};

/** A map that was sent as `{}` prints as `null`, unlike on the real server, because decoding has already dropped it. */
function formatValue(value: unknown): string {
  if (value instanceof Preformatted) return value.text;
  if (typeof value === 'string') return goQuote(value);
  if (value === undefined || value === null) return 'null';
  return goJson(value);
}

/** Collects the errors of one object, in the order in which they are found. */
export class Errors {
  readonly list: FieldError[] = [];

  get length(): number {
    return this.list.length;
  }

  private add(type: FieldError['type'], path: Path | string, body: string): void {
    this.list.push({ type, path: String(path), message: body });
  }

  private withValue(type: FieldError['type'], path: Path | string, value: unknown, detail: string): void {
    this.add(type, path, `${titles[type]}: ${formatValue(value)}${detail === '' ? '' : `: ${detail}`}`);
  }

  private withoutValue(type: FieldError['type'], path: Path | string, detail: string): void {
    this.add(type, path, detail === '' ? titles[type] : `${titles[type]}: ${detail}`);
  }

  required(path: Path | string, detail = ''): void {
    this.withoutValue('FieldValueRequired', path, detail);
  }

  invalid(path: Path | string, value: unknown, detail: string): void {
    this.withValue('FieldValueInvalid', path, value, detail);
  }

  /** Like `invalid`, but omits a value that is too long to show. */
  invalidPart(path: Path | string, detail: string): void {
    this.withoutValue('FieldValueInvalid', path, detail);
  }

  /** Adds an Invalid error for each message. */
  invalidAll(path: Path | string, value: unknown, messages: readonly string[]): void {
    for (const message of messages) this.invalid(path, value, message);
  }

  forbidden(path: Path | string, detail: string): void {
    this.withoutValue('FieldValueForbidden', path, detail);
  }

  /** Pass undefined to omit a value that is too long to show. */
  duplicate(path: Path | string, value: unknown, detail = ''): void {
    if (value === undefined) this.withoutValue('FieldValueDuplicate', path, detail);
    else this.withValue('FieldValueDuplicate', path, value, detail);
  }

  notFound(path: Path | string, value: unknown): void {
    this.withValue('FieldValueNotFound', path, value, '');
  }

  notSupported(path: Path | string, value: unknown, supported: readonly string[]): void {
    this.withValue(
      'FieldValueNotSupported',
      path,
      value,
      supported.length === 0 ? '' : `supported values: ${supported.map(goQuote).join(', ')}`,
    );
  }

  tooLong(path: Path | string, maxBytes: number): void {
    this.withoutValue(
      'FieldValueTooLong',
      path,
      maxBytes < 0 ? 'value is too long' : `may not be more than ${maxBytes} ${maxBytes === 1 ? 'byte' : 'bytes'}`,
    );
  }

  tooMany(path: Path | string, actual: number, max: number): void {
    this.withValue(
      'FieldValueTooMany',
      path,
      actual,
      max < 0 ? 'has too many items' : `must have at most ${max} ${max === 1 ? 'item' : 'items'}`,
    );
  }

  typeInvalid(path: Path | string, value: unknown, detail: string): void {
    this.withValue('FieldValueTypeInvalid', path, value, detail);
  }

  internal(path: Path | string, detail: string): void {
    this.withoutValue('InternalError', path, detail);
  }
}

/** Returns the UTF-8 length in bytes, like Go's len. */
export function byteLength(text: string): number {
  let length = text.length;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code >= 0x80) length += code < 0x800 ? 1 : code >= 0xd800 && code <= 0xdfff ? 1 : 2;
  }
  return length;
}
