// The page's only request to another site.

export const SIZE_MAX_MB = 2;
export const TIME_MAX_SECONDS = 20;

export interface GetFailure {
  readonly reason: 'offline' | 'blocked' | 'notFound' | 'refused' | 'redirected' | 'tooLarge' | 'tooSlow' | 'binary';
  readonly status?: number;
}

/** Returns undefined as soon as the body exceeds the limit. Content-Length cannot tell, because it counts compressed bytes. */
async function readBody({ body }: Response): Promise<Uint8Array | undefined> {
  const reader = body?.getReader();
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let sizeBytes = 0;
  for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
    sizeBytes += part.value.length;
    if (sizeBytes > SIZE_MAX_MB * 2 ** 20) return undefined;
    chunks.push(part.value);
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}

async function textOf(response: Response): Promise<string | GetFailure> {
  const { type, status, ok } = response;
  if (type === 'opaqueredirect') return { reason: 'redirected' };
  if (!ok) return { reason: status === 404 ? 'notFound' : 'refused', status };
  const bytes = await readBody(response);
  if (!bytes) return { reason: 'tooLarge' };

  const { decodeText } = await import('#lib/base/decode-text.ts');
  const decoded = decodeText(bytes);
  return typeof decoded === 'string' ? { reason: 'binary' } : decoded.text;
}

/** Sends a plain GET and returns the text. A redirect is not followed, because the user has agreed to this address only. */
export async function getText(url: string, signal: AbortSignal): Promise<string | GetFailure> {
  const request = new AbortController();
  const abort = (): void => request.abort();
  const timer = setTimeout(abort, TIME_MAX_SECONDS * 1000);
  signal.addEventListener('abort', abort);
  try {
    return await textOf(
      await fetch(url, { credentials: 'omit', referrerPolicy: 'no-referrer', redirect: 'manual', signal: request.signal }),
    );
  } catch {
    if (request.signal.aborted) return { reason: 'tooSlow' };
    // Browsers do not tell a script why a request failed.
    return { reason: navigator.onLine ? 'blocked' : 'offline' };
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', abort);
    abort();
  }
}
