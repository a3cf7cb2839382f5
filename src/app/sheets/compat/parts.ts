// Compatibility code: the parts that the reader of release 1.4.0 finds. See parse.ts.
import type { Command, Prose, SheetFile } from '../sheet.ts';

export type { Command, Prose, SheetFile };

/** Code that is only shown: printed output, a comment between commands, or an excerpt of a file. */
export interface Listing {
  readonly kind: 'listing';
  readonly role: 'output' | 'comment' | 'code';
  readonly text: string;
}

export type Part = Prose | Listing | Command | SheetFile;
