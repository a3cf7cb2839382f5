// Measures the first Apply in the one file, in turns with the same build on a local server.
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { exportOneFile } from '#server/export-one-file.ts';
import { OUT_DIR, withBrowser } from './browser.ts';
import { firstApplySeconds } from './first-minute.ts';
import { type Reading, median } from './lib.ts';
import { withWheelhouse } from './wheelhouse-command.ts';

const ROUNDS = 5;
const PATH = '.cache/bench/wheelhouse.html';

export function oneFileStart(): Promise<Reading> {
  return withBrowser((browser) =>
    withWheelhouse(OUT_DIR, async (serverUrl) => {
      await exportOneFile(OUT_DIR, PATH);
      const secondsAt = (url: string): Promise<number> =>
        firstApplySeconds(browser, { start: async () => url, stop: () => undefined, sent: [] });

      const [fromServer, fromDisk]: [number[], number[]] = [[], []];
      for (let round = 0; round < ROUNDS; round++) {
        fromServer.push(await secondsAt(serverUrl));
        fromDisk.push(await secondsAt(pathToFileURL(resolve(PATH)).href));
      }

      return {
        value: median(fromDisk) / median(fromServer),
        further: [{ name: 'one file: its size', value: statSync(PATH).size / 1e6, unit: 'MB', better: 'lower', limit: 15 }],
      };
    }),
  );
}
