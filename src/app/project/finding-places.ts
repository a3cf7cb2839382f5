// Finds the file that a field was applied from.
import type { FieldLocation } from '#lib/yaml/locate-field.ts';
import type { FieldName, Finding } from '#protocol/diagnosis.ts';
import type { CommandLine, FileText, SessionInput } from '#protocol/index.ts';
import { folderOf, pathFrom } from './paths.ts';
import { filesOfKustomization } from './references.ts';
import { isKustomization } from './roles.ts';
import type { ApplyTarget } from './targets.ts';
import { locateFieldName } from '#app/scenes/findings/fields.ts';

export interface FilePlace<File extends FileText> {
  readonly file: File;
  readonly range: FieldLocation;
  /** The field with the name and namespace that its object has before a kustomization changes them. */
  readonly written: FieldName;
}

const isKustomizeFlag = (arg: string): boolean => arg === '-k' || arg === '--kustomize';

/** The terminal gives `-k` every file, those of other overlays too. */
function filesRead({ input }: SessionInput): readonly FileText[] {
  if (input.type !== 'kubectl' || input.program === 'helm') return [];
  const flag = input.args.findIndex(isKustomizeFlag);
  return flag < 0 ? input.files : filesOfKustomization(pathFrom('', input.args[flag + 1] ?? ''), input.files);
}

/** Keeps the files that a command has read, the most recently read first. */
export function appliedFiles<File extends FileText>(files: readonly File[], inputs: readonly SessionInput[]): readonly File[] {
  const byName = new Map(files.map((file) => [file.name, file]));
  const read = inputs.flatMap(filesRead).toReversed();
  return [...new Set(read.flatMap(({ name, text }) => byName.get(name) ?? files.find((file) => file.text === text) ?? []))];
}

/** Returns a file that has been edited since a command last read it. */
export function editedFile<File extends FileText>(files: readonly File[], inputs: readonly SessionInput[]): File | undefined {
  const readTexts = new Map(inputs.flatMap(filesRead).map(({ name, text }) => [name, text]));
  return files.find(({ name, text }) => (readTexts.get(name) ?? text) !== text);
}

/** Returns the name and the tag of the image at fault, which a kustomization has apart. Of an image that was pulled, only the tag is known. */
function partsOfImage({ symptom, fields: [field] }: Pick<Finding, 'symptom' | 'fields'>, podTag: string): readonly string[] {
  if (symptom && 'image' in symptom.params) return symptom.params.image.split(':');

  // A file need not write the default tag.
  return field?.path.endsWith('.image') && !field.source && podTag !== 'latest' ? [podTag] : [];
}

/**
 * Whether a finding is about an image that no applied file has named, as after `kubectl set image`. The file's own image is then not at fault.
 * @param podTag the image tag of a pod that shows the finding
 */
export function isAboutOtherImage(finding: Pick<Finding, 'symptom' | 'fields'>, inputs: readonly SessionInput[], podTag = ''): boolean {
  const isNamed = (part: string): boolean => inputs.flatMap(filesRead).some(({ text }) => text.includes(part));
  return !partsOfImage(finding, podTag).every(isNamed);
}

/** Undoes `namePrefix` and `nameSuffix`, overlay by overlay. With the prefix `dev-`, `dev-api` gives `dev-api` and `api`. */
function namesBefore(name: string, kustomizations: readonly FileText[]): readonly string[] {
  const names = new Set([name]);
  for (const { text } of kustomizations) {
    const valueOf = (key: string): string => new RegExp(String.raw`^${key}: *["']?([\w.-]+)`, 'm').exec(text)?.[1] ?? '';
    const [prefix, suffix] = [valueOf('namePrefix'), valueOf('nameSuffix')];
    const renamed = [...names].filter((each) => each.startsWith(prefix) && each.endsWith(suffix));
    for (const each of renamed) names.add(each.slice(prefix.length, each.length - suffix.length));
  }
  return [...names];
}

function* placesOf<File extends FileText>(field: FieldName, files: readonly File[]): Generator<FilePlace<File>, undefined> {
  for (const file of files) {
    const range = file.text.includes(field.kind) ? locateFieldName(file.text, field) : undefined;
    if (range) yield { file, range, written: field };
  }
}

/** Finds a field in the first of the files that has its object. After a kustomization, that may be a patch or else the base. */
export function findInFiles<File extends FileText>(field: FieldName, files: readonly File[]): FilePlace<File> | undefined {
  const kustomizations = files.filter(({ name }) => isKustomization(name));
  if (kustomizations.length === 0) return placesOf(field, files).next().value;

  const isMoved = kustomizations.some(({ text }) => /^namespace:/m.test(text));
  const namespace = isMoved ? '' : field.namespace;
  const places = namesBefore(field.name, kustomizations).flatMap((name) => [...placesOf({ ...field, namespace, name }, files)]);
  return places.find(({ range }) => range.exact) ?? places.at(-1);
}

/** Returns the latest `kubectl apply` that has read a file, if all its files are still open. */
export function lastApplyOf<File extends FileText>(
  { name }: FileText,
  open: readonly File[],
  inputs: readonly SessionInput[],
): ApplyTarget<File> | undefined {
  const isApply = ({ input }: SessionInput): boolean =>
    input.type === 'kubectl' && input.args.includes('apply') && !input.args.some((arg) => arg.startsWith('--dry-run'));
  const given = inputs.findLast((each) => isApply(each) && filesRead(each).some((file) => file.name === name));
  if (given?.input.type !== 'kubectl') return undefined;

  const { args } = given.input;
  const read = filesRead(given);
  const files = read.flatMap((file) => open.find((each) => each.name === file.name) ?? []);
  return files.length === read.length ? { folder: folderOf(name), flags: args.toSpliced(args.indexOf('apply'), 1), files } : undefined;
}

/** Returns the command that applies an edited file, if a kustomization has last applied it. */
export function kustomizedApplyOf(
  edited: FileText,
  open: readonly FileText[],
  inputs: readonly SessionInput[],
): Pick<CommandLine, 'args' | 'files'> | undefined {
  const target = lastApplyOf(edited, open, inputs);
  if (!target?.flags.some(isKustomizeFlag)) return undefined;

  const files = target.files.map(({ name, text }) => ({ name, text: name === edited.name ? edited.text : text }));
  return { args: ['apply', ...target.flags], files };
}

/** Whether a value has the prefix or suffix that a kustomization gives to names. In the base, it would be wrong for other overlays. */
export function hasNameAffix(value: string, applied: Pick<FieldName, 'name'>, written: Pick<FieldName, 'name'>): boolean {
  return applied.name.split(written.name).some((affix) => affix !== '' && value.includes(affix));
}
