// Application servers. Their code does not run, but they listen on the address and port that the real program would take from its command.
import { readArgs } from '#lib/shell/programs/args.ts';
import type { Args } from '#lib/shell/programs/args.ts';
import { listen } from '../../node/process/start-errors.ts';
import { absolute } from '../../linux/files.ts';
import { assumeCode, refuse } from './assumptions.ts';
import type { ImageProgram, ImageShell } from './image-shell.ts';
import { wordsOf } from './systems.ts';

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** Options are lists of words: `h` is -h, `host` is --host, and `$NAME` is a variable. The first that is set counts. */
interface Server {
  /** Matches the arguments, joined by spaces, with which the program serves. Any do if this is absent. */
  readonly when?: RegExp;
  /** The default, as `HOST:PORT`. */
  readonly address: string | ((args: Args, shell: ImageShell) => string);
  readonly host?: string;
  readonly port?: string;
  /** Options that take `HOST:PORT`, or only one of the two. */
  readonly bind?: string;
  /** Whether a file may set the address, so that the default is not certain. */
  readonly isConfigured?: (args: Args, shell: ImageShell) => boolean;
  /** The line that it logs, before the URL. */
  readonly ready?: string;
}

const LOCAL = '127.0.0.1';
const ANY = '0.0.0.0';

const mentions =
  (names: string, pattern: RegExp) =>
  (_: Args, { files, folder, nowUs }: ImageShell): boolean =>
    wordsOf(names).some((name) => {
      const path = absolute(name, folder);
      return files.isKnown(path, nowUs) && pattern.test(files.contentOf(path, nowUs) ?? '');
    });

const FASTAPI = { host: 'host', port: 'port $PORT', ready: 'INFO:     Uvicorn running on' };
const VITE = { host: 'host', port: 'port', isConfigured: mentions('vite.config.js vite.config.ts vite.config.mjs', /\b(?:host|port)\b/) };
const DJANGO: Server = {
  when: /\brunserver\b/,
  address: ({ words }) => {
    const given = words[words.indexOf('runserver') + 1] ?? '8000';
    return given.includes(':') ? given : `${LOCAL}:${given}`;
  },
  ready: 'Starting development server at',
};

/** The first entry of a program whose `when` matches counts. */
const SERVERS: Readonly<Record<string, readonly Server[]>> = {
  flask: [
    {
      when: /(?:^| )run\b/,
      address: `${LOCAL}:5000`,
      host: 'h host $FLASK_RUN_HOST',
      port: 'p port $FLASK_RUN_PORT',
      isConfigured: mentions('.flaskenv .env', /FLASK_RUN_/),
      ready: ' * Running on',
    },
  ],
  uvicorn: [{ ...FASTAPI, address: `${LOCAL}:8000`, host: 'host $UVICORN_HOST', port: 'port $UVICORN_PORT' }],
  fastapi: [
    { ...FASTAPI, when: /^run\b/, address: `${ANY}:8000` },
    { ...FASTAPI, when: /^dev\b/, address: `${LOCAL}:8000` },
  ],
  gunicorn: [
    {
      address: (_, { environment }) => (environment.has('PORT') ? `${ANY}:${environment.get('PORT')}` : `${LOCAL}:8000`),
      bind: 'b bind',
      isConfigured: (args, shell) =>
        args.has('c', 'config') || shell.environment.has('GUNICORN_CMD_ARGS') || mentions('gunicorn.conf.py', /\bbind\b/)(args, shell),
      ready: '[INFO] Listening at:',
    },
  ],
  hypercorn: [{ address: `${LOCAL}:8000`, bind: 'b bind', isConfigured: (args) => args.has('c', 'config') }],
  daphne: [{ address: `${LOCAL}:8000`, host: 'b bind', port: 'p port' }],
  'waitress-serve': [{ address: `${ANY}:8080`, host: 'host', port: 'port', bind: 'listen' }],
  streamlit: [
    {
      when: /^(?:run|hello)\b/,
      address: `${ANY}:8501`,
      host: 'server-address $STREAMLIT_SERVER_ADDRESS',
      port: 'server-port $STREAMLIT_SERVER_PORT',
      isConfigured: mentions('.streamlit/config.toml', /\b(?:address|port)\b/),
    },
  ],
  jupyter: [{ when: /^(?:lab|notebook|server)\b/, address: `${LOCAL}:8888`, host: 'ip', port: 'port' }],
  mkdocs: [{ when: /^serve\b/, address: `${LOCAL}:8000`, bind: 'a dev-addr' }],
  'manage.py': [DJANGO],
  'django-admin': [DJANGO],
  rails: [
    {
      when: /^s(?:erver)?\b/,
      address: (args, { environment }) =>
        `${(args.value('e', 'environment') ?? environment.get('RAILS_ENV') ?? 'development') === 'development' ? LOCAL : ANY}:3000`,
      host: 'b binding $BINDING',
      port: 'p port $PORT',
    },
  ],
  rackup: [
    {
      address: (_, { environment }) => `${environment.get('RACK_ENV') === 'production' ? ANY : LOCAL}:9292`,
      host: 'o host',
      port: 'p port',
    },
  ],
  puma: [{ address: `${ANY}:9292`, port: 'p port', bind: 'b bind', isConfigured: () => true }],
  jekyll: [{ when: /^s(?:erver?)?\b/, address: `${LOCAL}:4000`, host: 'H host', port: 'P port' }],
  hugo: [{ when: /^server?\b/, address: `${LOCAL}:1313`, host: 'bind', port: 'p port' }],
  vite: [
    { ...VITE, when: /^preview\b/, address: `${LOCAL}:4173` },
    { ...VITE, when: /^(?!build|optimize)/, address: `${LOCAL}:5173` },
  ],
  ng: [
    {
      when: /^s(?:erve)?\b/,
      address: `${LOCAL}:4200`,
      host: 'host',
      port: 'port',
      isConfigured: mentions('angular.json', /"(?:host|port)"/),
    },
  ],
  next: [{ when: /^(?:start|dev)\b/, address: `${ANY}:3000`, host: 'H hostname', port: 'p port $PORT' }],
  'react-scripts': [
    { when: /^start\b/, address: `${ANY}:3000`, host: '$HOST', port: '$PORT', isConfigured: mentions('.env', /PORT|HOST/) },
  ],
  serve: [{ address: `${ANY}:3000`, port: 'p $PORT', bind: 'l listen' }],
  'http-server': [{ address: `${ANY}:8080`, host: 'a', port: 'p port $PORT' }],
  php: [{ when: /(?:^| )-S/, address: `${LOCAL}:8000`, bind: 'S' }],
  artisan: [{ when: /^serve\b/, address: `${LOCAL}:8000`, host: 'host', port: 'port' }],
};

