import { useDemo } from '#app/state/demo.ts';
import { useShownStop } from '#app/state/demo-stop.ts';
import { useLecture } from '#app/lectures/state.ts';

/** Whether the demo's summary or a lecture's last screen has the place of the picture. */
export function useIsSummary(): boolean {
  const hasSummary = useDemo(({ demo }) => demo.summary !== undefined);
  const isLectureOver = useLecture((state) => state.isOver);
  return (useShownStop(({ stop }) => stop?.isSummary === true) && hasSummary) || isLectureOver;
}
