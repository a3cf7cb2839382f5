// The facts that a project's own files state about the program in one of its images. The session keeps them.
// Opening a session does not search the files again, so the code that finds the facts may change without a new version.
import { lastPartOf, parseImage } from '#lib/catalog/images/reference.ts';
import type { Engine } from './addresses.ts';
import type { Entry } from './entry.ts';

/** A line of a project's file. The session keeps its text, without passwords, so that a link can show it without the file. */
export interface SourceLine {
  /** The path as the editor names it. */
  readonly file: string;
  /** Counted from 0. */
  readonly line: number;
  readonly text: string;
}

/**
 * `command` and `variable` are a Dockerfile's CMD and ENV. `framework` is a file that the program's framework is known to read, such as
 * Spring's application.yml, whereas the program may or may not read a `dotenv` or `settings` file.
 */
export type FactOrigin = 'command' | 'variable' | 'framework' | 'dotenv' | 'settings' | 'nginx' | 'code';

/** A setting of the program. Its value may refer to variables, as in `${DB_HOST:localhost}`. */
export interface FactEntry extends Entry, SourceLine {
  /** Defaults to `framework`. */
  readonly origin?: FactOrigin;
  /** Absent for an address. A `detail` completes one, as a user name does, and a `port` is one that the program listens on. */
  readonly use?: 'detail' | 'port';
  /** The entry counts only while this profile is active. In lower case. */
  readonly profile?: string;
  /** For a default in source code: the variables that replace it. */
  readonly variables?: readonly string[];
}

export interface FactPort extends SourceLine {
  readonly port: number;
}

export type ProgramKind = 'spring' | 'dotnet' | 'frontend' | 'nginx' | 'node' | 'python' | 'go' | 'java' | 'php' | 'ruby';

export interface ImageFacts {
  /** Selects the rules that apply these facts. Without it, profiles have no order or groups, and placeholders do not nest. */
  readonly version?: 2;
  /** The folder that the image is built from. Empty if none was found. */
  readonly folder: string;
  /** Set if the folder is a guess or was not found: the folders that the user may choose from. */
  readonly candidates?: readonly string[];
  readonly program?: ProgramKind;
  /** Set if its Dockerfile extends the image of a database. */
  readonly database?: Engine;
  /** Its files name a database inside the program, such as SQLite. */
  readonly hasDatabaseFile?: boolean;
  /** The number of files that were searched. */
  readonly fileCount?: number;
  /** The setting that selects profiles, and the profile that the framework takes without it. */
  readonly profiles?: { readonly setting: string; readonly fallback?: string };
  readonly entries: readonly FactEntry[];
  /** The plain names of the address variables that other programs of the project use, and this one does not. */
  readonly foreignVariables?: readonly string[];
  /** The ports of the Dockerfile's EXPOSE, which opens none. */
  readonly exposed?: readonly FactPort[];
}

/** Facts by the full name of an image that the user has built, or else by a repository or its last part. */
export type FactsByImage = Readonly<Record<string, ImageFacts>>;

/** Replaces a password in an entry's value. As an unexpanded variable, it is never compared with a server's password. */
export const HIDDEN_PASSWORD = '$(hidden)';

export function factsOfImage(known: FactsByImage | undefined, image: string): ImageFacts | undefined {
  if (!known) return undefined;
  const reference = parseImage(image);
  if (typeof reference === 'string') return undefined;

  const key = [reference.familiar, reference.repository, lastPartOf(reference.repository)].find((each) => Object.hasOwn(known, each));
  return key === undefined ? undefined : known[key];
}
