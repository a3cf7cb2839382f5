// Detects the type of screen.
import { isEmbedded } from '#app/state/embed.ts';
import { COARSE, PHONE, TABBED } from './breakpoints.ts';
import { useMediaQuery } from './useMediaQuery.ts';

export { PHONE, TABBED };

/** Whether the page shows one panel at a time: on a phone, and on a tablet in portrait. */
export function useTabbed(): boolean {
  return useMediaQuery(TABBED);
}

/** Whether the page uses the phone or tablet layout and has a touch screen. */
export function useTouchScreen(): boolean {
  const isCoarse = useMediaQuery(COARSE);
  return useTabbed() && isCoarse;
}

/** Whether controls are sized for touch. An embed can be small on a large screen, so it checks the pointer type. */
export function useTouch(): boolean {
  const isCoarse = useMediaQuery(COARSE);
  return useTabbed() && (isCoarse || !isEmbedded);
}
