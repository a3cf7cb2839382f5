// node, npm, npx, yarn and pnpm in a container: the files that they need, the programs that they install, and package scripts.
import { fail } from '#lib/shell/program.ts';
import { readArgs } from '#lib/shell/programs/args.ts';
import type { Args } from '#lib/shell/programs/args.ts';
import { quote } from '#lib/shell/quote.ts';
import { absolute } from '../../linux/files.ts';
import { runAppServer, serveAt } from './app-servers.ts';
import {
  addPackagePrograms,
  assumeCode,
  assumeProgram,
  assumeSuccess,
  isVersionQuery,
  markArguments,
  markUnknown,
  refuse,
} from './assumptions.ts';
import type { ImageProgram, ImageShell } from './image-shell.ts';
import { foldersUpFrom } from './locate.ts';
import { nodeAddress } from './source-addresses.ts';

type Names = Readonly<Record<string, unknown>>;
interface Manifest {
  readonly scripts?: Names;
  readonly dependencies?: Names;
  readonly devDependencies?: Names;
  readonly workspaces?: unknown;
}

const ENOENT = 254;
const EACCES = 243;
/** The well-known programs that a package brings. */
const PROGRAMS: readonly (readonly [RegExp, string])[] = [
  [/^typescript\b|^@nestjs\/cli/, 'tsc'],
  [/^@angular\/cli/, 'ng'],
  [/vite/, 'vite'],
  [/^next\b/, 'next'],
  [/^nodemon/, 'nodemon'],
  [/^react-scripts/, 'react-scripts'],
  [/^yarn\b/, 'yarn'],
];
const INSTALL = /^(?:install|i|ci|add)$/;
/** Commands of the package managers that change nothing that is simulated. */
const HOUSEKEEPING = /^(?:config|set|cache|prune|audit|rebuild|dedupe|update|uninstall|remove|ls|list|fetch|store)$/;
/** Scripts that end, whichever program they run. */
const TASKS = /test|build|lint|migrat|seed|generate|compile/;

/** Options that send a command to other packages of a workspace. */
const WORKSPACE_OPTION = /^(?:-[rwFC]|-ws|--(?:recursive|filter|workspaces?|dir))(?:=|$)/;

const programsOf = (packages: readonly string[]): readonly string[] =>
  PROGRAMS.flatMap(([pattern, name]) => (packages.some((each) => pattern.test(each)) ? [name] : []));

/** Returns the manifest, or an exit code after printing npm's error. Returns undefined if its content is unknown or a placeholder. */
function readManifest(folder: string, shell: ImageShell): Manifest | number | undefined {
  const path = absolute('package.json', folder);
  const { files, nowUs } = shell;
  if (!files.exists(path, nowUs) && (files.layout || files.isMounted(path)))
    return fail(shell, `npm error enoent Could not read package.json: Error: ENOENT: no such file or directory, open '${path}'`, ENOENT);
  const text = files.contentOf(path, nowUs)?.trim() ?? '';
  try {
    return text === '' ? undefined : { ...(JSON.parse(text) as Manifest) };
  } catch {
    return fail(shell, `npm error code EJSONPARSE\nnpm error JSON.parse Invalid package.json: ${path}`);
  }
}

/** Lists the directories in which a package manager looks for a project's files. */
const searchedFolders = (folder: string, { userland }: ImageShell): readonly string[] =>
  userland.hasBuildSettings ? foldersUpFrom(folder) : [folder];

/** Lets each package of a workspace have any modules and programs. */
function markWorkspaceModules(root: string, shell: ImageShell): void {
  const manifests = shell.files
    .below(root, shell.nowUs)
    .filter((path) => path.endsWith('/package.json') && !path.includes('/node_modules/'));
  for (const path of manifests) markUnknown(absolute('../node_modules', path), shell);
}

