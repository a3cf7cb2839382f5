// Lists a ZIP archive from its central directory, and unpacks one file at a time, so that a bad file does not spoil the others.
// This entry point of zip.js inflates with the platform's DecompressionStream, and brings no worker or WebAssembly.
import { BlobReader, BlobWriter, type Entry, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js';

export interface PackedFile {
  readonly path: string;
  /** The unpacked size. `read` rejects rather than return more. */
  readonly size: number;
  /** It is packed with a method that browsers cannot unpack, such as Deflate64. */
  readonly hasOtherCompression?: boolean;
  read(): Promise<Blob>;
}

/** Stored, and Deflate. */
const READABLE_METHODS: ReadonlySet<number> = new Set([0, 8]);
/** The first bytes of RAR, 7z, gzip, xz and bzip2. */
const OTHER_SIGNATURES = ['Rar!', '7z\u00BC\u00AF', '\u001F\u008B', '\u00FD7zXZ', 'BZh'];
const TAR_SIGNATURE_OFFSET = 257;

/** Recognises an archive of another format, whatever its name. */
export async function isOtherFormat(archive: Blob): Promise<boolean> {
  const start = String.fromCodePoint(...new Uint8Array(await archive.slice(0, 512).arrayBuffer()));
  return OTHER_SIGNATURES.some((signature) => start.startsWith(signature)) || start.startsWith('ustar', TAR_SIGNATURE_OFFSET);
}

export const fileOfBlob = (path: string, blob: Blob): PackedFile => ({ path, size: blob.size, read: () => Promise.resolve(blob) });

/** Whether the archive gives an entry's name in UTF-8: by its flag, or in a Unicode path field that still belongs to the name. */
const hasUnicodeName = ({ bitFlag, extraFieldUnicodePath }: Entry): boolean =>
  bitFlag?.languageEncodingFlag === true || extraFieldUnicodePath?.valid === true;

/**
 * Yields the files and folders of an archive. Throws if the directory is damaged. Reading a file rejects if it is encrypted, or differs
 * from its CRC or its declared size.
 */
export async function* filesInZip(zip: Blob): AsyncGenerator<PackedFile> {
  // Nothing is written to a disk, so an odd name or trailing data is no reason to refuse a whole archive.
  const reader = new ZipReader(new BlobReader(zip), { checkCrc32: true, strictness: 'tolerant', useWebWorkers: false });
  const entries = await reader.getEntries();

  const { decodeNames } = await import('#lib/base/decode-text.ts');
  const undeclared = entries.filter((entry) => !hasUnicodeName(entry));
  const decoded = decodeNames(undeclared.map(({ rawFilename }) => rawFilename));
  const names = new Map(undeclared.map((entry, index) => [entry, decoded?.[index]]));

  for (const entry of entries) {
    const name = names.get(entry) ?? entry.filename;
    yield {
      path: name.replaceAll('\\', '/'),
      size: entry.uncompressedSize,
      ...(!entry.encrypted && !READABLE_METHODS.has(entry.compressionMethod) && { hasOtherCompression: true }),
      read: async () => (entry.directory ? new Blob([]) : entry.getData(new BlobWriter())),
    };
  }
}
