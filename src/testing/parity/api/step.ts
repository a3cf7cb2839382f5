// Turns a scenario's step into an HTTP request, and the response into an answer. The player and the recorder share it.
import { isObject } from '#lib/base/is-object.ts';
import type { HttpResponse } from '#sim/rest/present.ts';
import type { Answer, RecordedRequest, Step } from './scenario.ts';

/** Becomes the field manager `parity`. */
const USER_AGENT = 'parity/1.0';
const ADMIN_TOKEN = 'admin-token';
/** How long a watch stays open if its step gives no limit. */
export const WATCH_MS = 3000;

export type RequestHeaders = Readonly<Record<string, readonly string[]>>;

export interface PreparedRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: RequestHeaders;
  readonly body: string;
  /** Empty for an anonymous request. */
  readonly token: string;
}

export function prepareRequest(step: Step, variables: ReadonlyMap<string, unknown>): PreparedRequest {
  const { body, ...rest } = step.request;
  const request = expand(rest, variables) as RecordedRequest;
  const sent = body === undefined ? undefined : expand(body, variables);
  return {
    method: request.method,
    url: request.path,
    headers: headersOf(request, sent !== undefined),
    body: typeof sent === 'string' ? sent : (JSON.stringify(sent) ?? ''),
    token: request.token ?? ADMIN_TOKEN,
  };
}

function headersOf({ headers = {}, as }: RecordedRequest, hasBody: boolean): RequestHeaders {
  const all: Record<string, readonly string[]> = {
    'User-Agent': [USER_AGENT],
    Accept: ['application/json'],
    ...(hasBody && { 'Content-Type': ['application/json'] }),
    ...(as && { 'Impersonate-User': [as.user] }),
    ...(as?.groups?.length && { 'Impersonate-Group': as.groups }),
    ...(as?.uid !== undefined && { 'Impersonate-Uid': [as.uid] }),
  };
  for (const [name, value] of Object.entries(headers)) {
    if (value === null) delete all[name];
    else all[name] = [value];
  }
  return all;
}

export function captureVariables(step: Step, answer: Answer, variables: Map<string, unknown>): void {
  for (const [name, path] of Object.entries(step.capture ?? {})) variables.set(name, valueAt(answer.body, path));
}

/** Parses a response. `lines` are the events of a watch. */
export function answerOf({ status, headers, body }: HttpResponse, lines: readonly string[], step: Step): Answer {
  const text = (name: string): string | undefined => {
    const value = headers[name];
    return typeof value === 'string' ? value : undefined;
  };
  const contentType = text('content-type') ?? '';
  const [allow, retryAfter, warnings] = [text('allow'), text('retry-after'), headers['warning']];
  const isWatch = step.watch !== undefined && status === 200;
  return {
    status,
    contentType,
    ...(allow !== undefined && { allow }),
    ...(retryAfter !== undefined && { retryAfter }),
    ...(warnings !== undefined && { warnings: warningTexts([warnings].flat().join(', ')) }),
    body: isWatch ? lines.slice(0, step.watch?.events).map((line) => JSON.parse(line) as unknown) : parsed(body, contentType),
  };
}

function parsed(body: string, contentType: string): unknown {
  if (!contentType.includes('json') && !body.startsWith('{')) return body;
  try {
    return JSON.parse(body) as unknown;
  } catch {
    return body;
  }
}

function warningTexts(header: string): readonly string[] {
  return [...header.matchAll(/\d{3} [^ ]+ "((?:[^"\\]|\\.)*)"/g)].map(([, text = '']) => text.replaceAll(/\\(.)/g, '$1'));
}

function valueAt(value: unknown, path: string): unknown {
  if (path === '') return value;
  return path.split('.').reduce<unknown>((at, key) => {
    if (Array.isArray(at)) return at[Number(key)] as unknown;
    return isObject(at) ? at[key.replaceAll('~1', '.')] : undefined;
  }, value);
}

/** Expands variables (`${name}`, `{$from: name, $merge: patch}`) and repeated text (`{$repeat: [text, times]}`). */
function expand(value: unknown, variables: ReadonlyMap<string, unknown>): unknown {
  if (typeof value === 'string') {
    const whole = /^\$\{(\w+)\}$/.exec(value)?.[1];
    return whole === undefined ? value.replaceAll(/\$\{(\w+)\}/g, (_, name: string) => String(variables.get(name))) : variables.get(whole);
  }
  if (Array.isArray(value)) return value.map((item) => expand(item, variables));
  if (!isObject(value)) return value;
  if ('$from' in value) return merged(variables.get(String(value['$from'])) ?? {}, expand(value['$merge'] ?? {}, variables));
  if ('$repeat' in value) {
    const [text, times] = value['$repeat'] as [string, number];
    return text.repeat(times);
  }
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, expand(member, variables)]));
}

function merged(target: unknown, patch: unknown): unknown {
  if (!isObject(patch)) return patch;
  const out: Record<string, unknown> = { ...(isObject(target) ? target : {}) };
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete out[key];
    else out[key] = merged(out[key], value);
  }
  return out;
}
