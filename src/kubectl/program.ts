// How a command of kubectl is written: as it runs, from top to bottom, yielding where it waits for something. What it does
// follows from its command line, its files and the answers so far, so a stopped one can always be worked out anew.
import type { ApiResponse, WatchEvent } from '../sim/wire/api.ts';
import type { RequestSpec } from '../sim/client/requests.ts';
import type { HttpAsked } from '../sim/wire/http.ts';
import type { Dial, Dialled } from '../sim/wire/network.ts';
import type { Login, Sent, StreamChunk } from '../sim/wire/streams.ts';
import type { User } from './config.ts';

/** What a command waits for. Streams (watches, logs, shells) are numbered by the command itself. */
export type Ask =
  | { readonly type: 'request'; readonly request: RequestSpec; readonly user: User }
  /** Is answered at once; what then arrives on the stream is asked for with 'next'. */
  | { readonly type: 'open'; readonly stream: number; readonly request: RequestSpec; readonly user: User }
  /** The same to a machine, past the API server. */
  | { readonly type: 'login'; readonly stream: number; readonly login: Pick<Login, 'machine' | 'user' | 'command' | 'stdin' | 'tty'> }
  | { readonly type: 'close'; readonly stream: number }
  /** Text for a process, or bytes for a port; is answered at once. */
  | { readonly type: 'send'; readonly stream: number; readonly sent: Sent }
  /** The next that a stream brings (0: any of them), or 'time' when nothing came for so long. */
  | { readonly type: 'next'; readonly stream: number; readonly withinUs: number }
  /** A connection that is not to the API server. */
  | { readonly type: 'dial'; readonly dial: Dial }
  /** Takes ports of the own machine; is answered at once, with 'ended' if somebody has one of them. Connections come on the stream. */
  | { readonly type: 'listen'; readonly stream: number; readonly ports: readonly number[] }
  /** What a connection gets back; is answered at once. */
  | { readonly type: 'reply'; readonly to: Connection; readonly text: string }
  | { readonly type: 'sleep'; readonly us: number };

/** What another program of the same machine asks at a port: the number of its run, and which step of it waits. */
export interface Connection {
  readonly run: number;
  readonly step: number;
  readonly port: number;
  readonly asked: HttpAsked | undefined;
}

export type Happening =
  | { readonly type: 'response'; readonly response: ApiResponse }
  | { readonly type: 'event'; readonly event: WatchEvent }
  | { readonly type: 'chunk'; readonly chunk: StreamChunk }
  | { readonly type: 'connected'; readonly connection: Connection }
  | { readonly type: 'dialled'; readonly dialled: Dialled }
  | { readonly type: 'ended' | 'time' | 'done' };
/** What a stream has brought. */
export type Brought = Happening & { readonly stream: number };

/** With the time (microseconds since 1970) at which it happened, and the stream that brought it. */
export type Answer = Happening & { readonly unixUs: number; readonly stream?: number };

/** A part of a command: gives back a `T` after having waited as often as it needs. Use it with `yield*`. */
export type Work<T = void> = Generator<Ask, T, Answer>;
