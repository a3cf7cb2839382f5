// The shell and the basic tools are simulated with busybox's messages. This gives them the wording of dash, bash and GNU's tools in the
// images that have those.
import { accountWith } from './accounts.ts';
import type { ImageShell } from './image-shell.ts';
import { baseOf } from './locate.ts';

type Rules = readonly (readonly [busybox: RegExp, replacement: string])[];

/** The first rule that matches applies. */
const GNU_TOOLS: Rules = [
  [/^cat: can't open '(.*)'/, 'cat: $1'],
  [/^(?:(tail): can't open '(.*)'|(head): (.*))(?=: No such|: Permission)/, "$1$3: cannot open '$2$4' for reading"],
  [/^tail: no files$/, 'tail: no files remaining'],
  [/^(ls|chmod|chown|chgrp): (.*)(?=: No such)/, "$1: cannot access '$2'"],
  [/^touch: (.*)(?=: )/, "touch: cannot touch '$1'"],
  [/^rm: ('.*') is a directory/, 'rm: cannot remove $1: Is a directory'],
  [/^cp: omitting/, 'cp: -r not specified; omitting'],
  [/^cp: can't create/, 'cp: cannot create regular file'],
  [/^mv: can't rename(?=.*No such)/, 'mv: cannot stat'],
  [/^(chown|chgrp): unknown (user|group) (.*)/, "$1: invalid $2: '$3'"],
  [/^(\w+): can't /, '$1: cannot '],
];

/** These follow the shell's name. */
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

function rewrite(message: string, rules: Rules): string {
  const rule = rules.find(([pattern]) => pattern.test(message));
  return rule ? message.replace(...rule) : message;
}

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
  if (!message.startsWith('sh: ')) return hasGnuTools(shell) ? rewrite(message, GNU_TOOLS) : message;
  const dialect = dialectOf(shell);
  return dialect === 'ash' ? message : errorPrefix(shell) + rewrite(message.slice('sh: '.length), SHELLS[dialect]);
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
