import type { Props } from '../custom/props.ts';
import type { Range } from './ranges.ts';

/** Sizes of the members of a list or map that an expression makes. */
export interface EntrySizes {
  readonly key: Range;
  readonly value: Range;
}

/** The estimated cost and size of a subexpression. */
export interface Estimate {
  readonly cost: Range;
  /** Items, members or characters; undefined: unknown. */
  readonly size: Range | undefined;
  readonly entries?: EntrySizes | undefined;
  readonly place?: SchemaPosition | undefined;
}

/** The schema of a value; 'key' for a map key, 'lost' if the schema is unknown. */
export type SchemaPosition = Props | 'key' | 'lost';
