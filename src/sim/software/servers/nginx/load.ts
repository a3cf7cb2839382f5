// Loads an nginx configuration from a container's files and checks it.
import type { NginxDirective } from '#sim/wire/servers.ts';
import { isStockNginxFile } from './stock-files.ts';
import { absolute } from '#sim/linux/files.ts';
import type { ServerProcess } from '#sim/linux/process.ts';
import { checkDirectives } from './directives.ts';
import { NginxError, allDirectives, directivesNamed, parseConfiguration } from './syntax.ts';

export const NGINX_PREFIX = '/etc/nginx';
/** Files of the image that are only ever included, and that change nothing in the simulator. */
const STOCK_INCLUDES = /^\/etc\/nginx\/(?:mime\.types|\w+_params)$/;
const INCLUDES_MAX = 200;

export interface LoadedConfiguration {
  readonly directives: readonly NginxDirective[];
  /** True if no configuration file differs from the image's. */
  readonly isStock: boolean;
  /** A file or directory whose contents are unknown, because a program that is not simulated wrote it. */
  readonly unknownPath: string | undefined;
  /** The directives and variables that are not simulated. */
  readonly ignored: readonly string[];
}

class ConfigurationReader {
  isStock = true;
  unknownPath: string | undefined;
  private includes = 0;
  private readonly process: ServerProcess;

  constructor(process: ServerProcess) {
    this.process = process;
  }

  read(path: string, place?: string): readonly NginxDirective[] {
    const { files, nowUs, guessed } = this.process;
    const isKnown = files.isKnown(path, nowUs);
    if (!isKnown && !files.isMounted(path) && STOCK_INCLUDES.test(path)) return [];
    if (!isKnown && files.layout?.kindAt(path.slice(1)) === 'file' && path === '/etc/nginx/fastcgi.conf') return [];
    if (files.isFolder(path, nowUs)) throw new NginxError(`pread() "${path}" failed (21: Is a directory)`, place);
    if (!files.isUserProvided(path, nowUs)) throw new NginxError(`open() "${path}" failed (2: No such file or directory)`, place);
    if (!files.mayRead(path, nowUs)) throw new NginxError(`open() "${path}" failed (13: Permission denied)`, place);
    if (++this.includes > INCLUDES_MAX) throw new NginxError(`open() "${path}" failed (24: Too many open files)`, place);
    const text = isKnown ? files.contentOf(path, nowUs) : undefined;
    // An unknown program prints nothing, so `envsubst < a > b` leaves an empty file.
    if (text === undefined || (text === '' && guessed)) this.unknownPath ??= path;
    this.isStock &&= isStockNginxFile(text);
    return this.expand(parseConfiguration(text ?? '', path));
  }

  private expand(block: readonly NginxDirective[]): readonly NginxDirective[] {
    return block.flatMap((directive) => {
      const { name, args, place } = directive;
      if (name !== 'include') return [directive.block ? { ...directive, block: this.expand(directive.block) } : directive];
      if (args.length !== 1) throw new NginxError('invalid number of arguments in "include" directive', place);
      return this.matches(absolute(args[0] ?? '', NGINX_PREFIX)).flatMap((path) => this.read(path, place));
    });
  }

  /** Expands a `*` in the last part of a path. */
  private matches(pattern: string): readonly string[] {
    const [, folder, start = '', end = ''] = /^(.*)\/([^/*]*)\*([^/*]*)$/.exec(pattern) ?? [];
    if (folder === undefined && !pattern.includes('*')) return [pattern];
    const { files, nowUs } = this.process;
    if (folder === undefined || files.isUserProvided(pattern, nowUs)) this.unknownPath ??= folder ?? pattern;
    const names = files.list(folder ?? pattern, nowUs).filter((name) => name.startsWith(start) && name.endsWith(end));
    if (names.length === 0 && files.unknownWriterOf(folder ?? pattern, nowUs)) this.unknownPath ??= folder ?? pattern;
    this.isStock &&= names.length > 0;
    return names.map((name) => `${folder}/${name}`);
  }
}

/** nginx does not read environment variables, so a name in capitals that no directive defines is an error. */
function checkVariables(directives: readonly NginxDirective[], ignored: readonly string[]): void {
  const defined = allDirectives(directives).flatMap(({ name, args }) => (/^(?:set|map|geo|split_clients)$/.test(name) ? args : []));
  const unknown = ignored.find((name) => /^\$[A-Z][A-Z\d_]*$/.test(name) && !defined.includes(name));
  if (unknown !== undefined) throw new NginxError(`unknown "${unknown.slice(1).toLowerCase()}" variable`);
}

/**
 * Throws an NginxError if the configuration is missing or broken.
 * @param globals the directives given with `-g`
 */
export function loadConfiguration(process: ServerProcess, path: string, globals: string): LoadedConfiguration {
  const reader = new ConfigurationReader(process);
  const directives = [...parseConfiguration(globals, 'command line'), ...reader.read(path)];
  const { isStock, unknownPath } = reader;
  if (unknownPath !== undefined) return { directives, isStock, unknownPath, ignored: [] };
  const ignored = [...new Set(checkDirectives(directives))];
  checkVariables(directives, ignored);
  if (directivesNamed(directives, 'events').length === 0) throw new NginxError('no "events" section in configuration');
  return { directives, isStock, unknownPath, ignored };
}
