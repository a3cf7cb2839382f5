// Writes ZIP archives byte by byte, with the peculiarities of other programs and with faults that a library would refuse to write.
import { crc32, deflateRawSync } from 'node:zlib';

export interface ZipEntry {
  /** A string is written as UTF-8. */
  readonly name: string | Buffer;
  readonly text: string;
  readonly flags?: number;
  readonly isStored?: boolean;
  /** Puts the sizes in a ZIP64 field. */
  readonly isZip64?: boolean;
  readonly extra?: Buffer;
  /** Replace the true values. */
  readonly crc?: number;
  readonly size?: number;
}

export const ZIP_FLAGS = { encrypted: 1, dataDescriptor: 8, utf8: 0x8_00 } as const;

const OVERFLOW = 0xff_ff_ff_ff;

function numbers(bytes: 2 | 4 | 8, ...values: readonly number[]): Buffer {
  const buffer = Buffer.alloc(bytes * values.length);
  for (const [index, value] of values.entries()) buffer.writeUIntLE(value, index * bytes, Math.min(bytes, 6));
  return buffer;
}

const extraField = (id: number, data: Buffer): Buffer => Buffer.concat([numbers(2, id, data.length), data]);

/** Returns the field in which Info-ZIP and WinRAR repeat a name in UTF-8. */
export const unicodePathField = (legacyName: Buffer, name: string): Buffer =>
  extraField(0x70_75, Buffer.concat([Buffer.of(1), numbers(4, crc32(legacyName)), Buffer.from(name)]));

function recordsOf(entry: ZipEntry, offset: number): { readonly local: Buffer; readonly central: Buffer } {
  const { text, flags = 0, isStored, isZip64, crc = crc32(text), size = Buffer.byteLength(text) } = entry;
  const name = Buffer.from(entry.name);
  const data = isStored ? Buffer.from(text) : deflateRawSync(text);
  const extra = isZip64 ? extraField(1, numbers(8, size, data.length)) : (entry.extra ?? Buffer.alloc(0));

  const versionFlagsMethodTime = numbers(2, isZip64 ? 45 : 20, flags, isStored ? 0 : 8, 0, 0x21);
  const sums = isZip64 ? numbers(4, crc, OVERFLOW, OVERFLOW) : numbers(4, crc, data.length, size);
  const lengths = numbers(2, name.length, extra.length);

  // A program that writes a stream gives the sums only after the data.
  const isStreamed = (flags & ZIP_FLAGS.dataDescriptor) !== 0;
  const header = [Buffer.from('PK\u0003\u0004'), versionFlagsMethodTime, isStreamed ? numbers(4, 0, 0, 0) : sums, lengths, name, extra];
  const descriptor = isStreamed ? [Buffer.from('PK\u0007\u0008'), numbers(4, crc), numbers(isZip64 ? 8 : 4, data.length, size)] : [];
  const listed = [Buffer.from('PK\u0001\u0002'), numbers(2, 20), versionFlagsMethodTime, sums, lengths, numbers(2, 0, 0, 0)];
  return {
    local: Buffer.concat([...header, data, ...descriptor]),
    central: Buffer.concat([...listed, numbers(4, 0, offset), name, extra]),
  };
}

export function writeZip(entries: readonly ZipEntry[]): Blob {
  let files = Buffer.alloc(0);
  let directory = Buffer.alloc(0);
  for (const entry of entries) {
    const { local, central } = recordsOf(entry, files.length);
    files = Buffer.concat([files, local]);
    directory = Buffer.concat([directory, central]);
  }

  const counts = numbers(2, 0, 0, entries.length, entries.length);
  const end = Buffer.concat([Buffer.from('PK\u0005\u0006'), counts, numbers(4, directory.length, files.length), numbers(2, 0)]);
  return new Blob([files, directory, end]);
}
