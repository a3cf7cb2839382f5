export default {
  label: 'What a visitor sees at {{address}}',
  noAnswer: 'no answer',
  empty: 'an empty page',
  status: 'error {{code}}',
  error: {
    refused: 'connection refused',
    timeout: 'timed out',
    unresolved: 'name not found',
    noAddress: 'no address yet',
    reset: 'connection closed',
    notTls: 'no HTTPS here',
    redirects: 'too many redirects',
  },
  marks: 'Recent visits: {{answered}} answered, {{failed}} failed',
} as const;
