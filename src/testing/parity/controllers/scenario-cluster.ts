import type { ApiResponse } from '#sim/wire/api.ts';
import type { FakeKubeletInput, FakeKubeletState } from './fake-kubelet.ts';
import type { Load } from './fake-metrics.ts';
import type { RecorderInput, RecorderState } from './recorder.ts';
import type { RecordedRequest } from './scenario.ts';

export type Answer = Pick<ApiResponse, 'code' | 'body'>;

/** The cluster that a scenario is played in. A simulated one advances virtual time and returns at once, and a real one waits. */
export interface ScenarioCluster {
  readonly nowUs: number;
  readonly nowMs: number;
  readonly unixMs: number;
  readonly recorder: RecorderState;
  readonly kubelet: FakeKubeletState;
  /** Waits until a condition on the recorder's objects holds. Returns false if it does not hold within `limitMs`. */
  untilSeen(condition: () => boolean, limitMs: number): boolean | Promise<boolean>;
  advance(durationMs: number): void | Promise<void>;
  advanceUntil(untilUs: number): void | Promise<void>;
  request(request: RecordedRequest): Answer | Promise<Answer>;
  sendToRecorder(input: RecorderInput): void;
  startMetrics(): void;
  /** Sets the CPU usage of a namespace's pods. */
  setLoad(namespace: string, load: Load): void;
  /** Sends an input to the fake kubelet and waits for its immediate writes. */
  operate(input: FakeKubeletInput): void | Promise<void>;
}
