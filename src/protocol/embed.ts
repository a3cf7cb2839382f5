// Detects the embedded page. The page, the servers and the service worker share this check, because only an embed may be framed.

/** Whether the query string of a URL asks for the embedded page. */
export function isEmbedQuery(query: string): boolean {
  return new URLSearchParams(query).get('embed') === '1';
}
