import { useDemo } from '../../../state/demo.ts';
import { isEmbedded } from '../../../state/embed.ts';
import { useTabbed } from '../../kit/screen.ts';
import { useActivity } from '../layout.ts';
import { useShownStop } from '../../../state/demo-stop.ts';

/** Whether a demo is presented like a slide: a title, the picture and one caption, with the controls hidden. */
export function useIsSlide(): boolean {
  const isPrepared = useDemo(({ demo }) => demo.marks.length > 0 && !demo.prepared);
  const isPresenting = useActivity() === 'presenting';
  const isTabbed = useTabbed();
  return isPrepared && isPresenting && !isTabbed && !isEmbedded;
}

/** Whether the demo is at a question, or on its way to one. */
export const useIsAsking = (): boolean => useShownStop(({ isAsking }) => isAsking);
