// Lets a user choose what a simulated container does. The pod annotation `wheelhouse.dev/behavior` applies to all containers except init
// containers, and `wheelhouse.dev/behavior.NAME` to the named container. Words are separated by commas, semicolons, spaces or `|`. Unknown
// words are ignored, like unknown annotations.
import { milliValue, value } from '../../api/quantity.ts';
import { parseDurationUs } from '../../linux/durations.ts';
import { memoize } from '#lib/base/memoize.ts';

export const BEHAVIOR_ANNOTATION = 'wheelhouse.dev/behavior';

export interface Behavior {
  /** The process ends by itself. */
  readonly exit: { readonly code: number; readonly afterUs: number } | undefined;
  /** Overrides the image's delay before it starts listening. */
  readonly readyAfterUs: number | undefined;
  /** The only port on which a stand-in listens. */
  readonly port: number | undefined;
  /** Always fails probes. */
  readonly neverReady: boolean;
  /** Fails probes from this time on. */
  readonly unhealthyAfterUs: number | undefined;
  /** The initial memory in bytes, and its growth in bytes per second. */
  readonly memoryBytes: number | undefined;
  readonly memoryPerSecond: number;
  /** Constant CPU usage in millicores. */
  readonly cpuMilli: number | undefined;
  /** Does not react to SIGTERM. */
  readonly ignoresTerm: boolean;
  /** StartContainer fails. */
  readonly startError: boolean;
}

export const DEFAULT_BEHAVIOR: Behavior = {
  exit: undefined,
  readyAfterUs: undefined,
  port: undefined,
  neverReady: false,
  unhealthyAfterUs: undefined,
  memoryBytes: undefined,
  memoryPerSecond: 0,
  cpuMilli: undefined,
  ignoresTerm: false,
  startError: false,
};

/** The exit code for SIGSEGV. */
const CRASH_EXIT_CODE = 139;
const SOON_US = 100_000;

function quantityBytes(text: string): number | undefined {
  return /^\d+(?:\.\d+)?(?:[kKMGT]i?)?$/.test(text) ? value(text) : undefined;
}

/** Parses an annotation's value into a behaviour. */
export const parseBehavior = memoize((text: string): Behavior => text.split(/[\s,;|]+/).reduce(withKeyword, DEFAULT_BEHAVIOR), 1_000);

function withKeyword(behavior: Behavior, word: string): Behavior {
  const [key = '', argument = ''] = word.split('=', 2);
  const [name = '', at = ''] = key.split('@', 2);
  switch (name) {
    case 'exit':
      return withExit(behavior, argument);
    case 'crash':
      return { ...behavior, exit: { code: CRASH_EXIT_CODE, afterUs: parseDurationUs(at) ?? SOON_US } };
    case 'port':
      return /^[1-9]\d{0,4}$/.test(argument) ? { ...behavior, port: Number(argument) } : behavior;
    case 'never-ready':
      return { ...behavior, neverReady: true };
    case 'ready-after':
      return { ...behavior, readyAfterUs: parseDurationUs(argument) ?? behavior.readyAfterUs };
    case 'unhealthy-after':
      return { ...behavior, unhealthyAfterUs: parseDurationUs(argument) ?? behavior.unhealthyAfterUs };
    case 'memory':
      return withMemory(behavior, argument);
    case 'cpu':
      return /^\d+(?:\.\d+)?m?$/.test(argument) ? { ...behavior, cpuMilli: milliValue(argument) } : behavior;
    case 'ignore-term':
      return { ...behavior, ignoresTerm: true };
    case 'start-error':
      return { ...behavior, startError: true };
    default:
      return behavior;
  }
}

function withExit(behavior: Behavior, argument: string): Behavior {
  const [code = '', at = ''] = argument.split('@', 2);
  if (!/^\d{1,3}$/.test(code)) return behavior;
  return { ...behavior, exit: { code: Number(code) & 255, afterUs: parseDurationUs(at) ?? SOON_US } };
}

function withMemory(behavior: Behavior, argument: string): Behavior {
  const growth = /^\+(.+)\/s$/.exec(argument)?.[1];
  if (growth !== undefined) return { ...behavior, memoryPerSecond: quantityBytes(growth) ?? behavior.memoryPerSecond };
  return { ...behavior, memoryBytes: quantityBytes(argument) ?? behavior.memoryBytes };
}

/** Returns a container's own annotation, falling back to the pod's. Init containers have no fallback. */
export function behaviorOf(annotations: { readonly [key: string]: string } | undefined, container: string, isInit: boolean): string {
  if (!annotations) return '';
  return annotations[`${BEHAVIOR_ANNOTATION}.${container}`] ?? (isInit ? '' : annotations[BEHAVIOR_ANNOTATION]) ?? '';
}
