// Queries for the Logs section of the Dashboard view.
import type { FluentdState } from '#sim/addons/logging/fluentd.ts';
import type { Hit } from '#sim/addons/logging/search.ts';
import type { LogFile } from '#sim/wire/logs.ts';

export type LoggingQuery =
  | { readonly type: 'logPipeline'; readonly showSystem: boolean }
  /** `query` is in Elasticsearch's query string syntax. */
  | { readonly type: 'logSearch'; readonly query: string; readonly limit: number };

export interface LogCollector extends Readonly<
  Pick<FluentdState, 'phase' | 'isMounted' | 'bufferLimit' | 'flushSeconds' | 'sentLines' | 'droppedLines' | 'error'>
> {
  readonly pod: string;
  readonly bufferedLines: number;
}

export interface NodeLogFile extends LogFile {
  readonly path: string;
  readonly lastLine: string | undefined;
  /** The last of its lines that Fluentd has read, and the last one that the store has. */
  readonly collectedLine: string | undefined;
  readonly storedLine: string | undefined;
}

export interface LoggingNode {
  readonly name: string;
  readonly isOn: boolean;
  /** The first few files, and the number of others. */
  readonly files: readonly NodeLogFile[];
  readonly moreFiles: number;
  readonly collector: LogCollector | undefined;
}

export interface LogStore {
  readonly pod: string;
  readonly storedLines: number;
  readonly deletedLines: number;
  readonly limit: number;
}

export interface LogPipelineAnswer {
  readonly type: 'logPipeline';
  /** The first few nodes, and the number of others. */
  readonly nodes: readonly LoggingNode[];
  readonly moreNodes: number;
  /** Totals over all nodes. `failing` counts the collectors whose latest request failed. */
  readonly totals: { readonly collectors: number; readonly failing: number; readonly buffered: number; readonly dropped: number };
  /** The desired replicas of the add-on's StatefulSet. Undefined if it does not exist. */
  readonly replicas: number | undefined;
  /** Undefined unless Elasticsearch is serving. */
  readonly store: LogStore | undefined;
}

export type LogHit = Hit;

export interface LogSearchAnswer {
  readonly type: 'logSearch';
  /** Undefined unless Elasticsearch is serving. */
  readonly result: { readonly total: number; readonly hits: readonly LogHit[]; readonly error: string } | undefined;
  /** The namespaces of the stored lines. */
  readonly namespaces: readonly string[];
  /** The pods that logged most recently, as `namespace/name`. */
  readonly pods: readonly string[];
}

export type LoggingAnswer = LogPipelineAnswer | LogSearchAnswer;
