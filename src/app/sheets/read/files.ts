// Classes the code that has no commands: as a file, as output, or as not used.
import { baseName } from '#lib/shell/paths.ts';
import type { Listing, SheetFile, Unused, UnusedReason } from '../sheet.ts';
import { looksPrinted } from './command-lines.ts';
import { type Code, type Draft, announcesOutput, beyondProse, commandIn, leadOf, offered, partsBefore } from './drafts.ts';
import { type Place, fileNameOf } from './file-names.ts';
import { fileOpenedBy, isApplying, isFromCluster, isWholeManifest, looksLikeYaml, pathsIn, writtenBy } from './manifests.ts';
import { isPlainLanguage, isShellLanguage } from './styles.ts';

export type ClassedDraft = Exclude<Draft, Code>;

const PRINTS_OBJECTS = /(?:-o|--output)[ =]?(?:yaml|json)(?!.*>)|\s(?:describe|view|template)\b/;

/** Whether a block shows what the command before it prints. */
function isOutput({ code, parts, index }: Place): boolean {
  const command = commandIn(beyondProse(partsBefore(parts, index)));
  const isAnnounced = announcesOutput(leadOf(parts, index));
  const isEditor = command !== undefined && (fileOpenedBy(command.text)?.isEditor === true || /\sedit\s/.test(command.text));
  const followsDirectly = command !== undefined && partsBefore(parts, index)[0]?.kind !== 'prose';

  if (/^ya?ml$/.test(code.language) || looksLikeYaml(code.text)) {
    const printsYaml = command !== undefined && (PRINTS_OBJECTS.test(command.text) || /(?:^|\s)cat [^<>]+$/.test(command.text));
    const isExpected = printsYaml && (followsDirectly || isAnnounced);
    return !isEditor && (isExpected || isFromCluster(code.text) || (code.isPrinted && !isWholeManifest(code.text)));
  }

  const isText = isPlainLanguage(code.language) || isShellLanguage(code.language);
  const isTable = looksPrinted(code.text.split('\n', 1).join());
  return code.isPrinted || (!isEditor && (isAnnounced || followsDirectly || (isText && isTable)));
}

function reasonOf({ text, language }: Code): UnusedReason {
  if (isWholeManifest(text)) return 'noName';
  if (text.startsWith('#!')) return 'script';
  return /^(?:ya?ml|diff)$/.test(language) || looksLikeYaml(text) ? 'fragment' : 'shown';
}

function namelessPart(place: Place): Listing | Unused {
  const { line, text, aside } = place.code;
  if (isOutput(place)) return { kind: 'listing', role: 'output', line, text };
  return { kind: 'unused', reason: aside ?? reasonOf(place.code), line, text };
}

/**
 * Example: "Save this as `pod.yaml`" and a YAML block become that sentence and a file. After `vi pod.yaml`, the same block is the file
 * too, and the command is not used, because nothing is left to type. A file may be named by a command of the next slide.
 */
export function withFiles(parts: readonly Draft[]): readonly ClassedDraft[] {
  const written = new Set<string>();
  const isNew = (path: string): boolean => !written.has(baseName(path));
  const openers = new Set<Draft | undefined>();
  /** The files that the sheet shows only after the command that applies them. */
  const lateFiles = new Map<Draft, SheetFile>();

  const classed = parts.map((part, index): ClassedDraft => {
    if (part.kind === 'command') for (const path of writtenBy(part.text)) written.add(baseName(path));
    if (part.kind !== 'code') return part;

    const place = { code: part, parts, index, isNew };
    const named = fileNameOf(place);
    // A printed object is no file, whichever file the next command applies.
    if (!named || (!named.isOpened && isPrintedObject(place, named.name))) return namelessPart(place);

    const file: SheetFile = { kind: 'file', line: part.line, name: named.name, text: `${part.text}\n` };
    if (part.aside) return offered(file, part.aside);

    const before = beyondProse(partsBefore(parts, index));
    const isApplied = before?.kind === 'command' && isApplying(before.text) && pathsIn(before.text).includes(file.name);
    if (isApplied && isNew(file.name)) lateFiles.set(before, file);
    if (named.isOpened) openers.add(before);
    written.add(baseName(named.name));
    return file;
  });

  const moved = new Set<Draft>(lateFiles.values());
  return classed.flatMap((part): readonly ClassedDraft[] => {
    if (part.kind !== 'command') return moved.has(part) ? [] : [part];
    return [lateFiles.get(part) ?? [], openers.has(part) ? offered(part, 'opensFile') : part].flat();
  });
}

function isPrintedObject(place: Place, name: string): boolean {
  const isNamedByText = (leadOf(place.parts, place.index) + place.code.info + place.code.text.split('\n', 1).join()).includes(
    baseName(name),
  );
  return isWholeManifest(place.code.text) && !isNamedByText && isOutput(place);
}
