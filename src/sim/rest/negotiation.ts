// Content negotiation (models endpoints/handlers/negotiation and the router's own checks).
import { failure, unsupportedMedia } from '../api/status.ts';
import type { Status } from '../api/status.ts';

/** `as` is the conversion that the client requested: Table, PartialObjectMetadata or PartialObjectMetadataList. */
export interface OutputForm {
  readonly media: 'json' | 'yaml';
  readonly as: string;
  /** Version of meta.k8s.io that the conversion is written in. */
  readonly asVersion: string;
  readonly pretty: boolean;
}

interface MediaRange {
  readonly type: string;
  readonly params: Readonly<Record<string, string>>;
}

export const JSON_FORM: OutputForm = { media: 'json', as: '', asVersion: 'v1', pretty: false };
const MEDIA: Readonly<Record<string, OutputForm['media'] | undefined>> = {
  'application/json': 'json',
  'application/yaml': 'yaml',
  '*/*': 'json',
};
const ACCEPTED_TYPES = ['application/json', 'application/yaml', 'application/vnd.kubernetes.protobuf'];
const STREAM_TYPES = ['application/json;stream=watch', 'application/vnd.kubernetes.protobuf;stream=watch'];
const CONVERSIONS = new Set(['Table', 'PartialObjectMetadata', 'PartialObjectMetadataList']);
const META_VERSIONS = new Set(['v1', 'v1beta1']);

/** The parts of an Accept header, best quality first. */
function parseAccept(header: string): readonly MediaRange[] {
  const ranges = header.split(',').map((part) => {
    const [type = '', ...params] = part.split(';').map((text) => text.trim());
    const pairs = params.map((param) => param.split('=')).map(([name = '', value = '']) => [name, value] as const);
    return { type, params: Object.fromEntries(pairs) as Record<string, string> };
  });
  const quality = ({ params }: MediaRange): number => (params['q'] === undefined ? 1 : Number(params['q']) || 0);
  return ranges.toSorted((a, b) => quality(b) - quality(a));
}

/** Chooses the response format, or returns a 406 Status. `streams` is true for lists, which can be watched. */
export function negotiate(accept: string | undefined, streams: boolean): OutputForm | Status {
  if (accept === undefined || accept === '') return JSON_FORM;
  const ranges = parseAccept(accept);
  if (!ranges.some(({ type }) => routable(type))) {
    return unroutable([...ACCEPTED_TYPES, ...(streams ? STREAM_TYPES : [])]);
  }
  for (const { type, params } of ranges) {
    const media = MEDIA[type] ?? (type === 'application/*' ? 'json' : undefined);
    if (!media) continue;
    const { as = '', g = '', v = '' } = params;
    if (as !== '' && !(CONVERSIONS.has(as) && g === 'meta.k8s.io' && META_VERSIONS.has(v))) continue;
    return { media, as, asVersion: v === '' ? 'v1' : v, pretty: params['pretty'] === '1' };
  }
  return notAcceptable();
}

/** The strings that Go's strconv.ParseBool reads as true. */
const TRUE: ReadonlySet<string> = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);
/** User agents that get indented output. */
const READERS = ['curl', 'Wget', 'Mozilla/5.0'];

/** Whether to indent JSON: by ?pretty if given, else by user agent (models isPrettyPrint). */
export function isPretty(wish: string | undefined, userAgent: string | undefined): boolean {
  if (wish !== undefined && wish !== '') return TRUE.has(wish);
  return userAgent !== undefined && READERS.some((reader) => userAgent.startsWith(reader));
}

/** Returns an error if a discovery or version document cannot be served in the requested format. */
export function documentFormatError(path: string, accept: string | undefined, negotiated: OutputForm | Status): Status | undefined {
  // A client that only accepts protobuf gets JSON rather than an error.
  if (accept?.includes('protobuf')) return undefined;
  const parts = path.split('/').filter((part) => part !== '');
  if (parts[0] === 'version') return 'kind' in negotiated || negotiated.media === 'yaml' ? unroutable(['application/json']) : undefined;
  if (!('kind' in negotiated) || (parts[0] !== 'api' && parts[0] !== 'apis')) return undefined;
  // Lists of groups are not served by the router.
  return parts[0] === 'apis' && parts.length < 3 ? notAcceptable() : negotiated;
}

function unroutable(produced: readonly string[]): Status {
  return failure(406, 'NotAcceptable', `406: Not Acceptable\n\nAvailable representations: ${produced.join(', ')}`, {});
}

function routable(type: string): boolean {
  return type === '*/*' || type === 'application/json' || type === 'application/yaml' || type === 'application/vnd.kubernetes.protobuf';
}

export function notAcceptable(): Status {
  return failure(406, 'NotAcceptable', `only the following media types are accepted: ${ACCEPTED_TYPES.join(', ')}`);
}

/** The error for a stream requested as YAML, which is not supported. */
export function notStreamable(): Status {
  return failure(406, 'NotAcceptable', `only the following media types are accepted: ${STREAM_TYPES.join(', ')}`);
}

/** Returns a body's format, or a 415 status for unsupported types. An empty content type means JSON. */
export function bodyMedia(contentType: string | undefined): 'json' | 'yaml' | 'protobuf' | Status {
  const type = (contentType ?? '').split(';')[0]?.trim().toLowerCase() ?? '';
  switch (type) {
    case '':
    case 'application/json':
      return 'json';
    case 'application/yaml':
      return 'yaml';
    case 'application/vnd.kubernetes.protobuf':
      return 'protobuf';
    default:
      return unsupportedMedia(ACCEPTED_TYPES);
  }
}

export function unsupportedPatch(): Status {
  return failure(415, 'UnsupportedMediaType', '415: Unsupported Media Type', {});
}

/** The version of apidiscovery.k8s.io that a client accepts. */
export type AggregatedForm = 'v2';

/** Returns the aggregated discovery version that an Accept header requests, if any. kubectl prefers this form. */
export function aggregatedForm(accept: string | undefined): AggregatedForm | undefined {
  const first = (accept ?? '').split(',')[0] ?? '';
  if (!first.includes('as=APIGroupDiscoveryList')) return undefined;
  return /v=v2(?:;|$)/.test(first) && first.includes('g=apidiscovery.k8s.io') ? 'v2' : undefined;
}