function install(name: string, args: Args, folder: string, shell: ImageShell): number {
  const { files, nowUs } = shell;
  const [verb, ...named] = args.words;
  if (args.has('g', 'global') || verb === 'global') {
    if (shell.user.uid !== 0 && !shell.environment.has('NPM_CONFIG_PREFIX'))
      return fail(shell, "npm error Error: EACCES: permission denied, mkdir '/usr/local/lib/node_modules'", EACCES);
    addPackagePrograms('/usr/local/bin', programsOf(named), shell);
    return assumeSuccess(name, shell);
  }
  const has = (file: string): boolean => files.exists(absolute(file, folder), nowUs);
  const hasAbove = (file: string): boolean => searchedFolders(folder, shell).some((each) => files.exists(absolute(file, each), nowUs));
  if (verb === 'ci' && !hasAbove('package-lock.json') && !hasAbove('npm-shrinkwrap.json'))
    return fail(shell, 'npm error code EUSAGE\nnpm error The `npm ci` command can only install with an existing package-lock.json');
  const manifest = has('package.json') || (named.length === 0 && name !== 'yarn') ? readManifest(folder, shell) : {};
  if (typeof manifest === 'number') return manifest;
  const modules = absolute('node_modules', folder);
  if (!files.isFolder(modules, nowUs) && files.writeError(modules, nowUs) !== undefined)
    return fail(shell, `npm error code EACCES\nnpm error Error: EACCES: permission denied, mkdir '${modules}'`, EACCES);
  const isProduction =
    [...args.all('omit'), ...args.all('only')].some((value) => /^(?:dev|prod)/.test(value)) || args.all('production', 'prod').includes('');
  const wantsDev = args.all('include').includes('dev') || args.all('production', 'prod').includes('false');
  const omitsDev = !wantsDev && (isProduction || shell.environment.get('NODE_ENV') === 'production');
  const packages = [...named, ...Object.keys({ ...manifest?.dependencies, ...(!omitsDev && manifest?.devDependencies) })];
  markUnknown(modules, shell);
  const isWorkspace = manifest?.workspaces !== undefined || has('pnpm-workspace.yaml') || has('lerna.json');
  if (isWorkspace && shell.userland.hasBuildSettings) markWorkspaceModules(folder, shell);
  else if (manifest && manifest.workspaces === undefined) files.makeFolder(`${modules}/.bin`, nowUs);
  if (files.isFolder(`${modules}/.bin`, nowUs)) addPackagePrograms(`${modules}/.bin`, programsOf(packages), shell);
  if (name === 'npm' && !has('package-lock.json')) files.write(absolute('package-lock.json', folder), undefined, nowUs);
  return assumeSuccess(name, shell);
}

function runScript(name: string, script: string, args: readonly string[], folder: string, shell: ImageShell): number {
  const manifest = readManifest(folder, shell);
  if (typeof manifest === 'number') return manifest;
  const hasServer = script === 'start' && shell.files.exists(absolute('server.js', folder), shell.nowUs);
  const text = manifest?.scripts?.[script] ?? (hasServer ? 'node server.js' : undefined);
  let code: number;
  if (!manifest) code = assumeCode(name, folder, args, shell);
  else if (typeof text === 'string') {
    const line = [text, ...args.map(quote)].join(' ');
    const programFolders = searchedFolders(folder, shell).map((each) => absolute('node_modules/.bin', each));
    const path = { name: 'PATH', value: `${programFolders.join(':')}:${shell.variables.get('PATH')}` };
    shell.emit(`> ${line}\n`);
    code = shell.variables.with([path], () =>
      shell.command(['sh', '-c', folder === shell.folder ? line : `cd ${quote(folder)} && ${line}`]),
    );
  } else if (name === 'npm') return fail(shell, `npm error Missing script: "${script}"`);
  else code = runPackageProgram([script, ...args], shell);
  if (TASKS.test(script)) [shell.guessed, shell.guesses] = [undefined, { ...shell.guesses, server: undefined }];
  return code;
}

