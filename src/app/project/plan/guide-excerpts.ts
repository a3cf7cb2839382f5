// Reduces a project's instructions to the commands that its plan reads, so that a hand-in has the same plan and no further password.
import { quote } from '#lib/shell/quote.ts';
import { groupBy } from '#lib/base/group-by.ts';
import type { FileText } from '#protocol/index.ts';
import { formatCommand } from '#app/state/command-line.ts';
import { isSecretName } from '../images/passwords.ts';
import { type SharedFiles, isEnvFile, isSourceOrEnv } from '../shared-files.ts';
import { type GuideCommand, filesAt, guideCommands, isApply, isHelmInstall } from './guides.ts';
import { createdBy, exampleOf, isPlaceholderValue, isSecretExample } from './settings-steps.ts';

const PATH_FLAGS = ['-f', '--filename', '--values', '-k', '--kustomize', '--from-file', '--cert', '--key'];
/** The keys of a Secret whose values decide where a call goes. */
const PUBLIC_KEY = /host|port|user|name|database|db$|ur[il]|addr|dsn|conn|server|profile/i;
/** The password in `postgres://shop:walnut@db` and in `Server=db;Password=walnut`. */
const INNER_PASSWORD = /(?<=(?:^|\/\/)[^\s:/@]*:)(?!\/\/).+(?=@)|(?<=(?:password|pwd|token|key|secret)=)[^;&\s]+/gi;
/** The path and query of a public URL, such as a webhook's, may be a credential. */
const PUBLIC_URL = /^(https:\/\/)(?:[^/@]*@)?([^/?]*).*/s;

type Hide = (password: string) => string;

/** Gives equal passwords equal replacements, so that logins work as before. One that the manifests hold anyway stays. */
function passwordHider(manifests: readonly FileText[]): Hide {
  const replacements = new Map<string, string>();
  return (password) => {
    const encoded = btoa(String.fromCodePoint(...new TextEncoder().encode(password)));
    const isVariable = /^(?:value|\$\{?[A-Z_]+\}?)$/.test(password);
    if (isVariable || manifests.some(({ text }) => text.includes(password) || text.includes(encoded))) return password;

    const replacement =
      replacements.get(password) ?? `${isPlaceholderValue(password) ? 'Your' : 'Hidden'}-password-${replacements.size + 1}`;
    replacements.set(password, replacement);
    return replacement;
  };
}

function hiddenSetting(setting: string, isInSecret: boolean, hide: Hide): string {
  const [, key = '', value = ''] = /^([^=]*)=?(.*)$/s.exec(setting) ?? [];
  const isPrivate =
    (isSecretName(key) || (isInSecret && !PUBLIC_KEY.test(key) && !value.includes('://'))) && !/^(?:true|false)$/.test(value);
  return `${key}=${isPrivate ? hide(value) : value.replace(PUBLIC_URL, '$1$2').replaceAll(INNER_PASSWORD, hide)}`;
}

const settingsIn = (envFile: string): readonly string[] => envFile.match(/(?<=^[ \t]*)[\w.-]+=.*/gm) ?? [];

function excerptOf(command: GuideCommand, files: readonly FileText[], hide: Hide): string {
  const { program, words, namespace, directory, isRecursive, values } = command;
  const isSecret = createdBy(command)?.kind === 'Secret';
  const literal = (setting: string): string => `--from-literal=${hiddenSetting(setting, isSecret, hide)}`;

  const ofEnvFiles = values('--from-env-file').flatMap((path) => {
    const text = filesAt(command, path, files)?.files[0]?.text;
    return text === undefined ? `--from-env-file=${path}` : settingsIn(text).map(literal);
  });
  const settings = values('--set', '--set-string').flatMap((list) => list.split(/,(?=[\w.[\]-]+=)/));

  const args = [
    ...(createdBy(command)?.words ?? words.slice(0, program === 'helm' ? 3 : 1)),
    ...(namespace === undefined ? [] : ['-n', namespace]),
    ...(isRecursive ? ['-R'] : []),
    ...PATH_FLAGS.flatMap((flag) => values(flag).flatMap((path) => [flag, path.replace(PUBLIC_URL, '$1$2')])),
    ...values('--from-literal').map(literal),
    ...ofEnvFiles,
    ...settings.flatMap((setting) => ['--set', hiddenSetting(setting, false, hide)]),
  ];
  return (directory === '' ? '' : `cd ${quote(directory)} && `) + formatCommand({ program, args, files: [] });
}

/** Returns a file of the same name for each README or script that has such commands, and for each `.env` of a kustomization. */
export function guideExcerpts(files: readonly FileText[], { manifests, referenced }: SharedFiles): readonly FileText[] {
  const hide = passwordHider(manifests);
  const used = guideCommands(files).filter((command) => isApply(command) || isHelmInstall(command) || createdBy(command));
  const guides = [...groupBy(used, ({ file }) => file)].map(([name, commands]) => ({
    name,
    text: commands.map((command) => `${excerptOf(command, files, hide)}\n`).join(''),
  }));
  const envFiles = referenced
    .filter(({ name }) => isEnvFile(name))
    .map(({ name, text }) => ({
      name,
      text: settingsIn(text)
        .map((setting) => `${hiddenSetting(setting, true, hide)}\n`)
        .join(''),
    }));
  return [...guides, ...envFiles];
}

/** Lists the other files that the plan reads. `shared` are examples, values and a ConfigMap's settings, and the rest need consent. */
export function filesOfGuides(files: readonly FileText[]): Record<'shared' | 'private', readonly FileText[]> {
  const shared = files.filter(isSecretExample);
  const others: FileText[] = [];

  for (const command of guideCommands(files)) {
    const read = (...flags: readonly string[]): readonly FileText[] =>
      command.values(...flags).flatMap((path) => filesAt(command, path, files)?.files ?? []);
    shared.push(...command.values('--from-env-file').flatMap((path) => exampleOf(command, path, files) ?? []));
    if (isHelmInstall(command)) shared.push(...read('-f', '--values'));
    if (createdBy(command)?.kind === 'ConfigMap') shared.push(...read('--from-file').filter(({ name }) => !isSourceOrEnv(name)));
    others.push(...read('--from-file', '--from-env-file', '--cert', '--key'));
  }
  return { shared, private: others };
}
