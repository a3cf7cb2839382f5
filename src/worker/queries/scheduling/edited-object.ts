// Reads a Pod or a Node that the user has edited.
import { documentOf } from '#lib/go/json.ts';
import { lineOfField } from '#lib/yaml/locate-field.ts';
import type { EditProblem } from '#protocol/index.ts';
import { decodeBody } from '#sim/api/decode-body.ts';
import { byKind } from '#sim/api/kinds/index.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { parseManifest } from '#workstation/kubectl/manifest.ts';
import { withoutKubectlPrefix } from './configuration.ts';

/**
 * Parses and validates an edited Pod or Node as the API server would. The identity and any omitted status fields come from `original`,
 * because the text shows only the fields that a user would edit.
 */
export function readObject(
  where: 'pod' | 'node',
  text: string,
  original: ApiObject | undefined,
  name: string,
  problems: EditProblem[],
): ApiObject | undefined {
  const problem = (field: string, message: string, line = 0): undefined => {
    problems.push({ where, name, field, message, line });
  };
  const {
    documents: [first],
    problems: [broken],
  } = parseManifest({ name, text });
  if (broken) return problem('', withoutKubectlPrefix(broken.message), broken.line);
  const kind = byKind('v1', where === 'pod' ? 'Pod' : 'Node');
  if (!first || !kind) return problem('', 'the text is empty');
  const decoded = decodeBody(
    { text, document: documentOf(first.object) },
    { group: kind.group, version: kind.version, kind: kind.kind, schema: kind.schema },
    'Strict',
  );
  if (!decoded.ok) return problem('', decoded.message);
  const object = kind.applyDefaults(withIdentity(decoded.object, original));
  const [refusal] = kind.validate(object);
  return refusal ? problem(refusal.path, refusal.message, lineOfField(text, refusal.path)) : object;
}

function withIdentity(edited: ApiObject, original: ApiObject | undefined): ApiObject {
  if (!original) return edited;
  const { labels, annotations } = edited.metadata ?? {};
  const status = { ...(Reflect.get(original, 'status') as object | undefined), ...(Reflect.get(edited, 'status') as object | undefined) };
  return { ...original, ...edited, metadata: { ...original.metadata, labels, ...(annotations && { annotations }) }, status } as ApiObject;
}
