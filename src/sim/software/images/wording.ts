// The shell is simulated with the messages of busybox's ash. This gives it the wording of dash or bash in the images that have those.
import { accountWith } from './accounts.ts';
import type { ImageShell } from './image-shell.ts';
import { baseOf } from './locate.ts';

type Rules = readonly (readonly [busybox: RegExp, replacement: string])[];

/** These follow the shell's name. The first rule that matches applies. */
const SHELLS: Readonly<Record<'bash' | 'dash', Rules>> = {
  bash: [
    [/^can't create (.*): nonexistent directory/, '$1: No such file or directory'],
    [/^can't create /, ''],
    [/^cd: (?:line 0: )?can't cd to /, 'cd: '],
  ],
  dash: [
    [/^can't create (.*): nonexistent directory/, 'cannot create $1: Directory nonexistent'],
    [/^can't create /, 'cannot create '],
    [/^cd: (?:line 0: )?(can't cd to .*): No such.*/, 'cd: $1'],
  ],
};

export const hasGnuTools = ({ userland }: Pick<ImageShell, 'userland'>): boolean => /debian|redhat/.test(baseOf(userland)?.family ?? '');

/** Debian's sh is dash, and Red Hat's is bash. */
export function dialectOf({ shellProgram = 'sh', userland }: ImageShell): 'ash' | 'bash' | 'dash' {
  const family = baseOf(userland)?.family;
  return shellProgram.endsWith('bash') || family === 'redhat' ? 'bash' : family === 'debian' ? 'dash' : 'ash';
}

/** Returns the start of the shell's own error messages. */
export function errorPrefix(shell: ImageShell): string {
  const dialect = dialectOf(shell);
  return `${shell.shellProgram ?? 'sh'}: ${dialect === 'dash' ? '1: ' : dialect === 'bash' && !shell.isTyped ? 'line 1: ' : ''}`;
}

export function errorInImage(message: string, shell: ImageShell): string {
  const dialect = dialectOf(shell);
  if (dialect === 'ash') return `sh: ${message}`;
  const rule = SHELLS[dialect].find(([pattern]) => pattern.test(message));
  return errorPrefix(shell) + (rule ? message.replace(...rule) : message);
}

/** `folder` is the working directory as the prompt shows it. Returns undefined for an image whose contents are not known. */
export function promptInImage(folder: string, shell: ImageShell): string | undefined {
  const family = baseOf(shell.userland)?.family;
  if (family === undefined) return undefined;
  const { hostname, user } = shell;
  const [dialect, sign] = [dialectOf(shell), user.uid === 0 ? '# ' : '$ '];
  if (dialect !== 'bash') return dialect === 'dash' ? sign : `${folder} ${sign}`;
  const account = `${accountWith('/etc/passwd', user.uid, shell)?.name ?? 'I have no name!'}@${hostname}`;
  return family === 'redhat' ? `[${account} ${folder.replace(/.*\/(?=.)/, '')}]${sign}` : `${account}:${folder}${sign}`;
}
