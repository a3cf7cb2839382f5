import type { ComponentType } from 'react';

/** The panels that others fill. Each fills its place completely. */
export interface Places {
  /** Below the editor, when it is wanted. */
  readonly terminal: ComponentType;
  readonly narrator: ComponentType;
  readonly timeline: ComponentType;
  readonly inspector: ComponentType;
}
