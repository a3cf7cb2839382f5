// Remembers which work is also in a file. On a disk, a browser may tie its storage to the page's path, which a rename changes.
import { fnv1a } from '#lib/base/prng.ts';
import { isOnDisk } from './address.ts';
import type { ClusterInfo } from './clusters/cluster.ts';
import { readStored, writeStored } from './storage.ts';

const KEY = 'in-files';
/** Forgetting an old stamp costs only one more offer to save. */
const STAMPS_MAX = 10_000;

// A stamp stands for one state of a piece of work. It has no spaces.
export const stampOfText = (text: string): string => `${text.length}:${fnv1a(text)}`;
export const stampOfCluster = ({ id, changeOrder }: ClusterInfo): string => `${id}:${changeOrder}`;

/** The stamps that the browser has not stored yet, or has refused. */
let unstored: string[] = [];

export const stampsInFiles = (): ReadonlySet<string> => new Set([...(readStored(KEY)?.split(' ') ?? []), ...unstored]);

function storeStamps(): void {
  if (unstored.length > 0 && writeStored(KEY, [...stampsInFiles()].slice(-STAMPS_MAX).join(' '))) unstored = [];
}

/** Notes work that has gone into a file, or has come from one. A lesson, an example or a link counts as a file. */
export function noteInFile<Work>(work: readonly Work[], stampOf: (each: Work) => string): void {
  if (!isOnDisk) return;

  unstored.push(...work.map(stampOf));
  // A folder's files arrive one by one, and are stored at once.
  queueMicrotask(storeStamps);
}

export const noteTextsInFile = (files: readonly { readonly text: string }[]): void => noteInFile(files, ({ text }) => stampOfText(text));
