// Offers `kubectl apply` where a sheet goes on as if a file had been applied, and has no command for that.
import { baseName } from '#lib/shell/paths.ts';
import type { SheetFile, Unused } from '../sheet.ts';
import { type Draft, type Sentence, commandIn, instructionsIn, partsAfter, partsWithin, shortened } from './drafts.ts';
import type { ClassedDraft } from './files.ts';
import { applyCommand, fileOpenedBy, isApplying, isManifestName, isSameFile, knownPaths, namesIn, pathsIn } from './manifests.ts';
import { APPLIES, MENTIONS_FILE } from './phrases.ts';

const APPLIES_IT = /apply (?:it|them|this|that|(?:the|your) changes?)\b/i;
const PREPARES = /^(?:cd|git|mkdir|ls) /;

const commandsIn = (parts: readonly Draft[]): readonly string[] => parts.flatMap((part) => commandIn(part)?.text ?? []);

/** Whether a command applies a folder, a kustomization or a chart, which takes files along without naming them. */
export function appliesFolder(command: string): boolean {
  return (isApplying(command) && pathsIn(command).length === 0 && !command.includes('-f -')) || /^helm (?:install|upgrade)/.test(command);
}

/** Whether the commands after a sentence do what it says. `names` are the files that it names. */
function isDoneBy(commands: readonly string[], names: readonly string[]): boolean {
  const first = commands.find((command) => !fileOpenedBy(command) && !PREPARES.test(command)) ?? '';
  if (appliesFolder(first)) return true;

  const paths = commands.flatMap(pathsIn);
  return names.length === 0 ? isApplying(first) : names.every((name) => paths.some((path) => isSameFile(path, name)));
}

/** Returns the files that a sentence names, or undefined if it leaves nothing for the reader to apply. */
function namesToApply({ text }: Sentence, parts: readonly Draft[], index: number): readonly string[] | undefined {
  const names = namesIn(text).filter(isManifestName);
  const isAboutFile = names.length > 0 || MENTIONS_FILE.test(text) || APPLIES_IT.test(text);
  // A command in the sentence, and a manifest without a name after it, are offered themselves.
  const [next] = partsAfter(parts, index);
  const isOffered = text.includes('kubectl apply') || (next?.kind === 'unused' && next.reason === 'noName');

  if (!APPLIES.test(text) || !isAboutFile || isOffered) return undefined;
  return isDoneBy(commandsIn(partsWithin(parts, index)), names) ? undefined : names;
}

function withSentenceOffers(parts: readonly ClassedDraft[]): readonly ClassedDraft[] {
  const known = knownPaths(parts);
  let lastFiles: readonly string[] = [];

  const offerFor = (sentence: Sentence, index: number): readonly Unused[] => {
    const named = namesToApply(sentence, parts, index);
    if (!named) return [];

    // A file that follows the sentence gets an offer of its own, once it has been written.
    const [next] = partsAfter(parts, index);
    const isNext = (name: string): boolean => next?.kind === 'file' && (named.length === 0 || isSameFile(next.name, name));
    const names = (named.length > 0 ? named : lastFiles).filter((name) => !isNext(name));

    const offer = names.map((name) => applyCommand(sentence.line, known.get(baseName(name)) ?? name));
    return [{ kind: 'unused', reason: 'applySentence', line: sentence.line, text: shortened(sentence.text), offer }];
  };

  return parts.flatMap((part, index) => {
    const offers = instructionsIn(part).flatMap((sentence) => offerFor(sentence, index));
    const names = part.kind === 'file' ? [part.name] : part.kind === 'command' ? namesIn(part.text) : [];
    if (names.some(isManifestName)) lastFiles = names.filter(isManifestName);
    return [part, ...offers];
  });
}

function offerToApply({ name, line }: SheetFile): Unused {
  const command = applyCommand(line, name);
  return { kind: 'unused', reason: 'notApplied', line, text: command.text, offer: [command] };
}

/** Adds an offer after each sentence such as "Apply the file", and after each manifest that no command or offer uses. */
export function withApplyOffers(read: readonly ClassedDraft[]): readonly ClassedDraft[] {
  const parts = withSentenceOffers(read);
  const commands = commandsIn(parts.flatMap((part): readonly Draft[] => (part.kind === 'unused' ? (part.offer ?? []) : [part])));
  if (commands.some(appliesFolder)) return parts;

  const used = new Set(commands.flatMap((command) => (fileOpenedBy(command) ? [] : namesIn(command).map(baseName))));
  const isLeftOver = ({ name, text }: SheetFile): boolean =>
    isManifestName(name) && /^kind: (?!Kustomization|Cluster$)/m.test(text) && !used.has(baseName(name));
  return parts.flatMap((part): readonly ClassedDraft[] => (part.kind === 'file' && isLeftOver(part) ? [part, offerToApply(part)] : [part]));
}
