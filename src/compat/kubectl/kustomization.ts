// Kustomizations before version 8. Only the names of their top-level fields are checked, so `newTag: 1.27` is accepted.
import type { JsonObject } from '#lib/base/json.ts';
import { KUSTOMIZATION } from '#lib/go/types/kustomization.ts';
import { KubectlError } from '#workstation/kubectl/errors.ts';
import { decodeKustomization } from '#workstation/kubectl/kustomize/decode.ts';
import { parseManifest } from '#workstation/kubectl/manifest.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import type { KustomizationDecoder } from '#workstation/kubectl/shell.ts';

function decodeUnchecked(file: FileText): JsonObject {
  const { documents, problems } = parseManifest(file, false, 'words');
  const object = documents[0]?.object;
  const unknown = Object.keys(object ?? {}).find((field) => !Object.hasOwn(KUSTOMIZATION.fields ?? {}, field));
  if (object && problems.length === 0 && unknown === undefined) return object;

  // The current decoder's error has a line. A file that it accepts must still be refused here.
  decodeKustomization(file);
  throw new KubectlError(`invalid Kustomization: ${problems[0]?.message ?? `json: unknown field "${unknown}"`}`, { problems });
}

/** A build that stumbles over a field's form is repeated with the checks, which name the field. */
export function buildUnchecked<Result>(build: (decode?: KustomizationDecoder) => Result): Result {
  try {
    return build(decodeUnchecked);
  } catch (error) {
    if (error instanceof TypeError) return build();
    throw error;
  }
}
