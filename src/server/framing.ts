// Other sites may frame the embedded page only. The full page holds the user's work, which a framing site could trick them into changing.
import { isEmbedQuery } from '../protocol/embed.ts';

/** Returns the Content-Security-Policy header for a request. Browsers obey `frame-ancestors` only in a header, not in a meta tag. */
export function policyHeader(policy: string | undefined, requestUrl = '/'): string {
  const query = /\?[^#]*/.exec(requestUrl)?.[0] ?? '';
  // `frame-ancestors *` would exclude slides that are opened from a file.
  return [policy, !isEmbedQuery(query) && "frame-ancestors 'none'"].filter(Boolean).join('; ');
}
