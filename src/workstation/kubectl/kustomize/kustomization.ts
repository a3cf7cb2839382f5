// The supported fields of kustomization.yaml, and how it is loaded (models kustomize's api/types and loader).
import type { JsonObject } from '#sim/api/generated/types.ts';
import { KubectlError } from '../errors.ts';
import { parseManifest } from '../manifest.ts';
import { fileNamed, filesIn } from '../paths.ts';
import type { KustomizationDecoder, Shell } from '../shell.ts';

export type Pairs = Readonly<Record<string, string>>;
export interface Target {
  readonly group?: string;
  readonly version?: string;
  readonly kind?: string;
  readonly name?: string;
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly annotationSelector?: string;
}
export interface GeneratorOptions {
  readonly labels?: Pairs;
  readonly annotations?: Pairs;
  readonly disableNameSuffixHash?: boolean;
  readonly immutable?: boolean;
}
export interface Generator {
  readonly name?: string;
  readonly namespace?: string;
  readonly behavior?: string;
  readonly literals?: readonly string[];
  readonly files?: readonly string[];
  readonly envs?: readonly string[];
  readonly env?: string;
  readonly type?: string;
  readonly options?: GeneratorOptions;
}
export interface LabelRule {
  readonly pairs?: Pairs;
  readonly includeSelectors?: boolean;
  readonly includeTemplates?: boolean;
}
export interface ImageRule {
  readonly name?: string;
  readonly newName?: string;
  readonly newTag?: string | number;
  readonly digest?: string;
}
export interface PatchRule {
  readonly path?: string;
  readonly patch?: string;
  readonly target?: Target;
}
export interface FieldOptions {
  /** Splits the field on this delimiter and uses only the part at `index`. */
  readonly delimiter?: string;
  readonly index?: number;
  readonly create?: boolean;
}
export interface Replacement {
  readonly source?: Target & { readonly fieldPath?: string; readonly options?: FieldOptions };
  readonly targets?: readonly {
    readonly select?: Target;
    readonly reject?: readonly Target[];
    readonly fieldPaths?: readonly string[];
    readonly options?: FieldOptions;
  }[];
}

export interface Kustomization {
  readonly resources?: readonly string[];
  readonly bases?: readonly string[];
  readonly namespace?: string;
  readonly namePrefix?: string;
  readonly nameSuffix?: string;
  readonly commonLabels?: Pairs;
  readonly labels?: readonly LabelRule[];
  readonly commonAnnotations?: Pairs;
  readonly images?: readonly ImageRule[];
  readonly replicas?: readonly { readonly name?: string; readonly count?: number }[];
  readonly configMapGenerator?: readonly Generator[];
  readonly secretGenerator?: readonly Generator[];
  readonly generatorOptions?: GeneratorOptions;
  readonly patches?: readonly PatchRule[];
  readonly patchesStrategicMerge?: readonly string[];
  readonly patchesJson6902?: readonly PatchRule[];
  readonly replacements?: readonly Replacement[];
}

const NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const INSTEAD: Readonly<Record<string, string>> = {
  bases: 'resources',
  commonLabels: 'labels',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
};

/** Resolves a path such as `a/../b` in a directory. The result is relative to the working directory. */
export function joinPath(directory: string, path: string): string {
  const parts: string[] = [];
  for (const part of `${path.startsWith('/') ? '' : `${directory}/`}${path}`.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return parts.join('/');
}

const missingPath = (asked: string, path: string): string =>
  `evalsymlink failure on '${asked}' : lstat /${path}: no such file or directory`;

/** Reads a directory's kustomization, warning on stderr about deprecated fields. */
export function readKustomization(shell: Shell, directory: string, asked: string, decode: KustomizationDecoder): Kustomization {
  if (directory !== '' && !filesIn(shell, directory))
    throw new KubectlError(`must build at directory: not a valid directory: ${missingPath(asked, directory)}`);
  const file = NAMES.map((name) => fileNamed(shell, joinPath(directory, name))).find((found) => found !== undefined);
  if (!file)
    throw new KubectlError(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '/${directory}'`,
    );

  const object = decode(file);
  for (const [field, other] of Object.entries(INSTEAD))
    if (object[field] !== undefined)
      shell.printStderr(
        `# Warning: '${field}' is deprecated. Please use '${other}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.`,
      );
  return object as Kustomization;
}

/** Reads the objects from a file listed in a kustomization. */
export function readResources(shell: Shell, directory: string, path: string): readonly JsonObject[] {
  const place = joinPath(directory, path);
  const file = fileNamed(shell, place);
  const accumulationError = (why: string, rest: string): KubectlError =>
    new KubectlError(`accumulating resources: accumulation err='${why}': must build at directory: ${rest}`);
  if (!file) {
    const problem = missingPath(`/${place}`, place);
    throw accumulationError(`accumulating resources from '${path}': ${problem}`, `not a valid directory: ${problem}`);
  }
  if (directory !== '' && !place.startsWith(`${directory}/`))
    throw accumulationError(
      `accumulating resources from '${path}': security; file '/${place}' is not in or below '/${directory}'`,
      `'/${place}': file is not directory`,
    );
  const { documents, problems } = parseManifest(file, false, 'words');
  const [problem] = problems;
  if (problem) throw new KubectlError(problem.message.replace(/^error: /, ''), { problems: [{ ...problem, file: file.name }] });
  return documents.map(({ object }) => object);
}
