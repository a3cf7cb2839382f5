// Converts query parameters to request options, with the real server's conversion and validation errors.
import { parseTime } from '../../base/time.ts';
import type { LogOptions } from '../wire/streams.ts';
import type { FieldError } from '../api/meta.ts';
import { Errors, byteLength } from '../api/validation/field.ts';
import type { ApiRequest, PatchType, RequestOptions } from '../wire/api.ts';
import { isTrue } from './routes.ts';
import type { Query } from './routes.ts';
import { StatusError, badRequest, invalid } from '../api/status.ts';
import type { Status } from '../api/status.ts';
import { readTime } from '../../go/time.ts';

function integer(query: Query, name: string): number | undefined {
  const text = query.get(name)?.[0];
  if (text === undefined) return undefined;
  if (!/^[+-]?\d+$/.test(text)) throw new StatusError(badRequest(`strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`));
  const value = Number(text);
  if (!Number.isSafeInteger(value))
    throw new StatusError(badRequest(`strconv.ParseInt: parsing ${JSON.stringify(text)}: value out of range`));
  return value;
}

function stringParam(query: Query, name: string): string | undefined {
  return query.get(name)?.[0];
}

function flag(query: Query, name: string): boolean | undefined {
  return query.has(name) ? isTrue(query, name) : undefined;
}

/** Drops undefined options, so that absent query parameters stay absent. */
function omitUndefined<T extends object>(options: T): T {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)) as T;
}

/** Options of a list or watch. Throws StatusError (400). */
export function listOptions(query: Query): RequestOptions {
  return omitUndefined<RequestOptions>({
    labelSelector: stringParam(query, 'labelSelector'),
    fieldSelector: stringParam(query, 'fieldSelector'),
    resourceVersion: stringParam(query, 'resourceVersion'),
    resourceVersionMatch: stringParam(query, 'resourceVersionMatch'),
    limit: integer(query, 'limit'),
    continue: stringParam(query, 'continue'),
    timeoutSeconds: integer(query, 'timeoutSeconds'),
    allowWatchBookmarks: flag(query, 'allowWatchBookmarks'),
    sendInitialEvents: flag(query, 'sendInitialEvents'),
  });
}

/** Options of pods/log (PodLogOptions). Throws StatusError (400). */
export function logOptions(query: Query, pod = ''): RequestOptions {
  const sinceTime = parseTime(stringParam(query, 'sinceTime') ?? '');
  const log: LogOptions = {
    follow: isTrue(query, 'follow'),
    previous: isTrue(query, 'previous'),
    timestamps: isTrue(query, 'timestamps'),
    tailLines: integer(query, 'tailLines'),
    limitBytes: integer(query, 'limitBytes'),
    sinceSeconds: integer(query, 'sinceSeconds') ?? 0,
    sinceUnixUs: sinceTime ?? 0,
  };
  return omitUndefined({ container: stringParam(query, 'container') ?? '', log, logError: logError(query, pod, log) });
}

/** Models ValidatePodLogOptions. The `stream` option is behind a feature gate that is off. */
function logError(query: Query, pod: string, { tailLines = 0, limitBytes = 1, sinceSeconds }: LogOptions): Status | undefined {
  const sinceTime = stringParam(query, 'sinceTime');
  const time = sinceTime ? readTime(sinceTime) : undefined;
  if (time?.ok === false) return badRequest(time.message);
  const errors = new Errors();
  if (tailLines < 0) errors.invalid('tailLines', tailLines, 'must be greater than or equal to 0');
  if (limitBytes < 1) errors.invalid('limitBytes', limitBytes, 'must be greater than 0');
  if (query.has('sinceSeconds') && sinceTime !== undefined)
    errors.forbidden('[]', 'at most one of `sinceTime` or `sinceSeconds` may be specified');
  else if (query.has('sinceSeconds') && sinceSeconds < 1) errors.invalid('sinceSeconds', sinceSeconds, 'must be greater than 0');
  if (query.has('stream')) errors.forbidden('stream', 'may not be specified');
  return errors.list.length > 0 ? invalid('', 'PodLogOptions', pod, errors.list) : undefined;
}

/** Options of pods/exec, pods/attach and pods/portforward (PodExecOptions and its like). */
export function streamOptions(query: Query): RequestOptions {
  return {
    container: stringParam(query, 'container') ?? '',
    command: query.get('command') ?? [],
    streams: { stdin: isTrue(query, 'stdin'), tty: isTrue(query, 'tty') },
  };
}

