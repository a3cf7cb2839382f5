// Opens recorded work in the current simulator.
import { readAttempt } from '../../lessons/homework/attempt.ts';
import type { Attempt } from '../../lessons/homework/attempt.ts';
import type { SavedSession } from '../../protocol/index.ts';
import { etcdIn } from '../../sim/etcd/members.ts';
import { decodeSession } from '../../state/share.ts';
import { WorldHost } from '../../worker/host.ts';
import type { Recording } from './corpus.ts';
import { describeObjects } from './objects.ts';

export function accepted<T extends object>(value: T | string): T {
  if (typeof value === 'string') throw new Error(`the saved work was refused: ${value}`);
  return value;
}

export const attemptIn = async (text: string): Promise<Attempt> => accepted(await readAttempt(new Blob([text])));

export const sessionInLink = (link: string): SavedSession => accepted(decodeSession(/#s=([\w-]*)/.exec(link)?.[1] ?? ''));

export interface Reopened extends Pick<Recording, 'objects' | 'outputs'> {
  readonly warns: boolean;
}

export async function reopen({ attempt, link = '' }: Recording): Promise<Reopened> {
  const session = attempt === undefined ? sessionInLink(link) : (await attemptIn(attempt)).session;
  const host = new WorldHost(session.config);
  const warns = host.restore(session) !== undefined;
  return { warns, objects: describeObjects(etcdIn(host['session'].kernel)) };
}
