// Applies a built image to a container's configuration: its files, environment, user and command.
import { pulledImage } from '../../../catalog/images/registry.ts';
import type { ContainerConfig, Variable } from '../../wire/cri.ts';
import type { BuiltImage } from '../../wire/built-image.ts';
import type { FileEvent, ProcessUser } from '../../wire/files.ts';
import { MACHINE_DNS } from '../etc-files.ts';
import { resolveUser } from '../images/accounts.ts';
import { DEFAULT_PATH, baseImageOf } from '../images/base-images.ts';
import { nodeShell } from '../lazy-modules.ts';
import { containerEnvironment, userlandOf } from '../process/process.ts';
import { ROOT_PROGRAM, ROOT_USER } from '../shell/access.ts';
import { absolute, fileFromStart } from '../shell/files.ts';
import { HostedProcess } from '../shell/host.ts';
import type { ShellHost, Userland } from '../shell/host.ts';
import { SCRATCH } from './image-cache.ts';

/** Like `scratch`, this image has no shell and no other programs. */
const EMPTY_IMAGE = 'registry.k8s.io/pause';
/** A stand-in needs a name that no public image has. */
const ANONYMOUS_IMAGE = 'local/app';
const SHELL_SCRIPT = /^#!.*\b(?:sh|bash|ash|dash)\b/;
const NOT_FOUND = 127;
const FIRST_USER = 1000;
const NOBODY = 65_534;

/** The configuration of a container that is started without any flags. */
export const plainConfig = (image: string): ContainerConfig => ({
  name: '',
  attempt: 0,
  image,
  command: [],
  args: [],
  env: [],
  containerPorts: [],
  mounts: [],
  readOnlyRoot: false,
  stdin: false,
  stdinOnce: false,
  tty: false,
  hostname: 'buildkitsandbox',
  workingDir: '/',
  names: { ip: '127.0.0.1', domain: '', aliases: [], resolvConf: `nameserver ${MACHINE_DNS}\n` },
  user: ROOT_USER,
  terminationMessage: { path: '', orLog: false },
  seesProcessesOf: '',
  behavior: '',
  memoryLimitBytes: 0,
  cpuLimitMilli: 0,
});

/** Parses `USER[:GROUP]` without /etc/passwd, so any name other than root or nobody maps to the first ordinary user. */
export function parseUser(text: string): ProcessUser {
  const idOf = (name: string): number =>
    /^\d+$/.test(name) ? Number(name) : name === '' || name === 'root' ? 0 : name === 'nobody' ? NOBODY : FIRST_USER;
  const [user = '', group = /^\d+$/.test(user) ? '0' : user] = text.split(':');
  return { uid: idOf(user), gid: idOf(group), supplementalGroups: [idOf(group)] };
}

export const mergeVariables = (first: readonly Variable[], overrides: readonly Variable[]): readonly Variable[] => [
  ...first.filter(({ name }) => !overrides.some((each) => each.name === name)),
  ...overrides,
];

export const hasUnknownFiles = ({ layers }: BuiltImage): boolean => layers.some((layer) => layer.hasUnknownFiles);

/**
 * The container's own settings win. A command replaces both ENTRYPOINT and CMD, and arguments replace CMD. The result names the base image,
 * because that decides which programs the container has.
 */
export function mergeImage(config: ContainerConfig, { base, layers, config: image }: BuiltImage): ContainerConfig {
  const hasCommand = config.command.length > 0;
  const command = hasCommand ? config.command : image.entrypoint;
  const args = hasCommand || config.args.length > 0 ? config.args : image.cmd;
  const folders = (image.volumes ?? []).map((path): FileEvent => ({ ...fileFromStart(path.slice(1), ''), is: 'folder' }));
  const merged: ContainerConfig = {
    ...config,
    image: base === SCRATCH ? EMPTY_IMAGE : base,
    ...(config.hasImageContents && { baseImage: base }),
    imageFiles: [...folders, ...layers.flatMap(({ files = [] }) => files)],
    ...(base === SCRATCH ? { command: [...command, ...args], args: [] } : { command, args }),
    env: mergeVariables(image.env, config.env),
    containerPorts: [...new Set([...image.ports, ...config.containerPorts])],
    workingDir: config.workingDir === '/' ? image.workingDir : config.workingDir,
  };
  return withUser(merged, config.user.uid === 0 ? image.user : '');
}

/** Applies `USER[:GROUP]`, unless it is ''. */
export function withUser(config: ContainerConfig, name: string): ContainerConfig {
  if (name === '') return config;
  const user = config.hasImageContents ? resolveUser(name, new HostedProcess(isolatedHost(config))) : parseUser(name);
  return typeof user === 'string' ? { ...config, startProblem: user } : { ...config, user };
}

/** Builds the shell environment for running a command in a new, isolated container. */
export function isolatedHost(config: ContainerConfig, startedUnixUs = 0): ShellHost & { readonly userland: Userland } {
  const userland = userlandOf(config);
  return { startUs: 0, startedUnixUs, by: 'build', listening: () => false, ...containerEnvironment(config, ''), userland };
}

