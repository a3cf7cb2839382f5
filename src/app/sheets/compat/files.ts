// Compatibility code: a part of the reader of release 1.4.0. Do not change what it finds; see parse.ts.
// Decides which code blocks of a sheet are files, what they are called, and where the reader has to edit one.
import { baseName } from '#lib/shell/paths.ts';
import type { Command, Listing, Part, Prose, SheetFile } from './parts.ts';
import { plainWords } from './prose.ts';

/** A listing as it was read. It may yet become a file. */
export interface Candidate extends Listing {
  readonly line: number;
  readonly language: string;
  /** The text after its opening fence. */
  readonly info: string;
}

export type ReadPart = Prose | Command | Candidate;

const FILE_NAME = /(?<![\w./:~-])[\w./~-]*\w\.(?:ya?ml|json|properties|conf|env|html|txt|sh|py|js)(?![\w-])|\bDockerfile\b/g;
/** Captures the editor or `cat`, and its file. */
const SHOWS_FILE = /^(?:sudo )?(vim?|nano|code|gedit|cat|more|less) +([\w./~-]+) *(?:#.*)?$/;
const FILE_FLAG = /\s(?:-f|--filename)[ =]+["']?([^\s"'|;]+\.(?:ya?ml|json))/g;
const WRITTEN_FILE = /(?:>|\btee) *([\w./~-]+)/g;
const KUBECTL_EDIT = /^(?:\w+=\S+ )?(?:kubectl|k)\b[^|\n]* edit /;
const CREATE_WORD = /\b(?:create|save)\b|创建|新建|保存|添加文件/i;
const EDIT_WORD = /\b(?:edit|modify|change|update|add|replace|uncomment)\b|修改|编辑|添加|增加|改为|改成/i;
/** A command that makes a change by itself. */
const MAKES_CHANGE = /^(?:sudo )?(?:sed|vim?|nano|code|yq|cat *[<>]|echo)|\s(?:edit|patch|set|scale|label|annotate) /;
/** The most parts between a block and the command that names it. */
const REACH = 12;
const SENTENCE_MAX = 300;

/** Lists the manifests that a command gives to `-f`. */
const pathsIn = (text: string): readonly string[] => [...text.matchAll(FILE_FLAG)].flatMap(([, list = '']) => list.split(','));

const objectNameOf = (manifest: string): string | undefined => /^ {1,4}name: *["']?([\w.-]+)/m.exec(manifest)?.[1];

const stemOf = (path: string): string => baseName(path).replace(/\.\w+$/, '');

const namesIn = (text: string): readonly string[] => text.slice(-4_000).match(FILE_NAME) ?? [];

/** A manifest that could be applied: neither a pattern, nor abridged with dots, nor printed by a cluster. */
export function isWholeManifest(text: string): boolean {
  const hasHeader = /^(?:\{\s*| {2,4}(?="))?"?apiVersion"? *:/m.test(text) && /^(?: {2,4}(?="))?"?kind"? *:/m.test(text);
  const isAbridged = /^[ \t#]*(?:\.{3,}|…+|\[\.{3}\]|<snip>|.{0,8}省略.{0,8}) *$/m.test(text.replace(/\n\.{3}\s*$/, ''));
  const isPrinted = /^ {2,4}"?(?:uid|resourceVersion)"?:/m.test(text);
  const isPattern = /^(?:apiVersion|kind): *[<[{]/m.test(text);
  return hasHeader && !isPattern && /metadata|kustomize|^nodes:/m.test(text) && !isAbridged && !isPrinted;
}

const isYamlExcerpt = ({ language, text }: Candidate): boolean => /^ya?ml$/.test(language) || /^[ -]*[a-z]\w*:$/m.test(text);

function lastSentence({ markdown }: Prose): string {
  const paragraph = markdown.slice(markdown.lastIndexOf('\n\n') + 1).slice(-2 * SENTENCE_MAX);
  const words = plainWords(paragraph.replace(/^\s*(?:[-*+>]|\d+[.)])\s/, '')).replaceAll(/\s+/g, ' ');
  return words.length > SENTENCE_MAX ? `…${words.slice(-SENTENCE_MAX)}` : words;
}

class FileFinder {
  readonly found: Part[] = [];
  private readonly parts: readonly ReadPart[];
  /** The base names of the files that blocks have given, and of those that commands have written. */
  private readonly given = new Set<string>();
  private readonly written = new Set<string>();
  /** The base names of the files that any command gives to `-f`. */
  private readonly applied: ReadonlySet<string>;
  private lastFile: string | undefined;

  constructor(parts: readonly ReadPart[]) {
    this.parts = parts;
    this.applied = new Set(parts.flatMap((part) => (part.kind === 'command' ? pathsIn(part.text).map(baseName) : [])));
  }

  /** Returns the parts that take the place of one. */
  partsFor(index: number): readonly Part[] {
    const part = this.parts[index];
    if (part?.kind === 'command') return this.commandParts(part, index);
    if (part?.kind === 'listing') return this.listingParts(part, index);
    return part ? [part] : [];
  }

  /** The prose or the comment just before a part. */
  private wordsBefore(index: number): string {
    const before = this.parts[index - 1];
    if (before?.kind === 'prose') return lastSentence(before);
    return before?.kind === 'listing' && before.role === 'comment' ? before.text.replaceAll(/^[#/ ]+/gm, '').slice(-SENTENCE_MAX) : '';
  }

  /** The block that follows a command, perhaps after a sentence such as "Paste this". */
  private listingAfter(index: number): Candidate | undefined {
    const [next, second] = [this.parts[index + 1], this.parts[index + 2]];
    const candidate = next?.kind === 'prose' || (next?.kind === 'listing' && next.role === 'comment') ? second : next;
    return candidate?.kind === 'listing' && candidate.role !== 'comment' ? candidate : undefined;
  }

  /** The `vi` or `cat` that a block follows. */
  private openerOf(index: number): { readonly program: string; readonly name: string } | undefined {
    const at = [index - 1, index - 2].find((each) => this.parts[each]?.kind === 'command' && this.listingAfter(each) === this.parts[index]);
    const command = this.parts[at ?? -1];
    const [, program, name] = (command?.kind === 'command' && SHOWS_FILE.exec(command.text)) || [];
    return program === undefined || name === undefined ? undefined : { program, name };
  }

  private isContentOf(name: string, { text }: Candidate): boolean {
    const isNew = !this.given.has(baseName(name)) && !this.written.has(baseName(name));
    return isWholeManifest(text) || (isNew && !/\.ya?ml$|^\/(?:etc|var|usr|proc|sys)\/|^~\/\./.test(name));
  }

  private commandParts(command: Command, index: number): readonly Part[] {
    const [, program = '', name = ''] = SHOWS_FILE.exec(command.text) ?? [];
    const listing = this.listingAfter(index);
    const printed = { ...command, printed: listing?.text ?? '' };
    const showsContent = name !== '' && listing !== undefined && this.isContentOf(name, listing);
    const isEditor = name !== '' && !/^(?:cat|more|less)$/.test(program);

    // The block that follows is the file, so it takes the place of the command that would show it.
    if (showsContent && (isEditor || this.isShownForTheFirstTime(name, listing))) return [];
    if (isEditor || KUBECTL_EDIT.test(command.text)) {
      const after = this.parts[index + 1];
      const instruction = this.wordsBefore(index) || (after?.kind === 'prose' ? lastSentence(after) : '');
      return [{ ...command, edit: { instruction, excerpt: listing && isYamlExcerpt(listing) ? listing.text : '' } }];
    }

    const [applied] = pathsIn(command.text);
    const edit = applied === undefined ? [] : this.editBefore(index, applied, '');
    for (const [, path = ''] of command.text.split('\n', 1).join().matchAll(WRITTEN_FILE)) {
      this.written.add(baseName(path));
      if (/\.ya?ml$/.test(path)) this.lastFile = path;
    }
    return [...edit, printed];
  }

  private isShownForTheFirstTime(name: string, { text }: Candidate): boolean {
    return isWholeManifest(text) || (!this.written.has(baseName(name)) && /\.\w+$|Dockerfile/.test(name) && !name.startsWith('/'));
  }

  /** Returns a stop if the sentence before a part tells the reader to change a file, and no command does it for them. */
  private editBefore(index: number, file: string | undefined, excerpt: string): readonly Command[] {
    const part = this.parts[index];
    const instruction = this.wordsBefore(index);
    const named = namesIn(instruction).at(-1);
    const name = named === undefined || (file !== undefined && baseName(file) === baseName(named)) ? file : named;
    const isKnown = name !== undefined && (this.given.has(baseName(name)) || this.written.has(baseName(name)));
    // Before a command, "update the Deployment" only describes what the command does.
    const isAboutFile = excerpt !== '' || /\b(?:edit|modify|change)\b|修改|编辑|改为|改成/i.test(instruction);
    if (!part || part.kind === 'prose' || name === undefined || name.includes('://')) return [];
    if (!EDIT_WORD.test(instruction) || !isAboutFile || !(isKnown || (named !== undefined && !CREATE_WORD.test(instruction)))) return [];

    const neighbours = this.parts.slice(Math.max(0, index - 2), index + 3);
    const isMade = neighbours.some((each) => each.kind === 'command' && MAKES_CHANGE.test(each.text));
    const isJustGiven = excerpt === '' && this.parts[index - 2]?.kind === 'listing' && this.found.at(-2)?.kind !== 'command';
    if (isMade || (isJustGiven && this.found.at(-2)?.kind === 'file')) return [];
    return [{ kind: 'command', line: part.line, text: `vi ${name}`, prompt: '', printed: '', edit: { instruction, excerpt } }];
  }

  /** Lists the paths that the following commands give to `-f`. `isNear` means that no other manifest lies between. */
  private pathsAfter(index: number): readonly { readonly path: string; readonly isNear: boolean }[] {
    let isNear = true;
    return this.parts.slice(index + 1, index + 1 + REACH).flatMap((part) => {
      if (part.kind === 'listing' && isWholeManifest(part.text)) isNear = false;
      const paths = part.kind === 'command' && !/\sdelete\s/.test(part.text) ? pathsIn(part.text) : [];
      return paths.map((path) => ({ path: path.includes('://') ? baseName(path) : path, isNear }));
    });
  }

  /** The name that the block itself gives, as in ```` ```yaml title="pod.yaml" ```` or in a first line `# pod.yaml`. */
  private static ownName({ info, text }: Candidate): string | undefined {
    return namesIn(info.replace(/^\w+:/, ''))[0] ?? namesIn(/^(?:---\n)?(?:#|\/\/).*/.exec(text)?.[0] ?? '')[0];
  }

  private manifestName(listing: Candidate, index: number): string | undefined {
    const before = this.parts[index - 1];
    const inProse = namesIn(before?.kind === 'prose' ? before.markdown : this.wordsBefore(index)).findLast((name) =>
      /ml$|json$/.test(name),
    );
    const named = FileFinder.ownName(listing) ?? inProse;

    const paths = this.pathsAfter(index);
    const used = paths.find(({ path }) => named !== undefined && baseName(path) === baseName(named));
    const isFree = ({ path }: { readonly path: string }): boolean => !this.given.has(baseName(path)) && !this.written.has(baseName(path));
    const near = paths.filter(({ isNear }) => isNear);
    if (used) return used.path;
    // A name that the text only mentions gives way to the next command's.
    const isGiven = FileFinder.ownName(listing) !== undefined || CREATE_WORD.test(this.wordsBefore(index));
    if (named !== undefined) return isGiven ? named : (near.find(isFree)?.path ?? named);

    const objectName = objectNameOf(listing.text)?.split('.', 1).join() ?? '';
    const free = paths.filter(isFree);
    const alike = free.find(({ path }) => objectName !== '' && (path.includes(objectName) || objectName.includes(stemOf(path))));
    return (alike ?? near.find(isFree) ?? near[0] ?? free[0])?.path;
  }

  private otherName(listing: Candidate, index: number): string | undefined {
    const named = FileFinder.ownName(listing) ?? namesIn(this.wordsBefore(index)).at(-1);
    const language = listing.language.replace(/^yml$/, 'yaml').replace(/^python$/, 'py');
    if (language === 'dockerfile' && /^FROM /m.test(listing.text)) return named ?? 'Dockerfile';
    if (named === undefined || listing.role !== 'code') return undefined;

    // A YAML file without a kind is one only if a tool reads it, like Helm's values.
    const isRead = /values|kustomization/.test(named) && !this.given.has(baseName(named));
    const isCreated = CREATE_WORD.test(this.wordsBefore(index));
    return /\.ya?ml$/.test(named)
      ? isRead && isCreated
        ? named
        : undefined
      : isCreated || named.endsWith(`.${language}`)
        ? named
        : undefined;
  }

  private nameOfListing(listing: Candidate, index: number): string | undefined {
    const opener = this.openerOf(index);
    if (opener && this.isContentOf(opener.name, listing)) {
      const isEditor = !/^(?:cat|more|less)$/.test(opener.program);
      return isEditor || this.isShownForTheFirstTime(opener.name, listing) ? opener.name : undefined;
    }
    if (listing.role !== 'code' && this.parts[index - 1]?.kind === 'command') return undefined;
    return isWholeManifest(listing.text) ? this.manifestName(listing, index) : this.otherName(listing, index);
  }

  /** Whether the sheet goes on as if a manifest had been applied, although no command does that. Otherwise it only illustrates the text. */
  private isTakenForApplied(listing: Candidate, index: number, isNamed: boolean): boolean {
    const objectName = objectNameOf(listing.text);
    const previous = this.parts.slice(Math.max(0, index - 2), index).findLast((part) => part.kind === 'command');
    if (objectName === undefined || /-o[ =]?(?:yaml|json)|--output/.test(previous?.text ?? '')) return false;

    const following = this.parts.slice(index + 1, index + 1 + REACH).filter((part) => part.kind === 'command');
    const user = following.find(({ text }) => text.includes(objectName));
    const isAsked = !isNamed && /\b(?:apply|create|deploy)\b|创建|部署/i.test(this.wordsBefore(index));
    // `apply -f .` and `apply -k` take the file along with others.
    const before = following.slice(0, user ? following.indexOf(user) + 1 : 1);
    return (user !== undefined || isAsked) && !before.some(({ text }) => /\s(?:run|create|apply|install)\s/.test(text));
  }

  private withApply(file: SheetFile): readonly Part[] {
    return [file, { kind: 'command', line: file.line, text: `kubectl apply -f ${file.name}`, prompt: '', printed: '', isImplied: true }];
  }

  private namelessParts(listing: Candidate, index: number): readonly Part[] {
    if (!this.isTakenForApplied(listing, index, false)) return [listing];

    const kind = /^kind: *(\w+)/m.exec(listing.text)?.[1]?.toLowerCase() ?? 'object';
    return this.withApply(this.fileOf(listing, `${objectNameOf(listing.text)}-${kind}.yaml`));
  }

  private fileOf({ line, text }: Candidate, name: string): SheetFile {
    this.given.add(baseName(name));
    if (/\.ya?ml$/.test(name)) this.lastFile = name;
    return { kind: 'file', line, name, text: `${text}\n` };
  }

  private listingParts(listing: Candidate, index: number): readonly Part[] {
    if (listing.role === 'comment') return [listing];

    const name = this.nameOfListing(listing, index);
    if (name !== undefined) {
      const file = this.fileOf(listing, name);
      const isLeftOut = isWholeManifest(listing.text) && !this.applied.has(baseName(name));
      return isLeftOut && this.isTakenForApplied(listing, index, true) ? this.withApply(file) : [file];
    }
    if (listing.role === 'output') return [listing];
    if (isWholeManifest(listing.text)) return this.namelessParts(listing, index);

    const file = this.pathsAfter(index)[0]?.path ?? this.lastFile;
    return [listing, ...(isYamlExcerpt(listing) ? this.editBefore(index, file, listing.text) : [])];
  }
}

/**
 * Returns, for each part, the parts that take its place.
 *
 * Example: "Save this as `pod.yaml`" and a YAML block become that sentence and a file. `vi pod.yaml` and the same block become only the
 * file. "Change the image in `pod.yaml`" and two lines of YAML become the sentence, the lines, and a command that opens the editor.
 */
export function withFiles(parts: readonly ReadPart[]): readonly (readonly Part[])[] {
  const finder = new FileFinder(parts);
  return parts.map((_, index) => {
    const found = finder.partsFor(index);
    finder.found.push(...found);
    return found;
  });
}
