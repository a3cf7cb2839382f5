// One slow link that all requests to a server share. A browser's own throttling may leave out its workers.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

/** 1.6 Mbit/s. */
const BYTES_PER_MS = 200;
const ROUND_TRIP_MS = 150;
const TICK_MS = 10;

/** Browsers accept brotli only over https and from localhost. */
export const ENCODINGS = { gzip: 'gzip, deflate', brotli: 'gzip, deflate, br' } as const;

export interface SentPart {
  readonly path: string;
  readonly bytes: number;
  /** The wall-clock time, as from `Date.now()`. */
  readonly atMs: number;
}

interface Transfer {
  readonly path: string;
  readonly response: ServerResponse;
  rest: Buffer;
}

export class SlowLink {
  readonly sent: SentPart[] = [];
  private readonly origin: string;
  private readonly encodings: string;
  private readonly transfers = new Set<Transfer>();
  private readonly server = createServer((incoming, response) => void this.forward(incoming, response).catch(() => response.destroy()));
  private timer: ReturnType<typeof setInterval> | undefined;
  private tickMs = 0;

  /** `origin` is the address of the server at the far end. */
  constructor(origin: string, encodings: string) {
    this.origin = origin;
    this.encodings = encodings;
  }

  /** Returns the address of the near end. */
  async start(): Promise<string> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    this.tickMs = performance.now();
    this.timer = setInterval(() => this.tick(), TICK_MS);
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/`;
  }

  stop(): void {
    clearInterval(this.timer);
    this.server.close();
    this.server.closeAllConnections();
  }

  /**
   * Sends the request as a browser on another machine would: for a host that is not loopback.
   * The server's time overlaps with the round trip, so that compressing on the fly costs it little.
   */
  private async forward({ url: path = '/', headers }: IncomingMessage, response: ServerResponse): Promise<void> {
    const roundTrip = new Promise((resolve) => void setTimeout(resolve, ROUND_TRIP_MS));
    const outgoing = request(this.origin, { path, headers: { ...headers, host: 'classroom.test', 'accept-encoding': this.encodings } });
    const [answer] = (await once(outgoing.end(), 'response')) as [IncomingMessage];
    const [body] = await Promise.all([buffer(answer), roundTrip]);
    response.writeHead(answer.statusCode ?? 502, answer.headers);
    this.transfers.add({ path, response, rest: body });
  }

  /** Shares the link equally. The shortest transfer comes first, so that what it does not use goes to the others. */
  private tick(): void {
    const nowMs = performance.now();
    let budget = (nowMs - this.tickMs) * BYTES_PER_MS;
    this.tickMs = nowMs;
    const open = [...this.transfers].toSorted((a, b) => a.rest.length - b.rest.length);
    for (const [index, transfer] of open.entries()) {
      const { path, response, rest } = transfer;
      const part = rest.subarray(0, response.destroyed ? 0 : Math.round(budget / (open.length - index)));
      transfer.rest = rest.subarray(part.length);
      budget -= part.length;
      this.sent.push({ path, bytes: part.length, atMs: Date.now() });
      response.write(part);
      if (transfer.rest.length > 0 && !response.destroyed) continue;
      response.end();
      this.transfers.delete(transfer);
    }
  }
}
