// The container log files on a node, and the messages with which a log collector follows them.

/** `ordinal` numbers the lines that one container printed in the same microsecond. */
export type LogLine = readonly [unixUs: number, ordinal: number, stream: 'stdout' | 'stderr', text: string];

/** The facts in the name of a container's log file. */
export interface LogFile {
  readonly namespace: string;
  readonly pod: string;
  readonly podUid: string;
  readonly container: string;
  readonly containerId: string;
  readonly attempt: number;
}

/** A program asks for the lines that were added to the node's log files since its previous request. */
export interface TailLogs {
  readonly type: 'tail-logs';
  readonly containerId: string;
}
export interface LogsRead {
  readonly type: 'logs-read';
  readonly files: readonly { readonly file: LogFile; readonly lines: readonly LogLine[] }[];
  /** False if the runtime sent the lines unasked, before they disappear from a file. */
  readonly isResponse: boolean;
  /** False if the program's container does not mount the node's log directory. */
  readonly isMounted: boolean;
}

/** A change in a collector's condition, which stories mention. `count` is the number of lines concerned. */
export interface LogNotice {
  readonly code: 'logsFlowing' | 'logsBuffering' | 'logsDropping' | 'logsDrained';
  readonly count: number;
}

/** Returns the name of a log file's symlink in /var/log/containers. */
export const logLinkName = ({ pod, namespace, container, containerId }: LogFile): string =>
  `${pod}_${namespace}_${container}-${containerId}.log`;
