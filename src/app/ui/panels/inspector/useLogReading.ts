import { useEffect } from 'react';
import { useLesson } from '#app/lessons/state.ts';
import { useWorld } from '#app/state/store.ts';
import { reportFailure } from '../../actions/files/actions.ts';

/** Tells the open task which log is on screen. It waits for rest at the latest moment, because an earlier input would discard history. */
export function useLogReading(command: string, text: string): void {
  const isCounted = useLesson(({ countsCommands, solved, prediction }) => countsCommands && !solved && !prediction);
  const isAtRest = useWorld(({ playing, preview, model }) => !playing && !preview && model.position === model.endPosition);

  useEffect(() => {
    if (!isCounted || !isAtRest || text === '') return undefined;

    const stop = new AbortController();
    import('../../actions/record-log.ts').then(({ recordLogReading }) => recordLogReading(command, stop.signal)).catch(reportFailure);
    return () => stop.abort();
  }, [command, text, isCounted, isAtRest]);
}
