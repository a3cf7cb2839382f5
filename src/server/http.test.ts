// Tests the HTTP layer alone, with stubbed exchanges.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { serveExchange } from './http.ts';
import type { StartExchange } from './http.ts';
import { upgrade } from './upgrade.ts';

const OPEN = { stop: () => undefined, send: () => undefined, timeoutSeconds: undefined };

async function ask(begin: StartExchange, headers = 'Connection: close', path = '/'): Promise<Socket> {
  const server = createServer((request, response) => serveExchange(begin, request, response, path, Buffer.alloc(0)));
  server.on('upgrade', (request, socket, head) => upgrade(begin, request, path, socket, head));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  onTestFinished(() => {
    socket.destroy();
    server.close();
  });
  socket.write(`GET ${path} HTTP/1.1\r\nHost: localhost\r\n${headers}\r\n\r\n`);
  return socket;
}

describe('a watch that times out', () => {
  it('ends after delivering its pending events', async () => {
    const socket = await ask((_, sink) => {
      vi.useFakeTimers({ toFake: ['setTimeout'] });
      queueMicrotask(() => {
        vi.advanceTimersByTime(999);
        sink.line('last event\n', 'application/json');
        vi.runAllTimers();
        vi.useRealTimers();
      });
      return { ...OPEN, timeoutSeconds: 1 };
    });
    expect(await text(socket)).toContain('last event');
  });
});

describe('a WebSocket', () => {
  const UPGRADE = `Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ${'A'.repeat(22)}==`;

  it('is closed after a malformed frame without crashing the process', async () => {
    const socket = await ask((_, sink) => {
      sink.chunk?.({ type: 'stream-chunk', requestId: 1, text: '', to: 'out', connection: 0, closes: false, done: false, exitCode: 0 });
      return OPEN;
    }, UPGRADE);
    socket.write(Buffer.from([0xff, 0xff]));
    expect(await text(socket)).toContain('101 Switching Protocols');
  });

  it('is disconnected if its path is malformed', async () => {
    expect(await text(await ask(() => OPEN, UPGRADE, '//'))).toBe('');
  });

  it('is rejected for a watch instead of hanging', async () => {
    const socket = await ask((_, sink) => {
      sink.line('', 'application/json');
      sink.line('{}\n', 'application/json');
      return OPEN;
    }, UPGRADE);
    expect(await text(socket)).toContain('400 Bad Request');
  });
});

describe('a warning', () => {
  it('is sent in UTF-8', async () => {
    const warning = '299 - "unknown field 名字"';
    const socket = await ask((_, sink) => {
      sink.answer({ status: 200, headers: { warning: [warning] }, body: '{}' });
      return undefined;
    });
    expect(await text(socket)).toContain(warning);
  });
});
