// The users and groups in a container's /etc/passwd and /etc/group.
import type { ProcessUser } from '../../wire/files.ts';
import { INSTALLED_IN } from '../../linux/files.ts';
import { hasUnknownEntries } from './locate.ts';
import type { Place } from './locate.ts';

type Reader = Pick<Place, 'files' | 'nowUs'>;
export type AccountFile = '/etc/passwd' | '/etc/group';

export interface Account {
  readonly name: string;
  readonly id: number;
  /** Only a user has these. */
  readonly gid: number;
  readonly home: string;
}

/** The id of an account that may exist although it is not listed. */
const UNLISTED_ID = 1000;

export function accountsIn(file: AccountFile, { files, nowUs }: Reader): readonly Account[] {
  const lines = (files.contentOf(file, nowUs) ?? '').split('\n').filter((line) => line.includes(':'));
  return lines.map((line) => {
    const [name = '', , id, gid, , home = '/'] = line.split(':');
    return { name, id: Number(id), gid: Number(gid), home };
  });
}

/** Returns the id of a user or group, given by name or number. Returns undefined if there is certainly no such name. */
export function idIn(file: AccountFile, name: string, reader: Reader): number | undefined {
  if (/^\d+$/.test(name)) return Number(name);
  const listed = name === 'root' ? 0 : accountsIn(file, reader).find((each) => each.name === name)?.id;
  // An unknown image may have any account, and a server's package adds one of its own name.
  const { files, nowUs } = reader;
  const mayExist = (): boolean =>
    !files.layout || hasUnknownEntries(reader, INSTALLED_IN) || files.isKnown(`${INSTALLED_IN}/${name}`, nowUs);
  return listed ?? (mayExist() ? UNLISTED_ID : undefined);
}

export const accountWith = (file: AccountFile, id: number, reader: Reader): Account | undefined =>
  accountsIn(file, reader).find((each) => each.id === id);

/** Resolves `USER[:GROUP]`. Returns the runtime's error for a name that the image lacks. */
export function resolveUser(text: string, reader: Reader): ProcessUser | string {
  const [user = '', group = ''] = text.split(':');
  const uid = user === '' ? 0 : idIn('/etc/passwd', user, reader);
  if (uid === undefined) return `unable to find user ${user}: no matching entries in passwd file`;
  const ownGroup = accountWith('/etc/passwd', uid, reader)?.gid ?? (/^\d*$/.test(user) ? 0 : uid);
  const gid = group === '' ? ownGroup : idIn('/etc/group', group, reader);
  return gid === undefined ? `unable to find group ${group}: no matching entries in group file` : { uid, gid, supplementalGroups: [gid] };
}
