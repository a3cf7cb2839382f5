// How a process in a container reaches others.
import type { HttpAsked } from './http-text.ts';
import type { ToolProcess } from '../shell/tools.ts';
import type { Dial, Dialled } from '../../wire/network.ts';

/** Asks a port of the pod: the answer as it comes over the line, undefined where nothing listens. */
export type Ask = (port: number, asked: HttpAsked | undefined) => string | undefined;

/** How a process reaches others, and is reached. */
export interface Connections {
  /** Absent: servers of the pod are reached as all others are. */
  readonly ask: Ask | undefined;
  /** Whether the container's own program answers now. */
  readonly answers: boolean;
  /** It stands still until something more is known. */
  readonly waiting: boolean;
  /** What came of a connection; undefined while nothing has, and when somebody has interrupted it. */
  dial(dial: Dial): Dialled | undefined;
  /** Time passes, unless it is interrupted. */
  pass(us: number): void;
  /** Takes the foreground, or goes into the background, and listens; with the files of a folder, if it serves any. */
  serve(ports: readonly number[], root?: string, inBackground?: boolean): void;
}
export type ClientProcess = ToolProcess & Connections;
/** Linux gives a connection up after six times without an answer. */
export const SYN_TIMEOUT_US = 131_000_000;
export const LOOPBACK = /^(?:localhost|127\.\d+\.\d+\.\d+)$/;

export function reach(process: ClientProcess, dial: Dial): Dialled | undefined {
  if (dial.protocol === 'ICMP' && LOOPBACK.test(dial.host))
    return { outcome: 'answered', name: dial.host, addresses: ['127.0.0.1'], missing: '', secure: false, text: '' };
  if (!process.ask || !LOOPBACK.test(dial.host)) return process.dial({ ...dial, host: inHostsFile(process, dial.host) ?? dial.host });
  const text = process.ask(dial.port, dial.asked);
  return {
    outcome: text === undefined ? 'refused' : 'answered',
    name: dial.host,
    addresses: ['127.0.0.1'],
    missing: '',
    secure: false,
    text: text ?? '',
  };
}

/** The file is asked before any server. */
function inHostsFile({ files, nowUs }: ClientProcess, host: string): string | undefined {
  return files
    .contentOf('/etc/hosts', nowUs)
    ?.split('\n')
    .map((line) => line.split(/\s+/))
    .find(([address = '', ...names]) => names.includes(host) && !address.includes(':'))?.[0];
}

/** Somebody who knows that it works elsewhere is told why it does not here. */
export function because({ missing }: Dialled): string {
  return missing === '' ? '' : ` (${missing})`;
}
