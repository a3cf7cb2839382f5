// Finds the name of the file that a code block shows. A block for which the sheet gives no name gets none.
import { baseName } from '#lib/shell/paths.ts';
import { type Code, type Draft, beyondProse, commandIn, leadOf, partsAfter, partsBefore, partsWithin } from './drafts.ts';
import {
  fileOpenedBy,
  isAbridged,
  isApplying,
  isManifestName,
  isSameFile,
  isWholeManifest,
  kindOfManifest,
  namesIn,
  objectNameOf,
  pathsIn,
} from './manifests.ts';
import { CREATES_FILE } from './phrases.ts';

/** A block in its sheet. */
export interface Place {
  readonly code: Code;
  readonly parts: readonly Draft[];
  readonly index: number;
  /** Whether no earlier block or command has written a file. */
  readonly isNew: (path: string) => boolean;
}

/** The usual abbreviations of kinds in the names of files. */
const SHORT_KINDS: Readonly<Record<string, string>> = {
  deployment: 'deploy',
  service: 'svc',
  configmap: 'cm',
  replicaset: 'rs',
  daemonset: 'ds',
  statefulset: 'sts',
  namespace: 'ns',
  persistentvolume: 'pv',
  persistentvolumeclaim: 'pvc',
};

const only = <Item>(items: readonly Item[]): Item | undefined => (items.length === 1 ? items[0] : undefined);

const isManifest = (part: Draft): boolean => (part.kind === 'code' && isWholeManifest(part.text)) || part.kind === 'file';

