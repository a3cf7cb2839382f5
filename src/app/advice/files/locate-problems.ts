// Finds the problems that kubectl reports in the files that it read.
import type { TextRange } from '#lib/base/text-range.ts';
import { nameForKubectl } from '#app/project/targets.ts';
import type { ValueType } from '#lib/yaml/invalid-values.ts';
import type { FieldProblem, FileText } from '#protocol/index.ts';

type FileWithId = FileText & { readonly id: string };

export interface LocatedProblem {
  readonly problem: FieldProblem;
  /** Absent if the problem concerns no single file. */
  readonly fileId?: string;
  /** Absent if the problem cannot be located in the file. */
  readonly range?: TextRange;
  /** The object's kind, if it was refused only because its operator is not simulated. */
  readonly unsimulatedKind?: string | undefined;
}

const UNKNOWN = /unknown field "(.+?)"/;

/** These errors name no field, but only the type that a value should have. */
const UNPLACED: readonly (readonly [message: RegExp, type: ValueType])[] = [
  [/quantities must match|unable to parse (?:numeric part of )?quantity/, 'quantity'],
  [/unrecognized type: int/, 'integer'],
  [/unrecognized type: string/, 'text'],
  [/cannot restore (?:map|struct)/, 'object'],
  [/cannot restore slice/, 'list'],
];

/** Admission refuses a pod for these missing objects without naming the field that refers to them. */
const REFERENCES: readonly (readonly [message: RegExp, field: string])[] = [
  [/no PriorityClass with name/, 'spec.priorityClassName'],
  [/serviceaccount "[^"]+" not found/, 'spec.serviceAccountName'],
  [/RuntimeClass "[^"]+" not found/, 'spec.runtimeClassName'],
];

const referringField = (message: string): string => REFERENCES.find(([pattern]) => pattern.test(message))?.[1] ?? '';

/**
 * Returns a problem's field path in the file. Adds the item of a List, replaces `patch` with the unknown field that the message names, and
 * accounts for CRD fields that were top-level in v1beta1 but are per version in v1.
 */
function pathOf({ item, field, message }: FieldProblem): string {
  const meant = field === 'patch' ? (UNKNOWN.exec(message)?.[1] ?? field) : field || referringField(message);
  return `${item === undefined ? '' : `items[${item}].`}${meant.replace(/^spec\.validation\./, 'spec.versions[0].schema.').replace('clusterIPs[0]', 'clusterIP')}`;
}

/** Further problems are only counted: a longer list is unreadable, and each one costs a search of the text. */
export const MAX_PROBLEMS = 40;

async function locateInFile(problem: FieldProblem, file: FileWithId): Promise<LocatedProblem> {
  const { locateField, locateInvalidValue } = await import('#lib/yaml/locate-field.ts');
  const { line, column } = problem;
  const given =
    line > 0 ? { startLine: line, startColumn: Math.max(1, column), endLine: line, endColumn: Math.max(1, column) + 1 } : undefined;
  const type = UNPLACED.find(([pattern]) => pattern.test(problem.message))?.[1];
  const invalid = type && locateInvalidValue(file.text, problem.document, type);
  const range = given ?? invalid ?? locateField(file.text, problem.document, pathOf(problem), UNKNOWN.test(problem.message));
  return { problem, fileId: file.id, ...(range && { range }) };
}

/** kubectl names only the folder of a kustomization, so the file is found by the object, such as `deployment.apps/web`. */
async function locateInKustomization(problem: FieldProblem, files: readonly FileWithId[]): Promise<LocatedProblem> {
  const [{ locateObjects }, { findInFiles }] = await Promise.all([
    import('#lib/yaml/locate-field.ts'),
    import('#app/project/finding-places.ts'),
  ]);
  const [, type, name = ''] = /^([^./]+).*\/(.+)$/.exec(problem.object) ?? [];
  const kind = files.flatMap(({ text }) => locateObjects(text)).find((object) => object.kind.toLowerCase() === type)?.kind ?? '';

  const found = findInFiles({ key: '', kind, namespace: '', name, path: pathOf(problem) }, files.toReversed());
  return found ? { problem, fileId: found.file.id, range: found.range } : { problem };
}

/** Locates the displayed problems. The YAML library loads on demand, because most responses have no problems. */
export function locateProblems(files: readonly FileWithId[], problems: readonly FieldProblem[]): Promise<readonly LocatedProblem[]> {
  const locate = async (problem: FieldProblem, index: number): Promise<LocatedProblem> => {
    const file = files.length === 1 ? files[0] : files.find(({ name }) => nameForKubectl(name) === problem.file);
    if (index >= MAX_PROBLEMS) return { problem, ...(file && { fileId: file.id }) };
    return file ? locateInFile(problem, file) : locateInKustomization(problem, files);
  };
  return Promise.all(problems.map(locate));
}
