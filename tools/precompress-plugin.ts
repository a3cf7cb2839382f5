// Writes a brotli and a gzip copy beside each text asset, which the `wheelhouse` command serves to browsers that accept them.
import { readFile, readdir, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import type { Plugin } from 'vite';
import { LANGUAGES } from '#lib/base/languages.ts';

const COMPRESSIBLE = /\.(js|css|json|svg|ttf|wasm)$/;
/** A smaller file fits in one packet as it is. */
const SIZE_MIN_BYTES = 1024;
const BROTLI_QUALITY = { usual: 9, highest: 11 };
/** The best compression takes over ten times as long as the usual one, so it is kept for the files that a first Apply waits for. */
const FIRST_DOWNLOAD = /^(first|simulator)-/;
/** The largest chunks that lessons and explainers add. They get the best gzip, which a page served over plain http needs. */
const COURSE_CHUNKS = [...LANGUAGES, 'ClusterView', 'kubectl', 'queries', 'reading', 'session', 'shell', 'tasks', 'userland'];

const usualGzip = (content: Buffer): Promise<Uint8Array> => promisify(gzip)(content, { level: constants.Z_BEST_COMPRESSION });

/** Zopfli writes ordinary gzip files that are about 4% smaller. */
async function smallestGzip(content: Buffer): Promise<Uint8Array> {
  // The library adds error handlers to the process, so the development server must not load it.
  const { gzipAsync } = await import('@gfx/zopfli');
  return gzipAsync(content, { numiterations: 4 });
}

async function writeCopies(path: string): Promise<void> {
  const content = await readFile(path);
  if (content.length < SIZE_MIN_BYTES) return;
  const isFirst = FIRST_DOWNLOAD.test(basename(path));
  const isOfCourse = COURSE_CHUNKS.some((name) => basename(path).startsWith(`${name}-`));
  const quality = isFirst ? BROTLI_QUALITY.highest : BROTLI_QUALITY.usual;
  const params = { [constants.BROTLI_PARAM_QUALITY]: quality, [constants.BROTLI_PARAM_SIZE_HINT]: content.length };
  const [brotli, gzipped] = await Promise.all([
    promisify(brotliCompress)(content, { params }),
    isFirst || isOfCourse ? smallestGzip(content) : usualGzip(content),
  ]);
  await writeFile(`${path}.br`, brotli);
  await writeFile(`${path}.gz`, gzipped);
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
