// The messages between `wheelhouse watch` and its page. Queries travel in the same envelopes as for the worker.
import type { PictureChange } from './picture.ts';

/** The name of the meta tag that marks the page of a real cluster. */
export const WATCH_META = 'wheelhouse-watch';
export const WATCH_SOCKET_PATH = '/watch-socket';
export const SNAPSHOT_PATH = '/snapshot.json';
/** The path under which `wheelhouse watch` serves the simulator. */
export const SIMULATOR_PATH = '/simulator/';

export interface WatchStatus {
  readonly server: string;
  /** Empty for all namespaces. */
  readonly namespace: string;
  readonly state: 'loading' | 'live' | 'reconnecting';
  /** The last error, while reconnecting. */
  readonly problem: string;
  /** The kinds that the user may not list. */
  readonly forbidden: readonly string[];
}

export interface WatchReport {
  readonly type: 'report';
  readonly status: WatchStatus;
  /** Microseconds since 1970. */
  readonly nowUs: number;
  readonly change: PictureChange;
}
