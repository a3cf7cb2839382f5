// The messages that nginx writes with any configuration.
import { dateParts } from '../../../net/http-text.ts';
import type { BindError } from '../../../node/process/image-software.ts';

export const NGINX_BIND_ERROR: BindError = {
  text: ({ address, port, errno, reason }) => `nginx: [emerg] bind() to ${address}:${port} failed (${errno}: ${reason})`,
  retries: { count: 5, delayUs: 500_000, lastText: 'nginx: [emerg] still could not bind()' },
};

export function errorLogLine(unixUs: number, level: string, text: string, pid = 1): string {
  const { day, monthNumber, year, time } = dateParts(unixUs);
  return `${year}/${monthNumber}/${day} ${time} [${level}] ${pid}#${pid}: ${text}`;
}