/** The name that the block itself gives, as in ```` ```yaml title="pod.yaml" ```` or in a first line `# pod.yaml`. */
export function ownName({ info, text }: Pick<Code, 'info' | 'text'>): string | undefined {
  return namesIn(info.replace(/^\w+:/, ''))[0] ?? namesIn(/^(?:---\n)?(?:#(?!!)|\/\/).*/.exec(text)?.[0] ?? '')[0];
}

/** The `vi` or `cat` that the block follows, if the block is that file's whole text. */
function openedName({ code, parts, index, isNew }: Place): string | undefined {
  const opener = beyondProse(partsBefore(parts, index));
  const opened = opener?.kind === 'command' ? fileOpenedBy(opener.text) : undefined;
  if (!opened) return undefined;

  const { name, isEditor } = opened;
  const isSystemFile = /^\/(?:etc|var|usr|proc|sys)\/|^~\/\./.test(name);
  if (isWholeManifest(code.text)) return isSystemFile || namesOtherFile(leadOf(parts, index), name) ? undefined : name;

  const isOwnFile = isEditor ? !isSystemFile : /^[^/].*\.\w+$|Dockerfile/.test(name);
  return isOwnFile && isNew(name) && !/\.ya?ml$/.test(name) && !isAbridged(code.text) ? name : undefined;
}

function namesOtherFile(sentence: string, name: string): boolean {
  const names = namesIn(sentence);
  return names.length > 0 && !names.some((each) => isSameFile(each, name));
}

interface UsedPath {
  readonly path: string;
  readonly command: string;
  /** No other manifest lies between the block and the command. */
  readonly isNear: boolean;
}

/** Lists the paths that the following commands give to `-f`. */
function pathsAfter({ parts, index }: Place): readonly UsedPath[] {
  let isNear = true;
  return partsWithin(parts, index).flatMap((part) => {
    if (isManifest(part)) isNear = false;
    const command = commandIn(part)?.text ?? '';
    return /\sdelete\s/.test(command)
      ? []
      : pathsIn(command).map((path) => ({ path: path.includes('://') ? baseName(path) : path, command, isNear }));
  });
}

/** Returns the one name that has the name or the kind of the manifest's object in it. */
function likeliestName(names: readonly string[], manifest: string): string | undefined {
  const [objectName = '', kind = ''] = [objectNameOf(manifest), kindOfManifest(manifest)];
  const scoreOf = (name: string): number => {
    const stem = baseName(name).replace(/\.\w+$/, '');
    const hasName = objectName !== '' && (stem.includes(objectName) || objectName.includes(stem));
    const hasKind = stem.split(/[-_.]/).some((word) => word === kind || word === SHORT_KINDS[kind]);
    return Number(hasName) + Number(hasKind);
  };
  const best = Math.max(1, ...names.map(scoreOf));
  return only([...new Set(names)].filter((name) => scoreOf(name) === best));
}

/** Lists the files of the last sentence before the block that names any, or else those of the block's heading. */
function mentionedNames({ parts, index }: Place): { readonly names: readonly string[]; readonly isFirm: boolean } {
  const before = partsBefore(parts, index);
  const lead = leadOf(parts, index);
  const sentences = before[0]?.kind === 'prose' ? before[0].sentences.slice(-3).map(({ text }) => text) : [];
  const naming = [...sentences, lead].findLast((sentence) => namesIn(sentence).some(isManifestName));
  if (naming !== undefined) {
    const names = namesIn(naming).filter(isManifestName);
    const isLabel = naming.length < (names[0]?.length ?? 0) + 12;
    return { names, isFirm: isLabel || CREATES_FILE.test(naming) };
  }

  const heading = before.find((part) => part.kind === 'heading' || isManifest(part));
  return { names: heading?.kind === 'heading' ? namesIn(heading.title).filter(isManifestName) : [], isFirm: true };
}

/** Reads "Save this as `pod.yaml`" after a block, unless the sentence introduces the next block. */
function nameAfterwards({ parts, index }: Place): string | undefined {
  const [next, second] = partsAfter(parts, index);
  const sentence = next?.kind === 'prose' ? (next.sentences[0]?.text ?? '') : '';
  const isAboutNext = second !== undefined && isManifest(second) && !/\babove\b|上面|以上|上述/.test(sentence);
  return /\bsave\b|保存/i.test(sentence) && !isAboutNext ? only(namesIn(sentence)) : undefined;
}

function manifestName(place: Place): string | undefined {
  const { code, isNew } = place;
  const paths = pathsAfter(place);
  const near = paths.filter(({ isNear }) => isNear).map(({ path }) => path);
  const isUsedNext = (name: string): boolean => near.some((path) => isSameFile(path, name));

  const { names, isFirm } = mentionedNames(place);
  const mentioned = only(names) ?? likeliestName(names, code.text) ?? only(names.filter(isUsedNext)) ?? only(names.filter(isNew));
  const given = ownName(code) ?? (isFirm ? mentioned : undefined) ?? nameAfterwards(place);
  const named = given ?? mentioned;

  // The command that uses the file knows its folder.
  const used = paths.find(({ path }) => named !== undefined && isSameFile(path, named));
  if (used || given !== undefined) return used?.path ?? given;

  // A name that the text only mentions gives way to the next command's.
  const unwritten = paths.map(({ path }) => path).filter(isNew);
  const likeliest = likeliestName(unwritten, code.text);
  if (likeliest !== undefined) return likeliest;

  // The next command's file is this block only if it has no other.
  const next = only(paths.filter(({ command, isNear }) => isNear && command === paths[0]?.command))?.path;
  const unwrittenName = [next, named].find((name) => name !== undefined && isNew(name));
  return unwrittenName ?? next ?? nameInCommandBefore(place);
}

/** An author may give the command first, and then the file that it applies. */
function nameInCommandBefore({ parts, index, isNew }: Place): string | undefined {
  const command = beyondProse(partsBefore(parts, index));
  const path = command?.kind === 'command' && isApplying(command.text) ? only(pathsIn(command.text)) : undefined;
  return path !== undefined && isNew(path) && !path.includes('://') ? path : undefined;
}

function otherName(place: Place): string | undefined {
  const { code, parts, index, isNew } = place;
  const lead = leadOf(parts, index);
  const [before] = partsBefore(parts, index);
  const inHeading = before?.kind === 'heading' ? only(namesIn(before.title)) : undefined;
  const name = ownName(code) ?? namesIn(lead).at(-1) ?? inHeading;
  if ((code.language === 'dockerfile' || name === 'Dockerfile') && /^FROM /m.test(code.text))
    return name?.includes('Dockerfile') ? name : 'Dockerfile';
  if (name === undefined || isAbridged(code.text)) return undefined;

  const isGiven = CREATES_FILE.test(lead) || namesIn(code.info).length > 0;
  // A YAML file without a kind is one only if a tool reads it, like Helm's values.
  if (/\.ya?ml$/.test(name)) return isGiven && /values|kustomization/.test(name) && isNew(name) ? name : undefined;

  const extension = code.language.replace(/^python$/, 'py').replace(/^(?:bash|shell)$/, 'sh');
  return isGiven || name.endsWith(`.${extension}`) ? name : undefined;
}

/** `isOpened` means that the name comes from the `vi` or the `cat` before the block. */
export function fileNameOf(place: Place): { readonly name: string; readonly isOpened: boolean } | undefined {
  const opened = openedName(place);
  if (opened !== undefined) return { name: opened, isOpened: true };
  if (place.code.isPrinted) return undefined;

  const name = isWholeManifest(place.code.text) ? manifestName(place) : otherName(place);
  return name === undefined ? undefined : { name, isOpened: false };
}
