// Reads the files of a packed chart: a tar archive, compressed with gzip.
import { gunzipSync, strFromU8 } from 'fflate';
import { bytesOfArchive, isPackedSubchart, textOfArchive } from '#lib/base/packed-chart.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import { HelmError, NotSimulatedError } from '../errors.ts';

export interface ArchiveBehavior {
  readonly textOfPackedFile: (bytes: Uint8Array) => string;
}

const BLOCK_BYTES = 512;
const MAX_UNPACKED_MB = 16;

/** The offset and length of the fields of a header block that a chart needs. */
const FIELDS = { name: [0, 100], size: [124, 12], type: [156, 1], prefix: [345, 155] } as const;

function decompress(packed: Uint8Array): Uint8Array {
  const limit = MAX_UNPACKED_MB * 1024 * 1024;
  let tar: Uint8Array;
  try {
    tar = gunzipSync(packed, { out: new Uint8Array(limit + 1) });
  } catch {
    throw new HelmError('gzip: invalid header or data');
  }

  if (tar.length > limit) throw new NotSimulatedError(`Wheelhouse stops at a packed chart with more than ${MAX_UNPACKED_MB} MB of files.`);
  return tar;
}

const untilNul = (bytes: Uint8Array): string => strFromU8(bytes).replace(/\0.*/s, '');

function headerField(header: Uint8Array, field: keyof typeof FIELDS): string {
  const [offset, length] = FIELDS[field];
  return untilNul(header.subarray(offset, offset + length));
}

/** Returns the files relative to the archive's one folder. Throws HelmError and NotSimulatedError. */
export function unpackChart(text: string, { textOfPackedFile }: ArchiveBehavior): readonly FileText[] {
  const tar = decompress(bytesOfArchive(text));
  const files: FileText[] = [];
  // A long path is the content of an entry of its own, which comes before the file's.
  let longPath: string | undefined;

  for (let at = 0; at < tar.length && tar[at] !== 0;) {
    const header = tar.subarray(at, at + BLOCK_BYTES);
    const size = Number.parseInt(headerField(header, 'size'), 8);
    const start = at + BLOCK_BYTES;
    if (!(size >= 0 && start + size <= tar.length)) throw new HelmError('archive/tar: invalid tar header');
    const content = tar.subarray(start, start + size);
    at = start + Math.ceil(size / BLOCK_BYTES) * BLOCK_BYTES;

    const type = headerField(header, 'type');
    if (type === 'x' || type === 'L') {
      longPath = type === 'L' ? untilNul(content) : /^\d+ path=(.*)$/m.exec(strFromU8(content))?.[1];
      continue;
    }

    const path = longPath ?? [headerField(header, 'prefix'), headerField(header, 'name')].filter(Boolean).join('/');
    const name = path.replace(/^(?:\.\/)?[^/]+\//, '');
    longPath = undefined;
    if (type === '0' || type === '')
      files.push({ name, text: isPackedSubchart(name) ? textOfArchive(content) : textOfPackedFile(content) });
  }
  return files;
}
