// The CPU that a server currently spends on requests.
import type { ContainerRecord, RequestLoad, RuntimeState } from '../runtime/state.ts';
import { flowCpuMilli } from '../runtime/flows.ts';

/** The time constant of the moving average. */
const AVERAGE_US = 5_000_000;

function averageMilli({ recent }: RequestLoad, unixUs: number): number {
  return recent ? recent.milli * Math.exp(-Math.max(0, unixUs - recent.unixUs) / AVERAGE_US) : 0;
}

/** Adds one request to a server's moving average. */
export function recentLoadAfter(served: RequestLoad, requestMs: number, unixUs: number): NonNullable<RequestLoad['recent']> {
  return { unixUs, milli: averageMilli(served, unixUs) + (requestMs * 1_000_000) / AVERAGE_US };
}

export function requestCpuMilli(state: RuntimeState, record: ContainerRecord, unixUs: number): number {
  return Math.round(averageMilli(record.served, unixUs) + flowCpuMilli(state, record, unixUs));
}
