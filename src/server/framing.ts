// Lets other sites frame only the embedded page. The full page holds the user's work, so it must be protected from clickjacking.
import { isEmbedQuery } from '#protocol/embed.ts';

/** Returns the policy that the build has written into a page. */
export function policyOf(html: string): string | undefined {
  return /http-equiv="Content-Security-Policy" content="([^"]*)"/.exec(html)?.[1]?.replaceAll('&#39;', "'");
}

/** Returns the Content-Security-Policy header for a request. Browsers obey `frame-ancestors` only in a header, not in a meta tag. */
export function policyHeader(policy: string | undefined, requestUrl = '/'): string {
  const query = /\?[^#]*/.exec(requestUrl)?.[0] ?? '';
  // Omit the directive for an embed, because `frame-ancestors *` would block slides opened from a file.
  return [policy, !isEmbedQuery(query) && "frame-ancestors 'none'"].filter(Boolean).join('; ');
}
