// Reads a file that is not an API object, such as a kustomization, and locates its problems.
import type { Json } from '#lib/base/json.ts';
import { type Path, type ShapeFault, fieldPath } from '#lib/go/unmarshal.ts';
import { locateField } from '#lib/yaml/locate-field.ts';
import { formatProblem } from '#sim/api/yaml-problem.ts';
import { linesOf, parseYaml } from '#sim/api/yaml.ts';
import { type FieldProblem, KubectlError } from './errors.ts';
import type { FileText } from './messages.ts';

/** Blanks a leading `---`, which keeps the offsets. */
export const withoutStartMarker = (text: string): string => text.replace(/^((?:[ \t]*(?:#.*)?\r?\n)*)---(?=\s|$)/, '$1   ');

export function problemAtOffset({ name, text }: FileText, offset: number, message: string): FieldProblem {
  const { line, col } = linesOf(text).linePos(offset);
  return { file: name, document: 0, object: '', field: '', message, line, column: col };
}

export function problemAtPath({ name, text }: FileText, path: Path, message: string, shape?: ShapeFault): FieldProblem {
  const field = fieldPath(path);
  const { startLine = 1, startColumn = 1 } = locateField(text, 0, field, true) ?? {};
  return { file: name, document: 0, object: '', field, message, line: startLine, column: startColumn, ...(shape && { shape }) };
}

export const errorOf = (problem: FieldProblem): KubectlError => new KubectlError(problem.message, { problems: [problem] });

/** Parses the first document. Throws KubectlError, whose message begins with `context`. */
export function parseSettings(file: FileText, context: string): Json {
  const parsed = parseYaml(withoutStartMarker(file.text));
  if (!parsed.problem) return parsed.value;
  throw errorOf(problemAtOffset(file, parsed.problem.offset, context + formatProblem(file.text, parsed.problem)));
}