export function opensStream(subresource: string): boolean {
  return subresource === 'exec' || subresource === 'attach' || subresource === 'portforward';
}

/** Whether the response streams until the client disconnects. */
export function isStream({ verb, subresource, options }: Omit<ApiRequest, 'requestId'>): boolean {
  return verb === 'watch' || opensStream(subresource) || options.log?.follow === true;
}

/** Whether the request is read-only and not a stream. */
export function isRead(request: Omit<ApiRequest, 'requestId'>): boolean {
  return (request.verb === 'get' || request.verb === 'list') && !isStream(request);
}

const MANAGER_MAX = 128;

/** Options of a write, checked as CreateOptions, UpdateOptions or PatchOptions. Throws StatusError (422). */
export function writeOptions(
  query: Query,
  kind: 'CreateOptions' | 'UpdateOptions' | 'PatchOptions',
  patchType: PatchType | undefined,
): RequestOptions {
  const errors = new Errors();
  const force = flag(query, 'force');
  const fieldManager = stringParam(query, 'fieldManager');
  if (kind === 'PatchOptions') checkPatch(patchType, fieldManager, force, errors);
  checkManager(fieldManager ?? '', errors);
  const dryRun = checkDryRun(query, errors);
  const fieldValidation = stringParam(query, 'fieldValidation');
  if (fieldValidation !== undefined && !['', 'Ignore', 'Warn', 'Strict'].includes(fieldValidation)) {
    errors.notSupported('fieldValidation', fieldValidation, ['', 'Ignore', 'Strict', 'Warn']);
  }
  requireValidOptions(kind, errors.list);
  const validation = fieldValidation === 'Ignore' || fieldValidation === 'Strict' ? fieldValidation : 'Warn';
  return omitUndefined<RequestOptions>({ dryRun: dryRun || undefined, fieldManager, fieldValidation: validation, force });
}

function requireValidOptions(kind: string, errors: readonly FieldError[]): void {
  if (errors.length > 0) throw new StatusError(invalid('meta.k8s.io', kind, '', errors));
}

function checkPatch(patchType: PatchType | undefined, fieldManager: string | undefined, force: boolean | undefined, errors: Errors): void {
  if (patchType === 'apply') {
    if (!fieldManager) errors.required('fieldManager', 'is required for apply patch');
  } else if (force !== undefined) errors.forbidden('force', 'may not be specified for non-apply patch');
}

function checkManager(manager: string, errors: Errors): void {
  if (byteLength(manager) > MANAGER_MAX) errors.tooLong('fieldManager', MANAGER_MAX);
  let at = 0;
  for (const character of manager) {
    const code = character.codePointAt(0) ?? 0;
    if (code < 0x20 || (code >= 0x7f && code < 0xa0)) {
      errors.invalid(
        'fieldManager',
        manager,
        `invalid character U+${code.toString(16).toUpperCase().padStart(4, '0')} (at position ${at})`,
      );
    }
    at += character.length;
  }
}

function checkDryRun(query: Query, errors: Errors): boolean {
  const values = query.get('dryRun');
  if (!values) return false;
  if (values.some((value) => value !== 'All')) errors.notSupported('dryRun', values, ['All']);
  return true;
}

/** Reads DeleteOptions from the query of a request without a body. They are validated later, like a body's. Throws StatusError (400). */
export function deleteOptions(query: Query): DeleteOptions {
  const preconditions = omitUndefined({ uid: stringParam(query, 'uid'), resourceVersion: stringParam(query, 'resourceVersion') });
  return omitUndefined<DeleteOptions>({
    gracePeriodSeconds: integer(query, 'gracePeriodSeconds'),
    propagationPolicy: stringParam(query, 'propagationPolicy') as DeleteOptions['propagationPolicy'],
    orphanDependents: flag(query, 'orphanDependents'),
    dryRun: query.get('dryRun'),
    preconditions: Object.keys(preconditions).length > 0 ? preconditions : undefined,
  });
}

/** The fields of meta/v1 DeleteOptions that affect behaviour. */
export interface DeleteOptions {
  readonly gracePeriodSeconds?: number;
  readonly propagationPolicy?: 'Orphan' | 'Background' | 'Foreground';
  readonly orphanDependents?: boolean;
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string };
  readonly dryRun?: readonly string[];
}
