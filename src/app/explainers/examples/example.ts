// An example: a ready file, or a ready cluster. The build compiles it from content/.
import type { Language } from '#app/i18n/index.ts';
import type { Text } from '#app/lessons/lesson.ts';
import type { FileText, UserInput, WorldConfig } from '#protocol/index.ts';
import type { ExplainerId } from '../contents.ts';

/** The subjects in the order of the list. Each has a file of its name in content/. */
export const EXAMPLE_SUBJECTS = ['basics', 'networking', 'health', 'storage', 'workloads', 'scheduling', 'api'] as const;

export type ExampleSubject = (typeof EXAMPLE_SUBJECTS)[number];

/** The result that the tests require of an example. */
export interface Expectation {
  /** The id of a file that has to be applied first, such as a controller's. */
  readonly after?: string | undefined;
  /** The first Apply is partly refused, and the second succeeds. */
  readonly twice?: boolean | undefined;
  /** The example demonstrates a fault, so the diagnosis finds exactly one problem. */
  readonly problem?: boolean | undefined;
  /** For each node, the plugin that rejects the pod, or else `feasible` or `chosen`. */
  readonly verdicts?: readonly string[] | undefined;
  /** The pods that are preempted, as `namespace/name`. */
  readonly victims?: readonly string[] | undefined;
}

interface CommonFields {
  /** It is unique within its kind. */
  readonly id: string;
  readonly subject: ExampleSubject;
  readonly title: Text;
  /** The instructions for trying the example. */
  readonly about: Text;
  /** The topic of the Learn page that lists it. */
  readonly topic: ExplainerId;
  /** The file that the editor shows. Its comments differ by language. */
  readonly file: Readonly<Record<Language, FileText>>;
  readonly expect: Expectation;
}

/** A file that opens among the user's own, and that the user applies. */
export interface FileExample extends CommonFields {
  readonly kind: 'file';
}

/** A new cluster in which the file has been applied. */
export interface ClusterExample extends CommonFields {
  readonly kind: 'cluster';
  readonly config: WorldConfig;
  /** The inputs that come before the file. */
  readonly setup: readonly UserInput[];
  /** The pod whose scheduling is shown, as `namespace/name`. */
  readonly pod: string;
}

export type Example = FileExample | ClusterExample;

export type ExampleKind = Example['kind'];

const LINK_PARAMETERS: Readonly<Record<ExampleKind, string>> = { file: 'sample', cluster: 'scenario' };

/** Returns the parameters of the link that opens an example, such as `{ sample: 'probes' }`. */
export function linkParametersOf({ kind, id }: Pick<Example, 'kind' | 'id'>): Readonly<Record<string, string>> {
  return { [LINK_PARAMETERS[kind]]: id };
}

/** Returns all inputs that make a ready cluster. The last one applies its file. */
export function clusterInputsOf({ setup, file }: ClusterExample, language: Language): readonly UserInput[] {
  return [...setup, { type: 'kubectl', args: ['apply', '-f', file[language].name], files: [file[language]] }];
}
