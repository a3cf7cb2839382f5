// Computes two futures in the worker.
import { useEffect, useState } from 'react';
import { commandLineOf, splitCommand } from '#app/state/command-line.ts';
import type { CommandLine, Future } from '#protocol/index.ts';
import { world } from '#app/state/store.ts';
import { flushEdits, useFiles } from '#app/ui/actions/files/files.ts';
import { notify, reasonOf } from '#app/ui/kit/notices.ts';

const linesOf = (text: string): readonly string[] => text.split('\n').filter((line) => line.trim() !== '');

/** Returns the number of the first line that is not a command, or undefined if all are. */
export function badLineOf(text: string): number | undefined {
  const index = text.split('\n').findIndex((line) => line.trim() !== '' && typeof splitCommand(line) === 'string');
  return index < 0 ? undefined : index + 1;
}

function commandsOf(text: string): readonly CommandLine[] {
  flushEdits();
  const files = useFiles.getState().files.map(({ name, text: content }) => ({ name, text: content }));
  return linesOf(text).map((line) => commandLineOf(line, files));
}

export interface FuturesRequest {
  readonly preparation: string;
  readonly commands: readonly string[];
  readonly seconds: number;
}

/** Returns the futures of a request, or undefined while they are computed. */
export function useFutures(target: string, request: FuturesRequest): readonly Future[] | undefined {
  const [result, setResult] = useState<{ readonly request: FuturesRequest; readonly futures: readonly Future[] }>();
  useEffect(() => {
    const { preparation, commands, seconds } = request;
    world.query({ type: 'futures', target, preparation: commandsOf(preparation), commands: commands.map(commandsOf), seconds }).then(
      ({ futures }) => setResult({ request, futures }),
      (error: unknown) => notify(reasonOf(error), { kind: 'problem' }),
    );
  }, [target, request]);
  return result?.request === request ? result.futures : undefined;
}
