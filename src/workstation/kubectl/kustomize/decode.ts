// Checks the shape of a kustomization, with the messages of kubectl 1.36.
import { IS_NOT_SIMULATED } from '#lib/kubernetes/messages/phrases.ts';
import type { JsonObject } from '#lib/base/json.ts';
import { type Mismatch, unmarshal } from '#lib/go/unmarshal.ts';
import { KUSTOMIZATION } from '#lib/go/types/kustomization.ts';
import { KubectlError } from '../errors.ts';
import type { FileText } from '../messages.ts';
import { errorOf, parseSettings, problemAtPath } from '../settings-file.ts';

const CONTEXT = 'invalid Kustomization: ';

/** The other fields that kustomize accepts. */
const UNSUPPORTED_FIELDS = new Set([
  'buildMetadata',
  'components',
  'configurations',
  'crds',
  'generators',
  'helmCharts',
  'helmGlobals',
  'openapi',
  'sortOptions',
  'transformers',
  'validators',
  'vars',
]);

function messageOf({ path, fault, found, type }: Mismatch): string {
  const last = path.at(-1);
  if ('known' in fault) return `json: unknown field ${JSON.stringify(last)}`;
  if (last === undefined) return `json: cannot unmarshal ${found} into Go value of type ${type}`;
  return `json: cannot unmarshal ${found} into ${typeof last === 'string' ? 'Go struct field ' : ''}Kustomization.${path.join('.')} of type ${type}`;
}

/** Throws KubectlError. */
export function decodeKustomization(file: FileText): JsonObject {
  const document = parseSettings(file, CONTEXT);
  if (document === null) throw errorOf(problemAtPath(file, [], 'kustomization.yaml is empty'));

  const { value, mismatches } = unmarshal(document, KUSTOMIZATION, { ignoresCase: true });
  const [first] = mismatches;
  if (!first) return value as JsonObject;

  const field = first.path.join('.');
  if (UNSUPPORTED_FIELDS.has(field))
    throw new KubectlError(
      `the field "${field}" of a kustomization ${IS_NOT_SIMULATED}. Build it with a real kustomize, and apply the result.`,
    );
  throw errorOf(problemAtPath(file, first.path, CONTEXT + messageOf(first), first.fault));
}
