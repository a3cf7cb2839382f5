// File ownership and permissions. Root bypasses permission checks.
import type { Access, ProcessUser } from '../wire/files.ts';

export const ROOT_USER: ProcessUser = { uid: 0, gid: 0, supplementalGroups: [0] };

export const ROOT_FILE: Access = { uid: 0, gid: 0, mode: 0o644 };
/** Default permissions of an image's executables. */
export const ROOT_PROGRAM: Access = { uid: 0, gid: 0, mode: 0o755 };
export const ROOT_FOLDER: Access = { uid: 0, gid: 0, mode: 0o755 };
/** World-writable with the sticky bit, like /tmp: users can delete only their own files. */
export const OPEN_FOLDER: Access = { uid: 0, gid: 0, mode: 0o1777 };
/** Files created in a setgid directory inherit its group. */
const SETGID = 0o2000;

/** Returns the owner and mode of a new file or directory, with umask 022. */
export function newAccess({ uid, gid }: ProcessUser, folder: Access, is: 'file' | 'folder'): Access | undefined {
  const isShared = (folder.mode & SETGID) !== 0;
  const usual = is === 'file' ? ROOT_FILE : ROOT_FOLDER;
  if (uid === 0 && gid === 0 && !isShared) return undefined;
  return { uid, gid: isShared ? folder.gid : gid, mode: usual.mode | (isShared && is === 'folder' ? SETGID : 0) };
}

const BITS = { read: 4, write: 2, execute: 1 };

export function allows({ uid, gid, mode }: Access, user: ProcessUser, what: keyof typeof BITS): boolean {
  const bits = uid === user.uid ? mode >> 6 : gid === user.gid || user.supplementalGroups.includes(gid) ? mode >> 3 : mode;
  return (bits & BITS[what]) !== 0;
}

/** Formats a mode as `rwxr-sr-x`. */
export function modeText(mode: number): string {
  const special = [0o4000, 0o2000, 0o1000].map((bit) => (mode & bit) !== 0);
  return [6, 3, 0]
    .map((shift, i) => {
      const [read, write, execute] = [4, 2, 1].map((bit) => ((mode >> shift) & bit) !== 0);
      const letter = i === 2 ? 't' : 's';
      const last = special[i] ? (execute ? letter : letter.toUpperCase()) : execute ? 'x' : '-';
      return `${read ? 'r' : '-'}${write ? 'w' : '-'}${last}`;
    })
    .join('');
}
