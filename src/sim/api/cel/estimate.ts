import type { Props } from '../custom/props.ts';
import type { Range } from './ranges.ts';

/** The key and value sizes of a list or map built by an expression. */
export interface EntrySizes {
  readonly key: Range;
  readonly value: Range;
}

/** The estimated cost and size of a subexpression. */
export interface Estimate {
  readonly cost: Range;
  /** The number of items, members or characters. Undefined if unknown. */
  readonly size: Range | undefined;
  readonly entries?: EntrySizes | undefined;
  readonly place?: SchemaPosition | undefined;
}

/** The schema of a value; 'key' for a map key, 'lost' if the schema is unknown. */
export type SchemaPosition = Props | 'key' | 'lost';
