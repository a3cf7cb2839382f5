// The parts of helm that a cluster of an older behaviour version replaces.
import type { Prng } from '#lib/base/prng.ts';
import type { TemplateFunctions } from '#lib/go/template/data.ts';
import type { FileText } from '#workstation/kubectl/messages.ts';
import type { Task } from '#workstation/kubectl/program.ts';
import type { Target } from '#workstation/kubectl/resources.ts';
import type { Shell } from '#workstation/kubectl/shell.ts';
import type { ArchiveBehavior } from './chart/archive.ts';
import type { Chart } from './chart/chart.ts';
import type { StandIn } from './charts/repository.ts';

export interface HelmBehavior extends ArchiveBehavior {
  /** Returns the versions of a repository's chart, newest first. */
  readonly standInsFor: (name: string) => readonly StandIn[];
  /** Throws HelmError if a chart's .helmignore is invalid. */
  readonly checkIgnoreFile: (files: readonly FileText[]) => void;
  readonly sha256sum: (text: string) => string;
  /** The text that an action prints for a missing value. */
  readonly missingValue: string;
  readonly certificateFunctions: (random: Prng) => TemplateFunctions;
  readonly installDefinitions: (shell: Shell, chart: Chart) => Task;
  /** Returns the object whose resource policy decides whether an upgrade or a rollback keeps it. */
  readonly policyHolder: (shell: Shell, target: Target & { readonly object: object }) => Task<object | undefined>;
  /** The kinds of hooks that no deletion policy deletes. */
  readonly lastingHookKinds: readonly string[];
}
