// busybox's chmod, chown and chgrp.
import { idIn } from '../images/accounts.ts';
import { changedMode } from '../../linux/access.ts';
import type { Access } from '../../wire/files.ts';
import { printError, unreadablePathError } from './arguments.ts';
import { absolute } from '../../linux/files.ts';
import type { Tool, ToolProcess } from '../../linux/process.ts';

const OPTIONS = /^-[Rvcfhn]+$/;

/** Applies a change to each path where permitted, recursively with `-R`. */
function changeAccess(
  process: ToolProcess,
  name: string,
  args: readonly string[],
  isAllowed: (access: Access) => boolean,
  changeOf: (access: Access) => Partial<Access>,
): number {
  const { files, folder, nowUs } = process;
  const paths = args.filter((word) => !OPTIONS.test(word)).slice(1);
  const isDeep = args.some((word) => OPTIONS.test(word) && word.includes('R'));
  let code = printError(process, unreadablePathError(process, name, paths)) ?? 0;
  for (const path of paths) {
    const top = absolute(path, folder);
    if (!files.exists(top, nowUs)) continue;
    for (const each of isDeep ? [top, ...files.below(top, nowUs)] : [top]) {
      const access = files.accessOf(each, nowUs);
      const problem = files.isReadOnly(each) ? 'Read-only file system' : isAllowed(access) ? undefined : 'Operation not permitted';
      if (problem === undefined) files.change(each, changeOf(access), nowUs);
      else code = printError(process, `${name}: ${path}${each.slice(top.length)}: ${problem}`) ?? 1;
    }
  }
  return code;
}

export const chmod: Tool = (args, process, name) => {
  const wanted = args.find((word) => !OPTIONS.test(word)) ?? '';
  if (changedMode(0, wanted) === undefined) return printError(process, `chmod: invalid mode '${wanted}'`) ?? 1;
  const isAllowed = ({ uid }: Access): boolean => uid === process.user.uid || process.isCapable('FOWNER');
  return changeAccess(process, name, args, isAllowed, ({ mode }) => ({ mode: changedMode(mode, wanted) ?? mode }));
};

/** Outside a container with its image's contents, the only known name is root. */
const idOf = (text: string): number | undefined => (text === 'root' ? 0 : /^\d+$/.test(text) ? Number(text) : undefined);

export const chown: Tool = (args, process, name) => {
  const wanted = args.find((word) => !OPTIONS.test(word)) ?? '';
  const [user = '', group = ''] = name === 'chgrp' ? ['', wanted] : wanted.split(/[:.]/);
  const lookUp = (file: '/etc/passwd' | '/etc/group', text: string): number | undefined =>
    process.hasImageContents && text !== '' ? idIn(file, text, process) : idOf(text);
  const [uid, gid] = [lookUp('/etc/passwd', user), lookUp('/etc/group', group)];
  const unknown = user !== '' && uid === undefined ? `user ${user}` : group !== '' && gid === undefined ? `group ${group}` : undefined;
  if (process.hasImageContents && unknown !== undefined) return printError(process, `${name}: unknown ${unknown}`) ?? 1;
  const isAllowed = (access: Access): boolean =>
    process.isCapable('CHOWN') ||
    ((uid ?? access.uid) === access.uid && (gid ?? access.gid) === access.gid && access.uid === process.user.uid);
  return changeAccess(process, name, args, isAllowed, () => ({ ...(uid !== undefined && { uid }), ...(gid !== undefined && { gid }) }));
};
