import { createContext, useContext } from 'react';

export const PortraitContext = createContext(false);

/** Whether a view should use its portrait layout. Style sheets get the same from `[data-portrait]` on an ancestor. */
export function usePortrait(): boolean {
  return useContext(PortraitContext);
}
