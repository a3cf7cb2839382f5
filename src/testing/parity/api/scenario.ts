// The format of recorded exchanges: requests to a real API server, and its responses.
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

export interface RecordedRequest {
  readonly method: string;
  readonly path: string;
  /** null removes a default header. */
  readonly headers?: Readonly<Record<string, string | null>>;
  readonly as?: { readonly user: string; readonly groups?: readonly string[]; readonly uid?: string };
  /** '' sends an anonymous request. If absent, the administrator's token is used. */
  readonly token?: string;
  /** JSON, or text that is sent verbatim. May contain `${variables}`. */
  readonly body?: unknown;
}

export interface Answer {
  readonly status: number;
  readonly contentType: string;
  readonly warnings?: readonly string[];
  readonly allow?: string;
  readonly retryAfter?: string;
  /** For a watch, the list of events. */
  readonly body: unknown;
}

export interface Step {
  readonly name: string;
  readonly request: RecordedRequest;
  /** How long the recorder waited before the request, to let the API server's internal controllers run. */
  readonly settleMs?: number;
  readonly watch?: { readonly events: number; readonly timeoutMs?: number };
  /** The variables to capture from the response, with their paths. */
  readonly capture?: Readonly<Record<string, string>>;
  /** The paths that are compared only for presence. */
  readonly ignore?: readonly string[];
  readonly keepManagedFields?: boolean;
  /** The real server lists such errors in random order. */
  readonly unordered?: boolean;
  readonly expect: Answer;
}

export interface Scenario {
  readonly id: string;
  readonly title: string;
  readonly tags: readonly string[];
  readonly steps: readonly Step[];
}

/** Loads the original recordings and those added for later discrepancies. Bundled programs pass `file`, because their location differs. */
export function loadScenarios(file: string | URL = new URL('fixtures/exchanges.ndjson.gz', import.meta.url)): readonly Scenario[] {
  const packed = readFileSync(file);
  return gunzipSync(packed)
    .toString('utf8')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Scenario);
}
