// Checks the shape of a kubeconfig, with the messages of kubectl 1.36.
import type { JsonObject } from '#lib/base/json.ts';
import { type Mismatch, unmarshal } from '#lib/go/unmarshal.ts';
import { KUBECONFIG } from '#lib/go/types/kubeconfig.ts';
import type { FileText } from './messages.ts';
import { errorOf, parseSettings, problemAtPath } from './settings-file.ts';

const HEADER_TYPE = String.raw`struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }`;

function messageOf({ path, found, type, owner }: Mismatch): string {
  if (path.length === 0)
    return `couldn't get version/kind; json parse error: json: cannot unmarshal ${found} into Go value of type ${HEADER_TYPE}`;

  const field = [owner.replace('v1.', ''), ...path.filter((step) => typeof step === 'string')].join('.');
  return `json: cannot unmarshal ${found} into Go struct field ${field} of type ${type}`;
}

/** `path` names the file as the command does. Throws KubectlError. */
export function decodeKubeconfig(file: FileText, path: string, type = KUBECONFIG): JsonObject {
  const context = `error loading config file ${JSON.stringify(path)}: `;
  const { value, mismatches } = unmarshal(parseSettings(file, context), type);
  const content = value as JsonObject;

  const { kind = 'Config', apiVersion = 'v1' } = content;
  if (kind !== 'Config') {
    const message = `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)}`;
    throw errorOf(problemAtPath(file, ['kind'], context + message));
  }

  const wrong = mismatches.find(({ fault }) => 'expected' in fault);
  if (wrong) throw errorOf(problemAtPath(file, wrong.path, context + messageOf(wrong), wrong.fault));
  return content;
}
