// A student's project as plain data, and the limits within which it is applied without the page.
import type { FactsByImage } from '#lib/calls/image-facts.ts';
import type { FileText } from '#protocol/index.ts';

export interface Project {
  /** Their names begin with the project's folder. */
  readonly files: readonly FileText[];
  /** The image facts of a project that comes without its source code. */
  readonly imageFacts?: FactsByImage;
  /** Its secret values were replaced when it was handed in. */
  readonly hasStandIns?: true;
}

/** `megabytes` is the size of an archive, and `messages` the work of the simulator until the application is at rest. */
export const PROJECT_LIMITS = { megabytes: 200, manifestMegabytes: 4, objects: 300, pods: 150, messages: 500_000, seconds: 120 } as const;

export type ProjectProblem =
  /** A damaged or encrypted ZIP archive. */
  | 'notUnpacked'
  /** A RAR, 7z or tar archive. */
  | 'otherArchive'
  /** A ZIP archive with another method than Deflate. */
  | 'otherCompression'
  /** It has no manifest, kustomization or chart, as a report has none. */
  | 'noManifests'
  | 'unreadable'
  | 'damagedHandIn'
  | 'tooLarge'
  | 'tooManyFiles'
  | 'tooManyObjects'
  | 'tooManyPods'
  | 'tooLong'
  /** The simulator has failed. */
  | 'notSimulated'
  | 'notDownloaded';

export interface FilePlace {
  /** With the project's folder. */
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
}
