// Tells by its path whether a file may state a program's addresses.
import { baseName } from '#lib/shell/paths.ts';
import { FRAMEWORKS } from './frameworks.ts';

export type FileKind = 'framework' | 'dotenv' | 'nginx' | 'settings' | 'code';

/** Tests, and files that were downloaded or built. */
const SKIPPED_FOLDER =
  /(?:^|\/)(?:(?:[\w.-]+[._-])?tests?|__tests__|__mocks__|mocks?|spec|e2e|cypress|fixtures|testdata|node_modules|vendor|third[_-]?party|target|dist|obj|coverage|migrations|\.\w+)\//i;
/** Below `src`, these may be a package of the program, as in `com/example`. */
const SKIPPED_OUTSIDE_SOURCE = /(?:^|\/)(?:docs?|examples?|samples?|scripts|build|out|bin\/(?:Debug|Release))\//i;
/** Files that a web server only hands out. */
const STATIC_FOLDER = /(?:^|\/)(?:static|public|wwwroot|assets|locales?|i18n)\/.*\.(?:js|json)$/i;
const SKIPPED_NAME =
  /(?:^|[._-])(?:tests?|spec|example|sample|dist|min|bundle|lock|stories|dev|development|local|staging)[._-]|[a-z]Tests?\.\w+$|\.d\.ts$|_pb2|\.pb\./;

const DOTENV = /^\.env(?:\.(?:production|prod|docker|k8s|kubernetes))?$/;
const NGINX = /\.conf(?:\.te?mpl(?:ate)?)?$|^(?:nginx|default)[\w.-]*\.te?mpl(?:ate)?$/;
const SETTINGS = /\.(?:json|ya?ml|toml|ini|properties|cfg)$/;
/** Of the many data files and tools' files in a project, only those with such a name or folder are settings. */
const ABOUT_SETTINGS =
  /(?<!ts|js|launch)(?:conf|setting)|(?:^|\/)(?:etc\/|(?:app|application|database|db|jdbc|redis|default|prod\w*)\.\w+$)/i;
const CODE = /\.(?:[cm]?[jt]s|[jt]sx|vue|svelte|py|go|java|kt|scala|cs|php|rb|rs)$/;

export const isCode = (path: string): boolean => CODE.test(path);

/** Matches `.env`, `.env.production` and `db.env`. */
export const isEnvFile = (path: string): boolean => /^\.env(?:\.|$)|\.env$/.test(baseName(path));

/** `path` is relative to the program's folder. */
export function isSkipped(path: string): boolean {
  return SKIPPED_FOLDER.test(path) || SKIPPED_OUTSIDE_SOURCE.test(path.replace(/(?:^|\/)src\/.*/, '/')) || STATIC_FOLDER.test(path);
}

export function fileKindOf(path: string): FileKind | undefined {
  const name = baseName(path);
  if (FRAMEWORKS.some(({ settings }) => settings?.test(name))) return 'framework';
  if (DOTENV.test(name)) return 'dotenv';
  if (SKIPPED_NAME.test(name)) return undefined;

  if (NGINX.test(name)) return 'nginx';
  if (SETTINGS.test(name)) return ABOUT_SETTINGS.test(path) ? 'settings' : undefined;
  return CODE.test(name) ? 'code' : undefined;
}
