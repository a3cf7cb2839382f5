// Works out which files a command has read, and what for. A command is often given more: `docker build` and `apply -k` get every tab.
import { hasKeyName } from '#lib/base/binary-file.ts';
import { readDockerLine, splitCopyPath } from '#lib/shell/programs/docker-line.ts';
import { baseName, cleanPath } from '#lib/shell/paths.ts';
import type { CommandLine, FileText } from '#protocol/index.ts';
import { isEnvFile } from '#app/project/images/file-kinds.ts';
import { folderOf, isBelow } from '#app/project/paths.ts';
import { filesOfKustomization, pathsInKustomization } from '#app/project/references.ts';
import { isKustomization, isYaml } from '#app/project/roles.ts';

/**
 * - `document`: a manifest, or a file that a simulated program acts on. It goes, without the secret values in it.
 * - `secret`: its whole content is a secret value. `secretSettings` has one on each line.
 * - `private`: any other file that was read. Only its name goes.
 */
export type FileUse = 'document' | 'secret' | 'secretSettings' | 'private';

/** Returns undefined for a file that was not read. */
export type UseOfFile = (file: FileText) => FileUse | undefined;

export const STDIN = '-';
const PAGE = /\.(?:html?|css)$/i;
const PROGRAM_FILE = /\.(?:conf|template|sh|sql)$|(?:^|\/)(?:Caddyfile|entrypoint)$/i;
const SETTINGS_FILE = /\.(?:properties|ya?ml|json|ini|cnf|cfg|toml|xml)$/i;
const PEM_FILE = /\.pem$|(?:^|\/)id_\w+$/i;
/** Also matches a manifest with a beginner's mistakes. */
const MANIFEST_FIELD = /(?:^|[{,])[\s"'-]{0,40}(?:apiVersion|kind|metadata|spec)["']? *[:：]/im;
/** A manifest's `command` may start a script that the image has. */
const SCRIPT_IN_CONTAINER = /(?<![\w.-])[\w.-]{1,80}\.sh\b/g;
const CHART_PART = /^(?:Chart\.(?:yaml|lock)|values\.(?:yaml|schema\.json)|\.helmignore|\.exists|(?:templates|crds)\/.*|[^/]*\.tgz)$/;

const isKubeconfig = ({ text }: FileText): boolean => /kind["']?: *["']?Config\b/.test(text) && /\b(?:users|clusters)["']?:/.test(text);
const isManifest = (file: FileText): boolean => MANIFEST_FIELD.test(file.text) && !isKubeconfig(file);
const isAt = (path: string, { name }: FileText): boolean => cleanPath(name) === path || isBelow(path === '.' ? '' : path, cleanPath(name));

/** Returns the use of a file that goes although no command says what it is for. */
export const fileUseByName = ({ name }: FileText): FileUse =>
  isEnvFile(name) ? 'secretSettings' : hasKeyName(name) || PEM_FILE.test(name) ? 'secret' : 'document';

/** Returns the use of a file that is put into a ConfigMap or a container. */
function dataFileUse(file: FileText): FileUse {
  const isKnownKind = [PAGE, PROGRAM_FILE, SETTINGS_FILE].some((kind) => kind.test(file.name));
  const isScriptOrServerBlock = !baseName(file.name).includes('.') && /^#!|^\s*server \{/m.test(file.text);
  const isActedOn = (isKnownKind || isScriptOrServerBlock) && !isKubeconfig(file);
  const use = fileUseByName(file);
  return isActedOn || use !== 'document' || file.name === STDIN ? use : 'private';
}

/** Lists the paths that these flags name. `--from-file=key=site.key,./certs/` gives `site.key` and `certs`. */
function pathsOf(args: readonly string[], flags: RegExp): readonly string[] {
  return args.flatMap((word, index) => {
    const [, flag = '', attached] = /^(--[\w-]+|-R?[a-z])(?:=?(.+))?$/s.exec(word) ?? [];
    const list = flags.test(flag) ? (attached ?? args[index + 1] ?? '') : '';
    return list.split(',').flatMap((item) => (item === '' ? [] : cleanPath(item.replace(/^[^=:]*=/, '').replace(/^~?\//, ''))));
  });
}

const namedBy =
  (args: readonly string[], flags: RegExp) =>
  ({ name, text }: FileText): boolean =>
    pathsOf(args, flags).some((path) => isAt(path, { name: name.replace(/^~?\//, ''), text }));

function kustomizeUses(folders: readonly string[], files: readonly FileText[]): UseOfFile {
  const read = folders.flatMap((folder) => filesOfKustomization(folder === '.' ? '' : folder, files));
  const pathsBelow = (field: string): readonly string[] =>
    read
      .filter(({ name }) => isKustomization(name))
      .flatMap(({ name, text }) => {
        const section = new RegExp(String.raw`^["']?${field}["']?:.*(?:\n(?![a-zA-Z]).*)*`, 'm').exec(text)?.[0] ?? '';
        return [...pathsInKustomization({ name, text: section })];
      });
  const [ofSecrets, ofConfigMaps] = [pathsBelow('secretGenerator'), pathsBelow('configMapGenerator')];
  const envLists = read.flatMap(({ name, text }) =>
    isKustomization(name)
      ? [...pathsInKustomization({ name, text: text.match(/\benvs?:.*(?:\n\s*- [^:\n]*$)*/gm)?.join('\n') ?? '' })]
      : [],
  );

  return (file) => {
    if (!read.includes(file)) return undefined;
    if (ofSecrets.includes(file.name)) return envLists.includes(file.name) || isEnvFile(file.name) ? 'secretSettings' : 'secret';
    if (ofConfigMaps.includes(file.name)) return envLists.includes(file.name) ? fileUseByName(file) : dataFileUse(file);
    return isKustomization(file.name) || isManifest(file) || /\.(?:ya?ml|json)$/.test(file.name) ? 'document' : 'private';
  };
}

function kubectlUses({ args: all, files }: CommandLine): UseOfFile {
  const args = all.includes('--') ? all.slice(0, all.indexOf('--')) : all;
  const afterVerb = args.includes('kustomize') ? args.slice(args.indexOf('kustomize') + 1) : undefined;
  const built = afterVerb ? afterVerb.filter((word) => !word.startsWith('-')).map(cleanPath) : pathsOf(args, /^(?:-k|--kustomize)$/);
  if (afterVerb ?? built.length > 0) return kustomizeUses(built.length > 0 ? built : ['.'], files);

  const named = (flags: RegExp, file: FileText): boolean => namedBy(args, flags)(file);
  const manifestPaths = pathsOf(args, /^(?:-R?f|--filename)$/);
  const isRecursive = args.some((word) => /^(?:-R|--recursive)/.test(word));

  return (file) => {
    if (named(/^--from-env-file$/, file)) return args.includes('secret') ? 'secretSettings' : fileUseByName(file);
    if (named(/^--(?:key|client-key|cert)$/, file)) return 'secret';
    if (named(/^--from-file$/, file)) return args.includes('secret') ? 'secret' : dataFileUse(file);
    if (named(/^(?:-o|--(?:output|patch-file|custom|kubeconfig|certificate-authority|client-certificate))$/, file)) return 'document';
    if (args.includes('cp')) return dataFileUse(file);
    if (file.name === STDIN && !manifestPaths.includes(STDIN)) return 'document';

    // Of a folder, kubectl reads only the YAML and JSON files, and by default not those in its subfolders.
    const folder = manifestPaths.find((path) => path !== file.name && isAt(path, file));
    const isDirect = folderOf(file.name) === (folder === '.' ? '' : folder) || manifestPaths.includes(folderOf(file.name));
    const isPassedOver = folder !== undefined && !(/\.(?:ya?ml|json)$/.test(file.name) && (isRecursive || isDirect));
    if (isPassedOver && !manifestPaths.includes(file.name)) return undefined;
    return isManifest(file) ? 'document' : 'private';
  };
}

const isSecretTemplate = ({ name, text }: FileText): boolean => /(?:^|\/)templates\//.test(name) && /^kind: *["']?Secret\b/m.test(text);

/** Lists the paths of the values that these charts put into their Secrets, such as `mail.login`. */
export function secretPathsOf(files: readonly FileText[]): readonly string[] {
  return files.filter(isSecretTemplate).flatMap(({ text }) => {
    const data = /^(?:stringD|d)ata:.*(?:\n(?![a-z]\w*:|---).*)*|\$\w+ :?= .*/gm;
    const lines = text.match(data)?.flatMap((part) => part.split('\n')) ?? [];
    const values = lines.filter((line) => !/^\s*\{\{-? *(?:else )?if /.test(line)).join('\n');
    return Array.from(values.matchAll(/\.Values\.([\w.]+)/g), ([, path = '']) => path);
  });
}

function helmUses({ args, files }: CommandLine): UseOfFile {
  const charts = files.filter(({ name }) => baseName(name) === 'Chart.yaml').map(({ name }) => folderOf(name));
  const readers = files.filter(({ name, text }) => /(?:^|\/)templates\//.test(name) && text.includes('.Files'));
  const values = [...args, ...files.filter(({ name }) => isYaml(name) && /values[^/]*$/.test(name)).map(({ text }) => text)].join('\n');

  return (file) => {
    if (namedBy(args, /^--set-file$/)(file)) return dataFileUse(file) === 'document' ? 'document' : 'secret';
    if (namedBy(args, /^(?:-f|--values|--kubeconfig)$/)(file)) return 'document';
    if (file.name === STDIN) return args.includes('--password-stdin') ? 'secret' : 'document';

    const chart = charts.filter((folder) => isBelow(folder, file.name)).toSorted((a, b) => b.length - a.length)[0];
    if (chart === undefined) return /\.(?:exists|tgz)$/.test(file.name) ? 'document' : 'private';
    const path = file.name.slice(chart === '' ? 0 : chart.length + 1);
    if (CHART_PART.test(path.replace(/^charts\//, ''))) return 'document';

    // A template names a file by its path, by a pattern such as `files/*`, or by a value.
    const isNamedIn = ({ text }: FileText): boolean => text.includes(`"${path}"`) || text.includes(`"${path.split('/')[0]}/`);
    const own = readers.some(isNamedIn) ? readers.filter(isNamedIn) : values.includes(path) ? readers : [];
    if (own.length === 0) return undefined;
    const isExact = ({ text }: FileText): boolean => text.includes(`"${path}"`);
    return (own.some(isExact) ? own.filter(isExact) : own).some(isSecretTemplate) ? 'secret' : dataFileUse(file);
  };
}

/** Docker's daemon keeps the latest copy of the tabs for all its containers, so the uses are those of all the commands together. */
function dockerUses(commands: readonly CommandLine[], manifests: string): UseOfFile {
  const lines = commands.map(({ args }) => readDockerLine(args)).filter((line) => 'command' in line);
  const valuesOf = (flag: string, pattern = /.*/s): readonly string[] =>
    lines.flatMap(({ flags }) => flags.get(flag) ?? []).flatMap((value) => pattern.exec(value)?.[0] ?? []);
  const operandsOf = (name: string): readonly string[] => lines.flatMap(({ command, words }) => (command === name ? (words[0] ?? []) : []));
  const source = /(?<=(?:^|,)(?:src|source)=)[^,]+/;

  const contexts = operandsOf('build').map(cleanPath);
  const copied = operandsOf('cp').filter((path) => splitCopyPath(path).container === '');
  const places = [...contexts, ...[...copied, ...valuesOf('volume', /^\.[^:]*/), ...valuesOf('mount', source)].map(cleanPath)];
  const dockerfileNames = [...valuesOf('file'), ...contexts.flatMap((folder) => [`${folder}/Dockerfile`, `${folder}/dockerfile`])].map(
    cleanPath,
  );

  const dockerfiles = commands.flatMap(({ files }) => files.filter(({ name }) => dockerfileNames.includes(name)));
  const instructions = [...new Set(dockerfiles.map(({ text }) => text)), ...commands.flatMap(({ args }) => args), manifests].join('\n');
  const named = new Set(instructions.replaceAll(/(?:^|\s)#.*/g, '').split(/[\s/"',:=[\]]+/));
  const servesPages = ['html', 'htdocs', 'www'].some((folder) => named.has(folder));

  return (file) => {
    const { name } = file;
    if (name.startsWith('$') || dockerfileNames.includes(name)) return 'document';
    if (valuesOf('env-file').map(cleanPath).includes(name)) return 'secretSettings';
    if (valuesOf('secret', source).map(cleanPath).includes(name)) return 'secret';
    if (!places.some((path) => isAt(path, file))) return undefined;

    const isInNamedFolder = named.has(baseName(folderOf(name))) && !contexts.includes(folderOf(name)) && folderOf(name) !== '';
    const isRun = PROGRAM_FILE.test(name) && (named.has(baseName(name)) || isInNamedFolder);
    const isServed = PAGE.test(name) && (named.has(baseName(name)) || servesPages);
    return isRun || isServed || name.endsWith('.dockerignore') || name.endsWith('/') ? 'document' : 'private';
  };
}

function stdinUse({ args }: CommandLine): FileUse {
  return args.includes('--password-stdin') ? 'secret' : 'document';
}

/** Returns the uses of the files of each command. */
export function usesOfCommands(commands: readonly CommandLine[]): ReadonlyMap<CommandLine, UseOfFile> {
  const manifests = new Set(commands.flatMap(({ program, files }) => (program === 'docker' ? [] : files.map(({ text }) => text))));
  const startCommands = [...manifests].flatMap((text) => text.replaceAll(/#.*/g, '').match(SCRIPT_IN_CONTAINER) ?? []).join('\n');
  const ofDocker = dockerUses(
    commands.filter(({ program }) => program === 'docker'),
    startCommands,
  );

  const usesOf = (command: CommandLine): UseOfFile => {
    if (command.program === undefined) return kubectlUses(command);
    if (command.program === 'helm') return helmUses(command);
    return (file) => (command.program === 'docker' && file.name !== STDIN ? ofDocker(file) : stdinUse(command));
  };
  return new Map(commands.map((command) => [command, usesOf(command)]));
}

/** Returns commands that would deploy every manifest, kustomization and chart among these files. */
export function commandsForAll(files: readonly FileText[]): readonly CommandLine[] {
  const below = (folder: string): readonly FileText[] => files.filter(({ name }) => isBelow(folder, name));
  return files.flatMap((file): CommandLine | [] => {
    const folder = folderOf(file.name);
    if (isKustomization(file.name)) return { args: ['apply', '-k', folder || '.'], files };
    if (baseName(file.name) === 'Chart.yaml') {
      const values = below(folder).filter(({ name }) => folderOf(name) === folder && /values[^/]*\.ya?ml$/.test(name));
      return { program: 'helm', args: ['template', folder || '.', ...values.flatMap(({ name }) => ['-f', name])], files: below(folder) };
    }
    return /\.(?:ya?ml|json)(?:\.txt)?$/i.test(file.name) && isManifest(file) ? { args: ['apply', '-f', file.name], files: [file] } : [];
  });
}