/** Reads `HOST:PORT`, `:PORT`, `PORT` or `HOST`, with or without a scheme. */
export function parseAddress(text: string): Partial<Address> {
  const [, host, port] = /^(?:\w+:\/\/)?(?:(.*):)?(\d+)\/?$/.exec(text) ?? [];
  if (port === undefined) return { host: text };
  return host === undefined ? { port: Number(port) } : { host, port: Number(port) };
}

/** Listens on an address until the container stops. */
export function serveAt(name: string, { host, port }: Address, shell: ImageShell, ready = 'Listening on'): number {
  if (shell.isWatched) return refuse(name, shell);
  const address = /^(?:0|\*|\+|true|)$/.test(host) ? ANY : host;
  const failure = listen(shell, name, { address, port });
  if (failure !== 0) return failure;
  shell.unsimulated.push({ kind: 'program', name });
  shell.guessProgram(name, [], false);
  shell.emit(`${ready} http://${address}:${port}\n`, 'err');
  return 0;
}

function runServer(server: Server, name: string, words: readonly string[], shell: ImageShell): number {
  const options = wordsOf(`${server.host ?? ''} ${server.port ?? ''} ${server.bind ?? ''}`);
  // An option may have a dot in its name, and `--host` without a value means every address.
  const plain = words.map((word, i) =>
    word === '--host' && (words[i + 1] ?? '-').startsWith('-') ? `--host=${ANY}` : word.replace(/^--server\./, '--server-'),
  );
  const args = readArgs(plain, `${options.filter((each) => each.length === 1).join('')}ce`, [...options, 'environment', 'settings']);
  const valueOf = (names: string | undefined): string | undefined =>
    wordsOf(names)
      .map((each) => (each.startsWith('$') ? shell.environment.get(each.slice(1)) : args.value(each)))
      .find((value) => value !== undefined);
  const bind = valueOf(server.bind);
  const bound = bind === undefined ? {} : parseAddress(bind);
  const [host, port] = [bound.host ?? valueOf(server.host), bound.port ?? valueOf(server.port)];
  const usual = parseAddress(typeof server.address === 'string' ? server.address : server.address(args, shell));
  const isUncertain = server.isConfigured?.(args, shell) === true;
  if (bind?.startsWith('unix:') || (isUncertain && port === undefined)) return assumeCode(name, shell.folder, words, shell);
  const number = Number(port ?? usual.port);
  if (Number.isInteger(number) && number > 0 && number < 65_536)
    return serveAt(name, { host: host ?? (isUncertain ? ANY : (usual.host ?? ANY)), port: number }, shell, server.ready);
  shell.emit(`Error: '${port ?? words.at(-1)}' is not a valid port number.\n`, 'err');
  return 1;
}

/** Returns undefined unless this is an application server with arguments that make it serve. */
export const runAppServer: ImageProgram = (args, shell, name) => {
  const server = (Object.hasOwn(SERVERS, name) ? SERVERS[name] : undefined)?.find(({ when }) => when?.test(args.join(' ')) ?? true);
  return server && !args.some((word) => /^--(?:version|help)$/.test(word)) ? runServer(server, name, args, shell) : undefined;
};
