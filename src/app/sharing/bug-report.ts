// Filters what a user sends to the maintainers. Such a session makes the simulator throw, so it cannot be run again.
import type { InternalError, SavedSession, UserInput } from '#protocol/index.ts';
import { withoutDetour } from '#app/state/demo.ts';
import { DEFAULT_CHOICES } from './choices.ts';
import { Filter } from './filter.ts';
import { withoutDigests } from './same-cluster.ts';

export function filterUnplayable(session: SavedSession): SavedSession {
  const filtered = new Filter({ session: withoutDetour(session), files: [] }, DEFAULT_CHOICES).result().session ?? session;
  return filtered.hasStandIns ? withoutDigests(filtered) : filtered;
}

/** Returns the input that a command gives. A query that runs a command line counts as one. */
function inputOf(command: InternalError['command']): UserInput | undefined {
  if (command.type === 'input') return command.input;
  if (command.type === 'request') return { type: 'request', http: command.http };
  if (command.type !== 'query') return undefined;

  const { query } = command;
  return query.type === 'look' || query.type === 'tryOut' ? { ...query, type: 'kubectl' } : undefined;
}

/** Names a command without the texts in it. */
function outlineOf(command: InternalError['command']): object {
  if (command.type === 'query') return { type: command.type, query: command.query.type };
  return ['input', 'request', 'send'].includes(command.type) ? { type: command.type } : command;
}

export function reportOf({ detail, command, removed, session }: InternalError, browser: string): string {
  const pending = [...removed, inputOf(command) ?? []].flat();
  const inputs = [...session.inputs, ...pending.map((input) => ({ position: session.position, atUs: session.nowUs, input }))];
  const filtered = filterUnplayable({ ...session, inputs });
  const others = filtered.inputs.slice(session.inputs.length).map(({ input }) => input);

  return [
    detail,
    `Browser: ${browser}`,
    `Command: ${JSON.stringify({ ...outlineOf(command), input: others[removed.length] })}`,
    `Removed: ${JSON.stringify(others.slice(0, removed.length))}`,
    `Session: ${JSON.stringify({ ...filtered, inputs: filtered.inputs.slice(0, session.inputs.length) })}`,
  ].join('\n\n');
}
