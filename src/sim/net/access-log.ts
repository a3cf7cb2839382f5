// Access log lines of nginx and Apache.
import { dateParts } from './http-text.ts';

/** An access log entry. */
export interface Access {
  readonly unixUs: number;
  readonly client: string;
  readonly request: string;
  readonly status: number;
  readonly agent: string;
}

/** Formats a line in nginx's `main` format or httpd's common log format. */
export function accessLine(kind: 'nginx' | 'apache', { unixUs, client, request, status, agent }: Access, bytes: number): string {
  const { day, month, year, time } = dateParts(unixUs);
  const common = `${client} - - [${day}/${month}/${year}:${time} +0000] "${request}" ${status} ${bytes}`;
  return kind === 'nginx' ? `${common} "-" "${agent}" "-"` : common;
}
