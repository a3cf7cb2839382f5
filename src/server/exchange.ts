// One request and its answer, whatever carries them.
import type { JsonObject } from '../sim/api/generated/types.ts';
import type { Kind } from '../sim/api/kind.ts';
import { present, presentEvent, presentStatus } from '../sim/rest/present.ts';
import type { HttpResponse } from '../sim/rest/present.ts';
import { translate } from '../sim/rest/request.ts';
import type { HttpRequest, Presentation } from '../sim/rest/request.ts';
import type { StreamChunk } from '../sim/wire/streams.ts';
import { internalError } from '../sim/api/status.ts';
import type { GatewayOutput } from './gateway.ts';
import { goYaml } from '../go/yaml.ts';
import { isStream } from '../sim/rest/query-options.ts';
import type { WorldServer } from './world-server.ts';
import { readYaml } from '../sim/api/yaml.ts';

/** Where an answer goes: either `answer` once, or parts of a stream and at last `end`. */
export interface Sink {
  answer(response: HttpResponse): void;
  /** One event of a watch, with the line break behind it, or a part of a log; '' opens the stream. */
  line(text: string, contentType: string): void;
  /** A part of the streams of a process or of a forwarded port; absent where it can only be a line. */
  chunk?(chunk: StreamChunk): void;
  /** The OpenAPI document of version 2, where the client takes only its protobuf form. */
  openApi?(document: JsonObject): void;
  /** The stream is over; a command's has its exit code. */
  end(exitCode?: number): void;
}

/** A watch or a log that goes on: its number for WorldServer.stop, and its time limit if the world has no clock to keep it. */
export interface OpenStream {
  readonly requestId: number;
  readonly timeoutSeconds: number | undefined;
}

/** Carries one request through; returns the stream if that is what it has begun. */
export function exchange(world: WorldServer, http: HttpRequest, sink: Sink): OpenStream | undefined {
  const translated = translate(http, readYaml);
  const { presentation, request } = translated;
  let kind = kindFor(world, presentation);
  let [isOpen, isFirst] = [true, true];
  const write = (output: GatewayOutput): void => {
    // Its definition may have taken effect while the request was on its way.
    kind ??= kindFor(world, presentation);
    switch (output.type) {
      case 'api-response':
        isOpen = false;
        if (sink.openApi && presentation.info.path === '/openapi/v2' && output.code === 200) return sink.openApi(output.body as JsonObject);
        return sink.answer(present(output, presentation, kind, nowMs(world), goYaml));
      case 'watch-open':
        return sink.line('', 'application/json');
      case 'watch-end':
        if (isFirst) sink.line('', 'application/json');
        isOpen = false;
        return sink.end();
      case 'watch-event':
        if (kind) sink.line(presentEvent(output, presentation, kind, isFirst, nowMs(world)), 'application/json');
        isFirst = false;
        return;
      case 'stream-chunk':
        isOpen = !output.done;
        giveChunk(sink, output);
    }
  };
  const requestId = world.send(request, (output) => {
    try {
      write(output);
    } catch (error) {
      // With a clock, whoever began the exchange has long returned: nobody else could tell the client.
      isOpen = false;
      world.stop(output.requestId);
      sink.answer(presentStatus(internalError(`cannot write the answer: ${String(error)}`), presentation, goYaml));
    }
  });
  if (!isStream(request) || !isOpen) return undefined;
  const { timeoutSeconds } = request.options;
  return { requestId, timeoutSeconds: world.clock || timeoutSeconds === 0 ? undefined : timeoutSeconds };
}

/** Gives a part of a stream to whoever waits for it. */
export function giveChunk(sink: Sink, chunk: StreamChunk): void {
  if (sink.chunk) sink.chunk(chunk);
  else sink.line(chunk.text, 'text/plain');
  if (chunk.done) sink.end(chunk.exitCode);
}

function nowMs({ kernel }: WorldServer): number {
  return (kernel.config.epochUs + kernel.nowUs) / 1000;
}

function kindFor(world: WorldServer, { info }: Presentation): Kind | undefined {
  return info.isResource ? world.kindOf(info.group, info.version, info.resource) : undefined;
}
