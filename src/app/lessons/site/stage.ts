// A stage is a state of the site that a lesson can start from. It is written as its differences from the stage before it.
import type { FileText } from '#protocol/index.ts';
import type { ManifestEdits } from '../format/manifest-edits.ts';
import type { Text } from '../lesson.ts';

/** A field of site.yaml whose value is up to the student. Every other field has its standard value when a lesson starts. */
export interface FreeField {
  /** As in `Deployment/site`. */
  readonly object: string;
  readonly path: string;
  /** The later lessons must work with every value that this accepts, and no such value may solve one of their tasks. */
  readonly accepts: (value: unknown) => boolean;
}

export interface Stage {
  /** Completes the sentence "This topic needs …". */
  readonly need: Text;
  /** Turns the previous stage's site.yaml into this one's. */
  readonly manifest?: ManifestEdits;
  /** The other files that are new or changed. They can have the placeholders of a lesson. */
  readonly files?: readonly FileText[];
  /** The image that is built from the files and pushed, from this stage on. */
  readonly image?: string;
  /** These hold from this stage on, until a later one lists the same field. */
  readonly free?: readonly FreeField[];
}

export const isBetween =
  (min: number, max: number) =>
  (value: unknown): boolean =>
    typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max;

export const SITE_CONTAINER = 'spec.template.spec.containers[0]';