/** Finds the image file that a command name refers to, either directly or through PATH. */
function findProgram({ imageFiles = [], env, workingDir }: ContainerConfig, word: string): FileEvent | undefined {
  const folders = word.includes('/') ? [workingDir] : (env.find(({ name }) => name === 'PATH')?.value ?? DEFAULT_PATH).split(':');
  const paths = folders.map((folder) => absolute(word, folder).slice(1));
  const file = imageFiles.findLast(({ path, adds }) => !adds && paths.includes(path));
  return file?.is === 'file' ? file : undefined;
}

/**
 * Prepares the image's program for the simulated shell. A shell script is run by its path. Any other file without a shebang is treated as a
 * compiled binary, because the editor holds only text.
 */
function resolveProgram(config: ContainerConfig): ContainerConfig {
  const [first = '', ...rest] = [...config.command, ...config.args];
  const isShellForm = /\bsh$/.test(first) && rest[0] === '-c';
  const word = isShellForm ? (/^\s*(?:exec\s+)?(\S+)/.exec(rest[1] ?? '')?.[1] ?? '') : first;
  const file = findProgram(config, word);
  if (file?.content === undefined) return config;
  const path = `/${file.path}`;
  const isExecutable = new HostedProcess(isolatedHost(config)).files.isExecutable(path, 0);
  if (!isExecutable) return config;
  if (SHELL_SCRIPT.test(file.content) && config.image !== EMPTY_IMAGE) {
    if (word.includes('/') && !/\/s?bin\//.test(path)) return config;
    return {
      ...config,
      command: isShellForm ? [first, '-c', (rest[1] ?? '').replace(word, `sh ${path}`)] : ['sh', path, ...rest],
      args: [],
    };
  }
  if (file.content.startsWith('#!') || path.endsWith('.sh')) return config;
  return { ...config, imageFiles: [...(config.imageFiles ?? []), { ...file, content: undefined, access: ROOT_PROGRAM }] };
}

/** Runs the command to check whether it reaches a program that is not simulated. */
function needsStandIn(config: ContainerConfig, built: BuiltImage): boolean {
  const host = isolatedHost(config);
  const { image } = host.userland;
  const argv = [...config.command, ...config.args];
  const [program] = argv;
  if (image.isStandIn && !baseImageOf(config.baseImage ?? '')) return true;
  if (program === undefined || (config.command.length === 0 && (image.entrypoint || program.startsWith('-')))) return false;
  const file = config.hasImageContents ? undefined : findProgram(config, program);
  const path = file ? `/${file.path}` : program;
  const mayBeInstalled = !config.hasImageContents && hasUnknownFiles(built);
  if (nodeShell.get().execProblem(host.userland, path, new HostedProcess(host)) !== undefined) return !file && mayBeInstalled;
  const { guessedArgs, serving, end } = nodeShell.get().runCommand(argv, host);
  if (config.hasImageContents && serving && end) return false;
  if (serving) return serving.root === undefined && (image.kind !== 'server' || image.isStandIn === true);
  return guessedArgs !== undefined || (end?.exitCode === NOT_FOUND && mayBeInstalled);
}

/** Applies what the base image does with a command: Node.js runs one that is not a program, and an empty image has none of its own. */
function withEntrypoint(config: ContainerConfig): ContainerConfig {
  const base = baseImageOf(config.baseImage ?? '');
  const [program] = [...config.command, ...config.args];
  if (program === undefined) return base?.family === 'empty' ? { ...config, startProblem: 'no command specified' } : config;
  const isForNode = base?.name === 'node' && config.command.length === 0 && startError(config) !== undefined;
  return isForNode ? { ...config, command: ['node'] } : config;
}

/** Returns runc's error if it cannot start a container's command. */
function startError(config: ContainerConfig): string | undefined {
  const [program] = [...config.command, ...config.args];
  const host = isolatedHost(config);
  return (
    config.startProblem ??
    (program === undefined ? undefined : nodeShell.get().execProblem(host.userland, program, new HostedProcess(host)))
  );
}

const prepare = (config: ContainerConfig, built: BuiltImage): ContainerConfig =>
  (config.hasImageContents ? withEntrypoint : resolveProgram)(mergeImage(config, built));

/** Whether a container that runs the image's own command is a stand-in. */
export function runsAsStandIn(built: BuiltImage, hasImageContents = false): boolean {
  return needsStandIn(prepare({ ...plainConfig(''), hasImageContents }, built), built);
}

export function applyImage(config: ContainerConfig, built: BuiltImage): ContainerConfig {
  const merged = prepare(config, built);
  if (!needsStandIn(merged, built)) return merged;
  return { ...merged, image: pulledImage(config.image).isStandIn ? config.image : ANONYMOUS_IMAGE };
}
