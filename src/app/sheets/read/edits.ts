// Accounts for each sentence that tells the reader to edit a file. A clear one is a step, and any other is offered.
import { baseName } from '#lib/shell/paths.ts';
import type { Command, SheetFile, Unused } from '../sheet.ts';
import { type Draft, type Sentence, beyondProse, commandAt, commandIn, instructionsIn, leadOf, partsAfter, shortened } from './drafts.ts';
import type { ClassedDraft } from './files.ts';
import { fileOpenedBy, isApplying, isManifestName, knownPaths, namesIn, pathsIn, writtenBy } from './manifests.ts';
import { EDITS, MAY_EDIT, MENTIONS_FILE, WITHIN_FILE } from './phrases.ts';

const KUBECTL_EDIT = /^(?:\w+=\S+ )?(?:kubectl|k)\b[^|\n]* edit /;
/** A command that makes a change by itself. */
const MAKES_CHANGE = /^(?:sudo )?(?:sed|vim?|nano|code|yq|cat *[<>]|echo)\b|\s(?:edit|patch|set|scale|label|annotate|taint) |<</;

/** The code that follows a sentence in the sheet. */
interface Sequel {
  /** The lines of a file that the author shows. */
  readonly fragment: Unused | undefined;
  /** The next command or file. */
  readonly step: Command | SheetFile | undefined;
  /** No heading stands before that step. */
  readonly isInSameChapter: boolean;
}

/** The file that a sentence is about. */
interface Target {
  /** Undefined if the sheet has not had a file so far. */
  readonly name: string | undefined;
  readonly isCertain: boolean;
}

const isFragment = (part: Draft | undefined): part is Unused => part?.kind === 'unused' && part.reason === 'fragment';

const asksForEdit = ({ text }: Sentence): boolean => EDITS.test(text) || MAY_EDIT.test(text);

function sequelOf(following: readonly Draft[]): Sequel {
  const [next] = following;
  const step = following.find((part) => part.kind === 'command' || part.kind === 'file');
  const stop = following.find((part) => part === step || part.kind === 'heading');
  return { fragment: isFragment(next) ? next : undefined, step, isInSameChapter: stop === step };
}

/** Whether the next step makes the change, so that nothing is left to the reader. `mentioned` is the file that the text names. */
function isMadeByStep(mentioned: string | undefined, { fragment, step, isInSameChapter }: Sequel): boolean {
  if (!step || !isInSameChapter) return false;

  const isAboutFile = mentioned === undefined || (step.kind === 'file' ? step.name : step.text).includes(baseName(mentioned));
  return isAboutFile && (step.kind === 'file' ? !fragment : MAKES_CHANGE.test(step.text));
}

function editStep(line: number, name: string, instruction: string, excerpt: string): Command {
  return { ...commandAt(line, `vi ${name}`), isImplied: true, edit: { instruction, excerpt, name } };
}

class EditReader {
  private readonly parts: readonly ClassedDraft[];
  private readonly known: ReadonlyMap<string, string>;
  /** The base names of the files that have been applied, and not changed since. */
  private readonly applied = new Set<string>();
  /** The fragments that belong to an edit. */
  private readonly excerpts = new Set<Draft>();
  private lastFile: string | undefined;

  constructor(parts: readonly ClassedDraft[]) {
    this.parts = parts;
    this.known = knownPaths(parts);
  }

  /** Returns the parts that take the place of one. Call it for each part, in order. */
  partsFor(part: ClassedDraft, index: number): readonly ClassedDraft[] {
    if (part.kind === 'file') this.noteChanged(part.name);
    if (part.kind === 'command') {
      this.noteFilesOf(part);
      return [this.withEdit(part, index)];
    }
    if (isFragment(part) && this.excerpts.has(part)) return [{ kind: 'listing', role: 'excerpt', line: part.line, text: part.text }];

    // Comments are never steps, and neither is the text of another tab.
    const mayBeStep = part.kind === 'prose' && part.aside === undefined;
    return [part, ...this.editsIn(instructionsIn(part), sequelOf(partsAfter(this.parts, index)), mayBeStep)];
  }

  private noteChanged(name: string): void {
    this.applied.delete(baseName(name));
    if (isManifestName(name)) this.lastFile = name;
  }

