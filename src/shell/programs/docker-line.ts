// The docker command line: its commands, their flags, and a parser. The CLI on a node and the terminal's client share it.

interface CommandSyntax {
  readonly about: string;
  readonly usage: string;
  /** `short|long` or `long`, separated by spaces. A trailing `=` marks a flag that takes a value. */
  readonly flags: string;
  /** The number of positional arguments that it requires. */
  readonly required: number;
}

const syntax = (about: string, usage: string, required: number, flags = ''): CommandSyntax => ({ about, usage, required, flags });

const RUN_FLAGS =
  'd|detach i|interactive t|tty p|publish= v|volume= e|env= name= rm cpus= m|memory= w|workdir= u|user= h|hostname= entrypoint= network= net=';

const COMMANDS = {
  build: syntax('Build an image from a Dockerfile', 'PATH', 1, 't|tag= f|file= build-arg= target= no-cache q|quiet platform= progress='),
  images: syntax('List images', '[REPOSITORY[:TAG]]', 0, 'a|all q|quiet format= no-trunc'),
  history: syntax('Show the layers of an image', 'IMAGE', 1, 'q|quiet format= no-trunc'),
  tag: syntax('Give an image another name', 'SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]', 2),
  push: syntax('Upload an image to the registry', 'NAME[:TAG]', 1),
  pull: syntax('Download an image from the registry', 'NAME[:TAG|@DIGEST]', 1, 'platform='),
  rmi: syntax('Remove images', 'IMAGE [IMAGE...]', 1, 'f|force'),
  login: syntax('Log in to the registry, which accepts everyone', '[SERVER]', 0, 'u|username= p|password= password-stdin'),
  run: syntax('Create and start a container', 'IMAGE [COMMAND] [ARG...]', 1, RUN_FLAGS),
  ps: syntax('List containers', '', 0, 'a|all q|quiet l|latest f|filter= format= no-trunc'),
  logs: syntax('Print the output of a container', 'CONTAINER', 1, 'f|follow n|tail= t|timestamps'),
  inspect: syntax('Show the details of containers or images', 'NAME|ID [NAME|ID...]', 1, 'f|format= type='),
  port: syntax('List the published ports of a container', 'CONTAINER', 1),
  exec: syntax('Run a command in a running container', 'CONTAINER COMMAND [ARG...]', 2, 'i|interactive t|tty e|env='),
  attach: syntax("Connect the terminal to a container's main process", 'CONTAINER', 1),
  cp: syntax('Copy files to or from a container', 'CONTAINER:SRC_PATH DEST_PATH|- | SRC_PATH CONTAINER:DEST_PATH', 2),
  start: syntax('Start stopped containers', 'CONTAINER [CONTAINER...]', 1, 'a|attach i|interactive'),
  stop: syntax('Stop containers with SIGTERM, then SIGKILL', 'CONTAINER [CONTAINER...]', 1, 't|timeout= time='),
  restart: syntax('Stop containers and start them again', 'CONTAINER [CONTAINER...]', 1, 't|timeout= time='),
  kill: syntax('Stop containers with SIGKILL', 'CONTAINER [CONTAINER...]', 1),
  rm: syntax('Remove containers', 'CONTAINER [CONTAINER...]', 1, 'f|force'),
  version: syntax('Show the version', '', 0),
} as const;

export type DockerCommand = keyof typeof COMMANDS;
export const DOCKER_COMMANDS = Object.keys(COMMANDS) as readonly DockerCommand[];

/** Other spellings. `docker container X` and `docker image X` are otherwise the same as `docker X`. */
const ALIASES: Readonly<Record<string, readonly string[]>> = {
  'container ls': ['ps'],
  'container list': ['ps'],
  'image ls': ['images'],
  'image list': ['images'],
  'image rm': ['rmi'],
  'image inspect': ['inspect', '--type=image'],
  'container inspect': ['inspect', '--type=container'],
  'buildx build': ['build'],
};

export interface DockerLine {
  readonly command: DockerCommand;
  /** Positional arguments. */
  readonly words: readonly string[];
  /** The values of each flag that was given, by its long name. A switch has the value ''. */
  readonly flags: ReadonlyMap<string, readonly string[]>;
}

/** Help, or an error in the command line. */
export interface DockerMessage {
  readonly text: string;
  readonly exitCode: number;
}

export const EXIT_CODE_DOCKER_ERROR = 125;

interface Flag {
  readonly short: string;
  readonly long: string;
  readonly takesValue: boolean;
}

function flagsOf(command: DockerCommand): readonly Flag[] {
  return [...COMMANDS[command].flags.matchAll(/(?:(\w)\|)?([\w-]+)(=?)/g)].map(([, short = '', long = '', value]) => ({
    short,
    long,
    takesValue: value === '=',
  }));
}

