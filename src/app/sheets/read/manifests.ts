// Recognises manifests, and finds the file names in a text or a command.
import { baseName } from '#lib/shell/paths.ts';
import type { Command } from '../sheet.ts';
import { type Draft, commandAt, commandIn } from './drafts.ts';
import { indentOf, isBlank } from './source.ts';

const FILE_NAME = /(?<![\w./:~-])[\w./~-]*\w\.(?:ya?ml|json|properties|conf|env|html|txt|sh|py|js|go)(?![\w-])|\bDockerfile\b/g;
const FILE_FLAG = /\s(?:-f|--filename)[ =]+["']?([^\s"'|;]+\.(?:ya?ml|json))/g;
const WRITTEN_FILE = /(?:>|\btee|\s-[oO]) *([\w./~-]+\.\w+)/g;
/** Captures the editor or the pager, and its file. */
const OPENS_FILE = /^(?:sudo )?(?:(vim?|nano|code|gedit)|cat|more|less) +([\w./~-]+) *(?:#.*)?$/;
const ELLIPSIS = /^[ \t#-]*(?:\.{3,}|…+|。{3,}|[[(<]\.{3}[\])>]|<snip>|.{0,8}省略.{0,8}|\.{3}.{0,30}\.{3}) *$/;
const BLOCK_SCALAR = /(?:^|\s)[|>][-+\d]{0,2}\s*(?:#.*)?$/;
const NAMED_LENGTH_MAX = 4_000;

export const namesIn = (text: string): readonly string[] => [...new Set(text.slice(-NAMED_LENGTH_MAX).match(FILE_NAME))];

export const isManifestName = (name: string): boolean => /\.(?:ya?ml|json)$/.test(name);

/** Lists the manifests that a command gives to `-f`. */
export const pathsIn = (command: string): readonly string[] => [...command.matchAll(FILE_FLAG)].flatMap(([, list = '']) => list.split(','));

export const isApplying = (command: string): boolean => /\s(?:apply|create|replace)\s(?:.*\s)?(?:-R?[fk]|--filename)[ =]/s.test(command);

/** Lists the files that a command writes. */
export const writtenBy = (command: string): readonly string[] =>
  [...command.split('\n', 1).join().matchAll(WRITTEN_FILE)].map(([, path = '']) => path);

/** Maps the base name of each file that a sheet gives, writes or applies to its path. */
export function knownPaths(parts: readonly Draft[]): ReadonlyMap<string, string> {
  const commands = parts.flatMap((part) => commandIn(part)?.text ?? []);
  const given = parts.flatMap((part) => (part.kind === 'file' ? part.name : []));
  const paths = [...commands.flatMap(pathsIn), ...commands.flatMap(writtenBy), ...given];
  return new Map(paths.filter((path) => !path.includes('://')).map((path) => [baseName(path), path]));
}

/** Reads `vi pod.yaml` or `cat pod.yaml`. */
export function fileOpenedBy(command: string): { readonly name: string; readonly isEditor: boolean } | undefined {
  const [, editor, name] = OPENS_FILE.exec(command) ?? [];
  return name === undefined ? undefined : { name, isEditor: editor !== undefined };
}

export const isSameFile = (first: string, second: string): boolean => baseName(first) === baseName(second);

export const objectNameOf = (manifest: string): string | undefined => /^ {1,4}name: *["']?([\w.-]+)/m.exec(manifest)?.[1];

export const kindOfManifest = (manifest: string): string | undefined => /^kind: *(\w+)/m.exec(manifest)?.[1]?.toLowerCase();

/** Returns a file name for a manifest that the sheet does not name, such as `web-pod.yaml`. */
export const inventedName = (manifest: string): string => `${objectNameOf(manifest) ?? 'my'}-${kindOfManifest(manifest) ?? 'object'}.yaml`;

export const applyCommand = (line: number, name: string): Command => ({ ...commandAt(line, `kubectl apply -f ${name}`), isImplied: true });

/** Whether dots stand for lines that the author has left out. Those within a text value are data, and the last may end the document. */
export function isAbridged(text: string): boolean {
  let scalarIndent = Infinity;
  for (const line of text.replace(/\n\.{3}\s*$/, '').split('\n')) {
    if (isBlank(line) || indentOf(line) > scalarIndent) continue;
    if (ELLIPSIS.test(line)) return true;
    scalarIndent = BLOCK_SCALAR.test(line) ? indentOf(line) : Infinity;
  }
  return false;
}

/** Whether an object has the fields that only a cluster sets. */
export const isFromCluster = (text: string): boolean => /^ {2,4}"?(?:uid|resourceVersion)"?:/m.test(text);

/** A manifest that could be applied: neither a pattern, nor abridged, nor printed by a cluster. */
export function isWholeManifest(text: string): boolean {
  const hasHeader = /^(?:\{\s*| {2,4}(?="))?"?apiVersion"? *:/m.test(text) && /^(?: {2,4}(?="))?"?kind"? *:/m.test(text);
  const isPattern = /^(?:apiVersion|kind): *[<[{]|^ {1,4}name: *(?:#.*)?$/m.test(text);
  return hasHeader && !isPattern && /metadata|kustomize|^nodes:/m.test(text) && !isAbridged(text) && !isFromCluster(text);
}

export const looksLikeYaml = (text: string): boolean => /^[ +-]*[a-z]\w*:$|^(?:apiVersion|kind):|^[ +-]*(?:image|replicas): /m.test(text);