/** Runs a program that npx would download if it were missing. */
function runPackageProgram(words: readonly string[], shell: ImageShell): number {
  const at = words.findIndex((word) => !word.startsWith('-'));
  const [program = '', ...args] = words.slice(Math.max(0, at));
  return runAppServer(args, shell, program) ?? assumeProgram(program, args, shell, true);
}

function isForWorkspace(words: readonly string[]): boolean {
  const own = words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
  return /^workspaces?$/.test(own[0] ?? '') || own.some((word) => WORKSPACE_OPTION.test(word));
}

/** The packages that a command selects are not looked up, so it may have written anywhere in the project. */
function runInWorkspace(name: string, words: readonly string[], folder: string, shell: ImageShell): number {
  markUnknown(folder, shell);
  markArguments(words, shell);
  // `pnpm deploy` fills the directory that it is given last.
  if (words.includes('deploy')) markUnknown(words.findLast((word) => !word.startsWith('-')) ?? '.', shell);
  return assumeSuccess(name, shell);
}

export const npm: ImageProgram = (words, shell, name) => {
  if (isVersionQuery(words)) return undefined;
  const args = readArgs(words, '', ['prefix', 'omit', 'only', 'include', 'registry', 'cwd', 'cache', 'network-timeout']);
  const [verb = name === 'yarn' ? 'install' : '', second = ''] = args.words;
  const folder = absolute(args.value('prefix', 'cwd') ?? '.', shell.folder);
  if (INSTALL.test(verb) || verb === 'global') return install(name, args, folder, shell);
  if (shell.userland.hasBuildSettings && isForWorkspace(words)) return runInWorkspace(name, words, folder, shell);
  if (verb === 'init') shell.files.write(absolute('package.json', folder), '{}\n', shell.nowUs);
  if (verb === 'init' || HOUSEKEEPING.test(verb)) return shell.isWatched ? refuse(name, shell) : assumeSuccess(name, shell);
  if (verb === 'exec' || verb === 'dlx') return runPackageProgram(words.slice(words.indexOf(verb) + 1), shell);
  const isRun = verb === 'run' || verb === 'run-script';
  if (name === 'npm' && /^(?:build|dev|serve)$/.test(verb)) return fail(shell, `Unknown command: "${verb}"`);
  if (verb === '' || (name === 'npm' && !isRun && verb !== 'start' && verb !== 'test')) return undefined;
  const script = isRun ? second : verb;
  // npm keeps the options before `--` for itself.
  const rest = words.slice(words.indexOf(script) + 1);
  const passed = rest.includes('--') ? rest.slice(rest.indexOf('--') + 1) : name === 'npm' ? args.words.slice(isRun ? 2 : 1) : rest;
  return runScript(name, script, passed, folder, shell);
};

export const node: ImageProgram = (words, shell, name) => {
  const { files, folder, nowUs } = shell;
  const at = words.findIndex((word, i) => !word.startsWith('-') && !/^(?:-r|--require|--import|--loader)$/.test(words[i - 1] ?? ''));
  if (words.some((word) => /^(?:-[ep]|--eval|--print)$/.test(word))) return assumeCode(name, `${name} -e`, [], shell);
  if (at < 0) return undefined;
  const given = absolute(words[at] ?? '', folder);
  const path = [given, `${given}.js`].find((each) => files.exists(each, nowUs));
  if (path === undefined && (files.layout || files.isMounted(given))) return fail(shell, `Error: Cannot find module '${given}'`);
  const address = nodeAddress(files.contentOf(path ?? given, nowUs) ?? '', shell.environment);
  return address ? serveAt(name, address, shell) : assumeCode(name, path ?? given, words.slice(at + 1), shell);
};

export const nodemon: ImageProgram = (words, shell, name) =>
  words.some((word) => /^-(?!L$)/.test(word)) ? undefined : node(words, shell, name);

export const npx: ImageProgram = (words, shell) => (isVersionQuery(words) ? undefined : runPackageProgram(words, shell));
