// The work that each released commit saved with its own code, and the results that it gave. record/main.ts writes it.
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Marks } from '#app/marking/marker.ts';
import type { CommandLine } from '#protocol/index.ts';
import type { ProjectCheck } from '#protocol/review.ts';

export interface Recording {
  readonly name: string;
  /** A recording has either the text of a hand-in, or a link without its origin. */
  readonly attempt?: string;
  readonly link?: string;
  readonly marks?: Partial<Pick<Marks, 'tasks' | 'solved' | 'outOf'>>;
  /** The result of `describeObjects` at the saved playhead. */
  readonly objects: readonly string[];
  /** A command that ran after saving. Its output shows files or containers, which are not API objects. */
  readonly probe?: { readonly command: CommandLine; readonly stdout: string };
  /** The results of a lesson's `project` goals in the saved cluster. */
  readonly goals?: readonly { readonly check: ProjectCheck; readonly isMet: boolean }[];
}

const FOLDER = new URL('releases/', import.meta.url);
const EXTENSION = '.jsonl.gz';

/** Every landing opens this release's saved work. That of the earlier ones is left to the release suite. */
export const LATEST_RELEASE = 'b13f9349';

export const recordedCommits = (): readonly string[] => readdirSync(FOLDER).map((name) => name.slice(0, -EXTENSION.length));

export function readRecordings(commit: string): readonly Recording[] {
  const file = new URL(commit + EXTENSION, FOLDER);
  if (!existsSync(file)) return [];
  const lines = gunzipSync(readFileSync(file)).toString().trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line) as Recording);
}

export function addRecordings(commit: string, added: readonly Recording[]): void {
  const lines = [...readRecordings(commit), ...added].map((recording) => `${JSON.stringify(recording)}\n`);
  writeFileSync(new URL(commit + EXTENSION, FOLDER), gzipSync(lines.join(''), { level: 9 }));
}
