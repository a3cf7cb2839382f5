// Rehearses the open sheet in a worker of its own.
import { useEffect, useState } from 'react';
import { backgroundCluster } from '#app/lessons/background.ts';
import { type LineReport, rehearse } from '#app/sheets/rehearsal.ts';
import type { Sheet } from '#app/sheets/sheet.ts';
import { world } from '#app/state/store.ts';
import { flushEdits, useFiles } from '../../../actions/files/files.ts';
import { beforeSheet } from '../../../actions/sheets/start.ts';
import { reasonOf } from '../../../kit/notices.ts';

export type RehearsalState = { readonly name: 'running' | 'finished' | 'stopped' } | { readonly name: 'crashed'; readonly reason: string };

export interface Rehearsal {
  readonly reports: readonly LineReport[];
  readonly state: RehearsalState;
  readonly stop: () => void;
}

/** Rehearses once, from when the component mounts until it has finished, is stopped or unmounts. */
export function useRehearsal(sheet: Sheet): Rehearsal {
  const [reports, setReports] = useState<readonly LineReport[]>([]);
  const [state, setState] = useState<RehearsalState>({ name: 'running' });
  const isRunning = state.name === 'running';

  useEffect(() => {
    if (!isRunning) return undefined;
    const cluster = backgroundCluster();
    let isCurrent = true;

    async function play(): Promise<RehearsalState> {
      const session = beforeSheet(await world.save());
      flushEdits();
      const start = {
        config: session.config,
        session: session.inputs.length > 0 ? session : undefined,
        name: session.sheet?.name ?? '',
        files: useFiles.getState().files,
        keptFiles: session.sheet?.reading?.keptFiles ?? [],
      };
      if (isCurrent) for await (const report of rehearse(sheet, start, cluster)) if (isCurrent) setReports((before) => [...before, report]);
      return { name: 'finished' };
    }

    void play()
      .catch((error: unknown): RehearsalState => ({ name: 'crashed', reason: reasonOf(error) }))
      .then((end) => isCurrent && setState(end));
    // Closing the worker also ends a command that it is in the middle of.
    return () => {
      isCurrent = false;
      cluster.close();
    };
  }, [sheet, isRunning]);

  return { reports, state, stop: () => setState({ name: 'stopped' }) };
}
