// The limits of a first visit's downloads, for e2e/download-sizes.spec.ts and the benchmarks.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

/** In KiB of ordinary gzip, which is what most hosts send. */
export const DOWNLOAD_LIMITS_KIB = {
  firstApply: 1400,
  firstLesson: 1700,
  reader: 2300,
  // These pages draw their first picture from their HTML alone, so only that counts.
  firstScreen: 70,
  staticPage: 60,
} as const;

/** The limit for a reader holds for these explainers, which need much code: several views, the browser, Docker or Helm. */
export const LARGE_EXPLAINERS: readonly string[] = ['what-is-kubernetes', 'rolling-update', 'helm'];

/** Returns the gzipped size of some files of a built site. */
export function gzippedKiB(site: string, paths: Iterable<string>): number {
  return [...paths].reduce((sum, path) => sum + gzipSync(readFileSync(join(site, path))).length / 1024, 0);
}
