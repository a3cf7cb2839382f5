// Request logging for -v=6 and above, in client-go's format (models its transport/round_trippers.go and the rest package's logBody).
import { klogLine } from '#lib/kubernetes/klog.ts';
import { goJson, goQuote } from '#lib/go/format.ts';
import type { ApiResponse, Credentials } from '#sim/wire/api.ts';
import { METHODS, addressOf, patchTypes } from '#sim/rest/routes.ts';
import type { RequestSpec } from '#sim/client/requests.ts';
import { httpDate, reasonOf } from '#sim/net/http-text.ts';
import { type KubernetesVersion, userAgentOf } from '#lib/kubernetes/version.ts';

const SHORT_COMMIT_CHARS = 7;
/** The maximum logged body length, by verbosity. */
const BODY_MAX: Readonly<Record<number, number>> = { 8: 1024, 9: 10_240 };

export interface Exchange {
  readonly server: string;
  readonly user: Credentials;
  readonly kubernetes: KubernetesVersion;
  readonly request: RequestSpec;
  readonly response: ApiResponse;
  readonly beganUs: number;
  readonly endedUs: number;
}

/** Formats a string as klog does: quoted, or as an indented block if it has several lines. */
const valueOf = (text: string): string =>
  text.includes('\n') ? `<\n\t${text.replace(/\n$/, '').replaceAll('\n', '\n\t')}\n >` : goQuote(text);
const headersOf = (headers: readonly string[]): string => valueOf(headers.map((header) => `${header}\n`).join(''));

function bodyText(body: unknown): string {
  if (body === undefined) return '';
  const { plainText } = body as { readonly plainText?: string };
  return plainText ?? goJson(body);
}

function truncateBody(text: string, verbosity: number): string {
  const max = BODY_MAX[verbosity] ?? Infinity;
  return text.length <= max ? text : `${text.slice(0, max)} [truncated ${text.length - max} chars]`;
}

function requestHeaders({ patchType, body }: RequestSpec, { token = '' }: Credentials, kubernetes: KubernetesVersion): readonly string[] {
  const mediaType = Object.keys(patchTypes).find((type) => patchTypes[type] === patchType) ?? 'application/json';
  return [
    'Accept: application/json',
    ...(token === '' ? [] : ['Authorization: Bearer <masked>']),
    ...(body === undefined ? [] : [`Content-Type: ${mediaType}`]),
    `User-Agent: ${userAgentOf('kubectl', kubernetes)} (linux/amd64) kubernetes/${kubernetes.kubectl.gitCommit.slice(0, SHORT_COMMIT_CHARS)}`,
  ];
}

function responseHeaders({ body, warnings, headers = {} }: ApiResponse, length: number, unixUs: number): readonly string[] {
  return [
    'Cache-Control: no-cache, private',
    `Content-Length: ${length}`,
    `Content-Type: ${'plainText' in body ? 'text/plain; charset=utf-8' : 'application/json'}`,
    `Date: ${httpDate(unixUs)}`,
    ...warnings.map((warning) => `Warning: 299 - ${goQuote(warning)}`),
    ...Object.entries(headers).map(([name, value]) => `${name.replace(/\b[a-z]/g, (first) => first.toUpperCase())}: ${value}`),
  ];
}

/** The log lines for one request and its response. */
export function exchangeLines(
  { server, user, kubernetes, request, response, beganUs, endedUs }: Exchange,
  verbosity: number,
): readonly string[] {
  const { verb, gvr, ...rest } = request;
  const method = METHODS[verb];
  const url = server + addressOf(gvr, rest);
  const where = `verb="${method}" url="${url}"`;
  const status = `status="${response.code} ${reasonOf(response.code)}"`;
  const took = `milliseconds=${Math.floor((endedUs - beganUs) / 1000)}`;
  const infoLine = (unixUs: number, source: string, text: string): string => klogLine('I', unixUs, 1, source, text);
  if (verbosity === 6) return [infoLine(endedUs, 'round_trippers.go:632', `"Response" ${where} ${status} ${took}`)];

  const sent = requestHeaders(request, user, kubernetes);
  const curl = `curl -v -X${method}  ${sent.map((header) => `-H ${goQuote(header)}`).join(' ')} '${url}'\n`;
  const asked = infoLine(
    beganUs,
    'round_trippers.go:527',
    `"Request" ${verbosity === 7 || verbosity === 8 ? `${where} headers=${headersOf(sent)}` : `curlCommand=${valueOf(curl)}`}`,
  );
  if (verbosity === 7) return [asked, infoLine(endedUs, 'round_trippers.go:632', `"Response" ${status} ${took}`)];

  const body = `${bodyText(response.body)}\n`;
  const received = `headers=${headersOf(responseHeaders(response, body.length, endedUs))}`;
  const formatBody = (text: string): string => `body=${valueOf(truncateBody(text, verbosity))}`;
  return [
    infoLine(beganUs, 'helper.go:105', `"Request Body" ${formatBody(bodyText(request.body))}`),
    asked,
    infoLine(endedUs, 'round_trippers.go:632', `"Response" ${verbosity === 8 ? '' : `${where} `}${status} ${received} ${took}`),
    infoLine(endedUs, 'helper.go:105', `"Response Body" ${formatBody(body)}`),
  ];
}
