import type { Props } from '../custom/props.ts';
import type { Range } from './ranges.ts';

/** Sizes of the members of a list or map that an expression makes. */
export interface Entries {
  readonly key: Range;
  readonly value: Range;
}

/** What is known of a part of an expression. */
export interface Estimate {
  readonly cost: Range;
  /** Items, members or characters; undefined: unknown. */
  readonly size: Range | undefined;
  readonly entries?: Entries | undefined;
  readonly place?: Place | undefined;
}

/** The part of the schema that a value comes from; 'key': a name in a map, 'lost': the schema does not say. */
export type Place = Props | 'key' | 'lost';
