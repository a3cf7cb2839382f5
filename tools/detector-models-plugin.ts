// The encoding detector has a statistical model for each of a hundred encodings, and the page lets it choose among eight.
import { constants, deflateSync, inflateSync } from 'node:zlib';
import type { Plugin } from 'vite';
import { DETECTED_ENCODINGS } from '../src/lib/base/decode-text.ts';

export const DETECTOR_ENTRY = 'jschardet/dist/jschardet.esm.min.js';
const MAGIC = 'CMD2';
const TABLE_BYTES = 65_536;
/** The models are by far the longest string in the file. */
const MODELS = /(?<=")[A-Za-z\d+/=]{500000,}(?=")/;

/**
 * Fills the tables of the other encodings with zeros, which compress to almost nothing.
 *
 *     CMD2 | count | for each model: length of its name, a name such as `ru/cp1251`, a float64 | for each model: its table
 */
function withoutOtherTables(models: Buffer): Buffer {
  const count = models.readUInt32BE(MAGIC.length);
  const firstTable = models.length - count * TABLE_BYTES;
  let offset = MAGIC.length + 4;

  for (let index = 0; index < count; index++) {
    const nameEnd = offset + 4 + models.readUInt32BE(offset);
    const [, encoding = ''] = models.toString('utf8', offset + 4, nameEnd).split('/');
    const table = firstTable + index * TABLE_BYTES;

    // UTF-8 is recognised by its form. Its tables only tell the language.
    const isNeeded = DETECTED_ENCODINGS.includes(encoding) && encoding !== 'utf-8';
    if (!isNeeded) models.fill(0, table, table + TABLE_BYTES);
    offset = nameEnd + 8;
  }
  return models;
}

export function withNeededModels(code: string): string {
  const [encoded] = MODELS.exec(code) ?? [];
  const models = encoded === undefined ? undefined : inflateSync(Buffer.from(encoded, 'base64'));
  if (encoded === undefined || models?.toString('latin1', 0, MAGIC.length) !== MAGIC)
    throw new Error(`${DETECTOR_ENTRY} has its models in another form. Check whether this plugin is still needed.`);

  // The library's own decompressor reads only fixed Huffman codes.
  const packed = deflateSync(withoutOtherTables(models), { level: 9, strategy: constants.Z_FIXED });
  return code.replace(encoded, packed.toString('base64'));
}

/** Keeps the detector's download small, and with it the one file, which has a copy for the page and one for the marking. */
export function neededDetectorModels(): Plugin {
  return {
    name: 'needed-detector-models',
    apply: 'build',
    transform: (code, id) => (id.endsWith(DETECTOR_ENTRY) ? { code: withNeededModels(code), map: null } : undefined),
  };
}
