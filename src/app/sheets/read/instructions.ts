// Accounts for each sentence that tells the reader to edit or apply a file. A clear edit is a step, and anything else is offered.
import { baseName } from '#lib/shell/paths.ts';
import type { Command, SheetFile, Unused } from '../sheet.ts';
import { type Draft, type Sentence, beyondProse, commandAt, commandIn, commentWords, leadOf, partsAfter, partsWithin } from './drafts.ts';
import type { ClassedDraft } from './files.ts';
import { applyCommand, fileOpenedBy, isApplying, isManifestName, isSameFile, namesIn, pathsIn, writtenBy } from './manifests.ts';

/** The words after which a verb is an instruction, and not a description. */
const BEFORE_VERB = String.raw`(?:^|[,;:] |\b(?:and|then|now|please|first|next|finally|just|to|let['’]?s|let us|we|you|must|should|can|will|['’]ll) )`;
const instructionWith = (verbs: string, chinese: string): RegExp => new RegExp(String.raw`${BEFORE_VERB}(?:${verbs})\b|${chinese}`, 'i');

const EDITS = instructionWith(
  'edit|modify|change|uncomment|comment out|(?:copy|delete) (?:all |the )+(?:contents?|lines?)|make (?:\\w+ ){1,2}changes?',
  '修改|编辑|更改|改为|改成',
);
/** These may also describe what the next command does, as in "update the Deployment". */
const MAY_EDIT = instructionWith(
  'update|add|append|insert|replace|remove|set|increase|decrease|adjust|fix',
  '添加|增加|加上|加入|更新|替换|去掉|调整',
);
const APPLIES = instructionWith(
  'apply|re-?apply|deploy|redeploy',
  '(?:重新|再次|然后|并)(?:应用|部署)|应用(?:该|此|这|上|一下|配置|文件|清单)|(?:应用|部署)[^，。]{0,30}\\.ya?ml|apply',
);
const NEGATED =
  /\b(?:not|never|without|no need to) (?:\w+ ){0,2}(?:edit|modify|change|apply)|n['’]t (?:\w+ ){0,2}(?:edit|modify|change|apply)|(?:不要|不用|无需|不需要|不能)(?:修改|编辑|更改)/i;
/** Chinese verbs have no imperative form. These words show that a sentence only speaks about a change. */
const DESCRIBES_CHANGE = /(?:有|不可|临时)(?:修改|更改)|(?:修改|更改)(?:的|了|后的|方式)|(?:修改|更改)[^，。]{0,12}会/;
const MENTIONS_FILE = /\b(?:files?|manifests?|ya?ml)\b|文件|清单|yaml/i;
const KUBECTL_EDIT = /^(?:\w+=\S+ )?(?:kubectl|k)\b[^|\n]* edit /;
/** A command that makes a change by itself. */
const MAKES_CHANGE = /^(?:sudo )?(?:sed|vim?|nano|code|yq|cat *[<>]|echo)\b|\s(?:edit|patch|set|scale|label|annotate|taint) |<</;
const SENTENCE_MAX = 300;

const isFragment = (part: Draft | undefined): part is Unused => part?.kind === 'unused' && part.reason === 'fragment';

const shortened = (text: string): string => (text.length > SENTENCE_MAX ? `${text.slice(0, SENTENCE_MAX)}…` : text);

function sentencesOf(part: ClassedDraft): readonly Sentence[] {
  if (part.kind === 'prose') return part.sentences;
  return part.kind === 'unused' && part.reason === 'comment' ? [{ line: part.line, text: commentWords(part.text) }] : [];
}

/** What follows an instruction. */
interface Sequel {
  /** The lines that the author shows. */
  readonly fragment: Unused | undefined;
  /** The next command or file. */
  readonly step: Command | SheetFile | undefined;
}

class InstructionReader {
  private readonly parts: readonly ClassedDraft[];
  /** The paths of the files that the sheet gives, writes or applies anywhere. */
  private readonly known = new Map<string, string>();
  /** The base names of the files that have been applied, and not changed since. */
  private readonly applied = new Set<string>();
  /** The base names of the files that a command applies, or that a sentence is offered for. */
  private readonly accounted = new Set<string>();
  private readonly excerpts = new Set<Draft>();
  /** A command applies a folder or a kustomization, which takes files along without naming them. */
  private readonly appliesFolders: boolean;
  private lastFile: string | undefined;

  constructor(parts: readonly ClassedDraft[]) {
    this.parts = parts;
    const commands = parts.flatMap((part) => commandIn(part)?.text ?? []);
    const paths = [
      ...commands.flatMap((text) => [...pathsIn(text), ...writtenBy(text)]),
      ...parts.flatMap((part) => (part.kind === 'file' ? part.name : [])),
    ];
    for (const path of paths) if (!path.includes('://')) this.known.set(baseName(path), path);
    for (const name of commands.filter((text) => !fileOpenedBy(text)).flatMap(namesIn)) this.accounted.add(baseName(name));
    this.appliesFolders = commands.some(
      (text) => (isApplying(text) && pathsIn(text).length === 0 && !/-f -/.test(text)) || /^helm (?:install|upgrade)/.test(text),
    );
  }

  read(): readonly ClassedDraft[] {
    const read = this.parts.flatMap((part, index) => this.partsFor(part, index));
    return read.flatMap((part): readonly ClassedDraft[] => (part.kind === 'file' ? [part, ...this.offerToApply(part)] : [part]));
  }

  private partsFor(part: ClassedDraft, index: number): readonly ClassedDraft[] {
    if (part.kind === 'file') this.noteChanged(part.name);
    if (part.kind === 'command') return [this.withEdit(part, index)];
    if (isFragment(part) && this.excerpts.has(part)) return [{ kind: 'listing', role: 'excerpt', line: part.line, text: part.text }];

    const sentences = sentencesOf(part).filter(({ text }) => !NEGATED.test(text) && !DESCRIBES_CHANGE.test(text));
    if (sentences.length === 0) return [part];

    const following = partsAfter(this.parts, index);
    const [next] = following;
    const step = following.find((each) => each.kind === 'command' || each.kind === 'file');
    const sequel = { fragment: isFragment(next) ? next : undefined, step };
    // Comments are never steps, and neither is the text of another tab.
    const mayBeStep = part.kind === 'prose' && part.aside === undefined;
    return [part, ...this.editsIn(sentences, sequel, mayBeStep), ...this.appliesIn(sentences, index)];
  }

  private noteChanged(name: string): void {
    this.applied.delete(baseName(name));
    if (isManifestName(name)) this.lastFile = name;
  }

  /** Marks a command that opens the editor, and notes which files any other has used. */
  private withEdit(command: Command, index: number): Command {
    const opened = fileOpenedBy(command.text);
    for (const name of MAKES_CHANGE.test(command.text) ? namesIn(command.text) : writtenBy(command.text)) this.noteChanged(name);
    for (const path of isApplying(command.text) ? pathsIn(command.text) : []) {
      this.applied.add(baseName(path));
      this.lastFile = path.includes('://') ? this.lastFile : path;
    }
    if (!opened?.isEditor && !KUBECTL_EDIT.test(command.text)) return command;

    const following = partsAfter(this.parts, index);
    const fragment = beyondProse(following);
    if (isFragment(fragment)) this.excerpts.add(fragment);

    const after =
      following[0]?.kind === 'prose' ? following[0].sentences.find(({ text }) => EDITS.test(text) || MAY_EDIT.test(text)) : undefined;
    const instruction = shortened(after?.text ?? leadOf(this.parts, index));
    return { ...command, edit: { instruction, excerpt: isFragment(fragment) ? fragment.text : '' } };
  }

  /** Returns one part for each file that the sentences have the reader change. */
  private editsIn(sentences: readonly Sentence[], sequel: Sequel, mayBeStep: boolean): readonly (Command | Unused)[] {
    const edits = new Map<string | undefined, Command | Unused>();
    let mentioned: string | undefined;

    for (const sentence of sentences) {
      mentioned = namesIn(sentence.text).at(-1) ?? mentioned;
      const target = this.targetOf(sentence.text, mentioned, sequel);
      if (!target) continue;

      const earlier = commandIn(edits.get(target.name));
      const instruction = shortened([earlier?.edit?.instruction, sentence.text].join(' ').trim());
      const line = earlier?.line ?? sentence.line;
      const step = target.name === undefined ? undefined : editStep(line, target.name, instruction, sequel.fragment?.text ?? '');
      const isStep = step !== undefined && mayBeStep && (target.isCertain || edits.get(target.name)?.kind === 'command');
      edits.set(
        target.name,
        isStep ? step : { kind: 'unused', reason: 'editSentence', line, text: instruction, offer: step ? [step] : [] },
      );
    }

    for (const [name, { kind }] of edits) if (name !== undefined && kind === 'command') this.noteChanged(name);
    if (sequel.fragment && [...edits.values()].some(({ kind }) => kind === 'command')) this.excerpts.add(sequel.fragment);
    return [...edits.values()];
  }

  /** Returns the file that a sentence has the reader change, or undefined if it asks for no edit that is left to the reader. */
  private targetOf(text: string, mentioned: string | undefined, { fragment, step }: Sequel): Target | undefined {
    const isEdit = EDITS.test(text);
    if (!isEdit && !MAY_EDIT.test(text)) return undefined;

    const isDoneByStep = step !== undefined && (step.kind === 'file' ? !fragment : MAKES_CHANGE.test(step.text));
    const isOfOtherFile = mentioned !== undefined && step?.kind === 'file' && !isSameFile(step.name, mentioned);
    if ((isDoneByStep && !isOfOtherFile) || (fragment && this.excerpts.has(fragment))) return undefined;

    const nextPaths = step?.kind === 'command' && isApplying(step.text) ? pathsIn(step.text) : [];
    // Applying a file again would change nothing, unless the reader edits it.
    const reapplied = nextPaths.find((path) => this.applied.has(baseName(path)));
    const isInFile =
      isEdit || fragment !== undefined || /\b(?:in|to|of|from) (?:the |your )?(?:file )?\S+\.\w+|\.\w+ ?(?:文件)?[中里]/.test(text);

    if (mentioned !== undefined && (isInFile || reapplied !== undefined)) {
      const known = this.known.get(baseName(mentioned));
      return { name: known ?? mentioned, isCertain: known !== undefined };
    }
    if (reapplied !== undefined) return { name: reapplied, isCertain: true };
    if (fragment === undefined && !(MENTIONS_FILE.test(text) && (isEdit || nextPaths.length === 0))) return undefined;

    const [nextPath] = nextPaths.filter((path) => !path.includes('://'));
    return { name: nextPath ?? this.lastFile, isCertain: isEdit && fragment !== undefined && nextPath !== undefined };
  }

  /** Offers the command for "Apply the file", if the sheet does not go on to give one. */
  private appliesIn(sentences: readonly Sentence[], index: number): readonly Unused[] {
    const upcoming = partsWithin(this.parts, index);
    const commands = upcoming.flatMap((part) => commandIn(part) ?? []);
    const firstCommand = commands.find(({ text }) => !fileOpenedBy(text) && !/^(?:cd|git|mkdir|ls) /.test(text))?.text ?? '';
    const isGiven = (name: string): boolean => commands.some(({ text }) => pathsIn(text).some((path) => isSameFile(path, name)));

    return sentences.flatMap(({ line, text }): readonly Unused[] => {
      const named = namesIn(text).filter(isManifestName);
      const isAboutFile = named.length > 0 || MENTIONS_FILE.test(text) || /apply (?:it|them|this|that|(?:the|your) changes?)\b/i.test(text);
      const isGivenNext =
        named.length > 0
          ? named.every(isGiven) || (isApplying(firstCommand) && pathsIn(firstCommand).length === 0)
          : isApplying(firstCommand);
      if (!APPLIES.test(text) || !isAboutFile || isGivenNext || /^helm /.test(firstCommand) || /kubectl apply/.test(text)) return [];

      const [shown] = partsAfter(this.parts, index);
      if (shown?.kind === 'unused' && shown.reason === 'noName') return [];

      const implied = shown?.kind === 'file' ? undefined : this.lastFile;
      const names = named.length > 0 ? named.map((name) => this.known.get(baseName(name)) ?? name) : implied === undefined ? [] : [implied];
      // A file that follows the sentence gets an offer of its own, once it has been written.
      const ready = names.filter((name) => !(shown?.kind === 'file' && isSameFile(shown.name, name)));
      for (const name of ready) this.accounted.add(baseName(name));
      return [
        { kind: 'unused', reason: 'applySentence', line, text: shortened(text), offer: ready.map((name) => applyCommand(line, name)) },
      ];
    });
  }

  private offerToApply({ name, line, text }: SheetFile): readonly Unused[] {
    const isManifest = isManifestName(name) && /^kind: (?!Kustomization|Cluster$)/m.test(text);
    if (!isManifest || this.appliesFolders || this.accounted.has(baseName(name))) return [];

    const command = applyCommand(line, name);
    return [{ kind: 'unused', reason: 'notApplied', line, text: command.text, offer: [command] }];
  }
}

interface Target {
  /** Undefined if the sheet has not had a file so far. */
  readonly name: string | undefined;
  readonly isCertain: boolean;
}

function editStep(line: number, name: string, instruction: string, excerpt: string): Command {
  return { ...commandAt(line, `vi ${name}`), isImplied: true, edit: { instruction, excerpt, name } };
}

export const withInstructions = (parts: readonly ClassedDraft[]): readonly ClassedDraft[] => new InstructionReader(parts).read();
