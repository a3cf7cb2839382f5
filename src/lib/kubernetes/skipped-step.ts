// A step of a README or a script that Wheelhouse refused or replaced. A failure that follows from it is not the user's mistake.

/** The kinds of thing that a step would have made on the user's computer or in the cluster. */
export type StepEffect =
  /** Compiled files for a Dockerfile to copy. */
  | 'buildOutput'
  | 'images'
  | 'files'
  | 'secrets'
  | 'objects'
  /** The objects of a chart, which are named after its release. */
  | 'release'
  | 'customResources'
  | 'ingress'
  | 'storage'
  /** The StorageClass that a local cluster has from the start. */
  | 'defaultClass'
  /** Nodes with the names and labels that a tool gives them. */
  | 'nodes'
  | 'nodeFiles'
  /** Ports on localhost that lead into the cluster. */
  | 'localPorts';

export interface SkippedStep {
  /** The command, as it was typed. */
  readonly step: string;
  readonly effects: readonly StepEffect[];
}

/** Stands for the unknown step that makes one Secret. It explains a failure that comes from this Secret, and from no other. */
export const unknownSecret = (name: string): SkippedStep => ({ step: `kubectl create secret ${name}`, effects: ['secrets'] });

export const nameOfUnknownSecret = (step: string): string | undefined => /^kubectl create secret (\S+)$/.exec(step)?.[1];

const SHOWN_LENGTH = 42;

/** Shortens a step to its first words, and a URL to its file: `kubectl apply -f https://a.example/v1/crds.yaml` ends in `crds.yaml`. */
export function shortStep(step: string): string {
  const short = step.replaceAll(/\w+:\/\/\S*\/(?=\S)/g, '');
  if (short.length <= SHOWN_LENGTH) return short;

  const start = short.slice(0, SHOWN_LENGTH + 1).replace(/ \S*$/, '');
  return start.split(' -')[0] ?? start;
}

/** Follows an API group in the name of the step that would install its operator: `metallb.io operator`. */
export const OPERATOR_STEP = 'operator';
