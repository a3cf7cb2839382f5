// Node's counterparts of the file picker, the database and the Web Worker that marking uses in the page.
import { lstatSync, openAsBlob, readdirSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { Script, createContext } from 'node:vm';
import { deflateSync, inflateSync } from 'node:zlib';
import { decodeNames } from '#lib/base/decode-text.ts';
import type { Attempt } from '#app/lessons/homework/attempt.ts';
import type { AttemptStore } from '#app/marking/book.ts';
import { type ClosableDriver, TIME_LIMIT_S } from '#app/marking/marker.ts';
import type { PackedFile } from '#app/state/zip.ts';
import { hostDriver } from './host-driver.ts';

const TIMER_SLACK_MS = 50;

/** `location` is in bytes, because `unzip` leaves GBK names as they are. Links inside a folder are not followed. */
export function* walk(location: Buffer, path: string, isSkipped?: (folder: string) => boolean): Generator<PackedFile> {
  const stats = statSync(location);
  if (!stats.isDirectory()) return yield { path: path.replaceAll(sep, '/'), size: stats.size, read: async () => openAsBlob(location) };
  for (const name of readdirSync(location, 'buffer')) {
    const child = Buffer.concat([location, Buffer.from(sep), name]);
    const kind = lstatSync(child);
    const text = decodeNames([name])?.[0] ?? '';
    if (kind.isFile() || (kind.isDirectory() && !isSkipped?.(text))) yield* walk(child, join(path, text), isSkipped);
  }
}

export function* filesAt(paths: readonly string[]): Generator<PackedFile> {
  for (const path of paths) yield* walk(Buffer.from(path), path);
}

export function compressedStore(): AttemptStore {
  const stored = new Map<string, string>();
  return {
    put: async (key, attempt) => void stored.set(key, deflateSync(JSON.stringify(attempt)).toString('base64')),
    async get(key) {
      const packed = stored.get(key);
      return packed === undefined ? undefined : (JSON.parse(inflateSync(Buffer.from(packed, 'base64')).toString()) as Attempt);
    },
  };
}

/** The simulator is synchronous, so the marker's timer can fire only if each command is interrupted at the limit, and yields. */
export function timedDriver(seconds = TIME_LIMIT_S): ClosableDriver {
  const driver = hostDriver();
  const script = new Script('command()');
  const context = createContext();
  let isClosed = false;
  async function timed<T>(command: () => Promise<T>): Promise<T> {
    if (isClosed) throw new Error('the simulator was closed');
    try {
      context['command'] = command;
      return await (script.runInContext(context, { timeout: seconds * 1000 }) as Promise<T>);
    } catch (error) {
      // After an interruption the marker's timer is due, and it gives the better reason.
      await setTimeout(TIMER_SLACK_MS);
      throw error;
    } finally {
      await setImmediate();
    }
  }
  return {
    open: (config, session) => timed(() => driver.open(config, session)),
    update: (command) => timed(() => driver.update(command)),
    query: (query) => timed(() => driver.query(query)),
    save: () => timed(() => driver.save()),
    close() {
      isClosed = true;
    },
  };
}
