// Writes a brotli and a gzip copy beside each text asset, which the `wheelhouse` command serves to browsers that accept them.
import { readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import type { Plugin } from 'vite';

const COMPRESSIBLE = /\.(js|css|json|svg|ttf|wasm)$/;
/** A smaller file fits in one packet as it is. */
const SIZE_MIN_BYTES = 1024;
/** The highest quality, 11, takes ten times as long as this. */
const BROTLI_QUALITY = 9;

async function writeCopies(path: string): Promise<void> {
  const content = await readFile(path);
  if (content.length < SIZE_MIN_BYTES) return;
  const params = { [constants.BROTLI_PARAM_QUALITY]: BROTLI_QUALITY, [constants.BROTLI_PARAM_SIZE_HINT]: content.length };
  await writeFile(`${path}.br`, await promisify(brotliCompress)(content, { params }));
  await writeFile(`${path}.gz`, await promisify(gzip)(content, { level: constants.Z_BEST_COMPRESSION }));
}

/** Only assets get copies, because the server changes index.html and sw.js for its flags. */
async function compressAssets(site: string): Promise<void> {
  const assets = join(site, 'assets');
  const files = (await readdir(assets)).filter((file) => COMPRESSIBLE.test(file));
  // One file at a time, because each open compressor holds tens of megabytes.
  for (const file of files) await writeCopies(join(assets, file));
}

export function precompress(): Plugin {
  return { name: 'precompress', apply: 'build', writeBundle: ({ dir = 'dist' }) => compressAssets(dir) };
}