function usageOf(command: DockerCommand): string {
  const { usage, flags, about } = COMMANDS[command];
  const options = flagsOf(command).map(
    ({ short, long, takesValue }) => `  ${short === '' ? '   ' : `-${short},`} --${long}${takesValue ? ' VALUE' : ''}\n`,
  );
  const head = `Usage:  docker ${command}${flags === '' ? '' : ' [OPTIONS]'} ${usage}`.trimEnd();
  return `${head}\n\n${about}\n${flags === '' ? '' : `\nOptions that Wheelhouse simulates:\n${options.join('')}`}`;
}

const overview = (): string =>
  `Usage:  docker COMMAND\n\nCommands that Wheelhouse simulates:\n${DOCKER_COMMANDS.map((name) => `  ${name.padEnd(10)}${COMMANDS[name].about}\n`).join('')}`;

export function readDockerLine(given: readonly string[]): DockerLine | DockerMessage {
  const [first = 'help', second = ''] = given;
  if (/^(?:help|-h|--help)$/.test(first)) return { text: overview(), exitCode: 0 };
  const alias = ALIASES[`${first} ${second}`];
  const isGroup = (first === 'container' || first === 'image') && second !== '';
  const [name = '', ...args] = alias ? [...alias, ...given.slice(2)] : given.slice(isGroup ? 1 : 0);
  const command = /^(?:-v|--version)$/.test(name) ? 'version' : DOCKER_COMMANDS.find((each) => each === name);
  if (!command) return { text: `docker: unknown command: docker ${name}\n\n${overview()}`, exitCode: 1 };
  const line = readFlags(command, args);
  if (typeof line === 'string') return { text: `${line}\n\n${usageOf(command)}`, exitCode: EXIT_CODE_DOCKER_ERROR };
  if (line.flags.has('help')) return { text: usageOf(command), exitCode: 0 };
  const { required } = COMMANDS[command];
  if (line.words.length >= required) return line;
  const problem = `docker: 'docker ${command}' requires ${required} argument${required === 1 ? '' : 's'}`;
  return { text: `${problem}\n\n${usageOf(command)}`, exitCode: 1 };
}

/** For run and exec, everything after the first positional argument belongs to the container's command. Returns an error as text. */
function readFlags(command: DockerCommand, args: readonly string[]): DockerLine | string {
  const known = [...flagsOf(command), { short: '', long: 'help', takesValue: false }];
  const words: string[] = [];
  const flags = new Map<string, readonly string[]>();
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, dashes, name = '', attached] = /^(--)([^=]+)(?:=(.*))?$/s.exec(word) ?? /^(-)([^-])(.+)?$/s.exec(word) ?? [];
    if (dashes === undefined || (words.length > 0 && (command === 'run' || command === 'exec'))) {
      words.push(word);
      continue;
    }
    const flag = known.find(({ short, long }) => name === (dashes === '-' ? short : long));
    if (!flag) return `unknown flag: ${dashes}${name}`;
    // `-it` is `-i -t`.
    if (dashes === '-' && !flag.takesValue && attached !== undefined) rest.unshift(`-${attached}`);
    const value = flag.takesValue ? ((dashes === '-' ? attached?.replace(/^=/, '') : attached) ?? rest.shift()) : '';
    if (value === undefined) return `flag needs an argument: ${dashes}${name}`;
    if (flag.takesValue || attached !== 'false') flags.set(flag.long, [...(flags.get(flag.long) ?? []), value]);
  }
  return { command, words, flags };
}

/** Splits `CONTAINER:PATH`. The container is '' for a local path. */
export function splitCopyPath(word: string): { readonly container: string; readonly path: string } {
  const [, container = '', path = word] = /^([^/.:][^/:]*):(.*)$/s.exec(word) ?? [];
  return { container, path };
}

/** The terminal services that a command line uses. */
export interface DockerNeeds {
  /** Whether it reads what the user types, and if so, through a TTY. */
  readonly input: 'terminal' | 'stream' | undefined;
  /** It may run until it is interrupted. */
  readonly follows: boolean;
  readonly readsFiles: boolean;
  readonly isReadOnly: boolean;
}

const READ_ONLY: ReadonlySet<DockerCommand> = new Set(['images', 'history', 'ps', 'logs', 'inspect', 'port', 'version', 'login']);

export function dockerNeeds(args: readonly string[]): DockerNeeds {
  const line = readDockerLine(args);
  if ('text' in line) return { input: undefined, follows: false, readsFiles: false, isReadOnly: true };
  const { command, flags, words } = line;
  const isInteractive = command === 'attach' || (flags.has('interactive') && !flags.has('detach'));
  const hasTty = flags.has('tty') || command === 'attach' || command === 'start';
  const follows = isInteractive || flags.has('follow');
  const isCopyIn = command === 'cp' && splitCopyPath(words[0] ?? '').container === '';
  return {
    input: isInteractive ? (hasTty ? 'terminal' : 'stream') : undefined,
    follows,
    readsFiles: command === 'build' || isCopyIn || flags.has('volume'),
    isReadOnly: (READ_ONLY.has(command) && !follows) || (command === 'cp' && words[1] === '-'),
  };
}