  private noteFilesOf({ text }: Command): void {
    for (const name of MAKES_CHANGE.test(text) ? namesIn(text) : writtenBy(text)) this.noteChanged(name);
    if (!isApplying(text)) return;

    for (const path of pathsIn(text).filter((each) => !each.includes('://'))) {
      this.applied.add(baseName(path));
      this.lastFile = path;
    }
  }

  /** Gives a command that opens the editor the sentence and the lines that say what to change. */
  private withEdit(command: Command, index: number): Command {
    if (!fileOpenedBy(command.text)?.isEditor && !KUBECTL_EDIT.test(command.text)) return command;

    const following = partsAfter(this.parts, index);
    const fragment = beyondProse(following);
    if (isFragment(fragment)) this.excerpts.add(fragment);

    const sentenceAfter = following[0]?.kind === 'prose' ? following[0].sentences.find(asksForEdit) : undefined;
    const instruction = shortened(sentenceAfter?.text ?? leadOf(this.parts, index));
    return { ...command, edit: { instruction, excerpt: isFragment(fragment) ? fragment.text : '' } };
  }

  /** Returns one part for each file that the sentences have the reader change. */
  private editsIn(sentences: readonly Sentence[], sequel: Sequel, mayBeStep: boolean): readonly (Command | Unused)[] {
    const edits = new Map<string | undefined, Command | Unused>();
    let mentioned: string | undefined;

    for (const sentence of sentences) {
      mentioned = namesIn(sentence.text).at(-1) ?? mentioned;
      const target = asksForEdit(sentence) ? this.targetOf(sentence.text, mentioned, sequel) : undefined;
      if (!target) continue;

      // Several sentences about one file are one edit.
      const earlier = edits.get(target.name);
      const line = earlier?.line ?? sentence.line;
      const text = shortened([commandIn(earlier)?.edit?.instruction ?? earlier?.text, sentence.text].join(' ').trim());

      const step = target.name === undefined ? undefined : editStep(line, target.name, text, sequel.fragment?.text ?? '');
      const isStep = mayBeStep && (target.isCertain || earlier?.kind === 'command');
      edits.set(target.name, step && isStep ? step : { kind: 'unused', reason: 'editSentence', line, text, offer: step ? [step] : [] });
    }

    for (const [name, { kind }] of edits) {
      if (name === undefined || kind !== 'command') continue;
      this.noteChanged(name);
      if (sequel.fragment) this.excerpts.add(sequel.fragment);
    }
    return [...edits.values()];
  }

  /** Returns undefined if the sentence leaves no edit of a file to the reader. */
  private targetOf(text: string, mentioned: string | undefined, sequel: Sequel): Target | undefined {
    const { fragment, step } = sequel;
    if (isMadeByStep(mentioned, sequel) || (fragment && this.excerpts.has(fragment))) return undefined;

    const isClearEdit = EDITS.test(text);
    const nextPaths = step?.kind === 'command' && isApplying(step.text) ? pathsIn(step.text) : [];
    // Applying a file again would change nothing, unless the reader edits it.
    const reapplied = nextPaths.find((path) => this.applied.has(baseName(path)));

    const isAboutContent = isClearEdit || fragment !== undefined || reapplied !== undefined || WITHIN_FILE.test(text);
    if (mentioned !== undefined && isAboutContent) {
      const known = this.known.get(baseName(mentioned));
      return { name: known ?? mentioned, isCertain: known !== undefined };
    }
    if (reapplied !== undefined) return { name: reapplied, isCertain: true };

    // Before a command that applies a file, "update the manifest" only describes that command.
    const isAboutSomeFile = fragment !== undefined || (MENTIONS_FILE.test(text) && (isClearEdit || nextPaths.length === 0));
    if (!isAboutSomeFile) return undefined;

    const nextPath = nextPaths.find((path) => !path.includes('://'));
    return { name: nextPath ?? this.lastFile, isCertain: isClearEdit && fragment !== undefined && nextPath !== undefined };
  }
}

/** Example: "Change the image in `pod.yaml`" and two lines of YAML become the sentence, a step that opens the editor, and the lines. */
export function withEdits(parts: readonly ClassedDraft[]): readonly ClassedDraft[] {
  const reader = new EditReader(parts);
  return parts.flatMap((part, index) => reader.partsFor(part, index));
}
