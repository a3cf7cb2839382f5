// The log lines that follow from a catalogue entry alone: those of a stand-in, and of a server that lacks a required variable.
import { formatTime } from '../../../base/time.ts';
import { dateParts } from '../../net/http-text.ts';
import type { CatalogueImage } from '../../../catalog/images/entry.ts';
import type { ContainerConfig } from '../../wire/cri.ts';
import type { Access } from '../../net/access-log.ts';
import type { ProcessPlan } from './process.ts';
import { lastPartOf } from '../../../catalog/images/reference.ts';

/** A log entry: a request, or a preformatted line. */
export type LogEntry = Access | { readonly unixUs: number; readonly line: string };

/** Returns a stand-in's startup log line. */
export function standInLines({ image }: ContainerConfig, { ports, isStandInTask }: ProcessPlan): readonly string[] {
  const where = ports.length === 0 ? 'any port' : `port ${[...new Set(ports)].join(', ')}`;
  return [`Wheelhouse stand-in for ${image}: ${isStandInTask ? 'completing without doing any work' : `serving HTTP on ${where}`}`];
}

/** Returns the lines that a database logs when its initial password is not set. */
export function missingPasswordLines(image: CatalogueImage, unixUs: number): readonly string[] {
  const names = (image.requiresEnv ?? []).filter((name) => !name.endsWith('_FILE'));
  if (names[0] === 'POSTGRES_PASSWORD')
    return [
      'Error: Database is uninitialized and superuser password is not specified.',
      `       You must specify ${names[0]} to a non-empty value for the`,
      `       superuser. For example, "-e ${names[0]}=password" on "docker run".`,
    ];
  if (names.includes('ALLOW_EMPTY_PASSWORD'))
    return [
      `${lastPartOf(image.repository)} ${dateParts(unixUs).time}.00 ERROR ==> The ${names[0]} environment variable is empty or not set. Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords. This is recommended only for development.`,
    ];
  return [
    `${formatTime(unixUs).replace('T', ' ').replace('Z', '+00:00')} [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified`,
    '    You need to specify one of the following as an environment variable:',
    ...names.map((name) => `    - ${name}`),
  ];
}
