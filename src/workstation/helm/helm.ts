// The built-in helm. Like a command of kubectl, it is a generator that yields its requests to the workstation.
//
// `now` and the random functions of templates follow from the command's start time, so that every rendering and every replay gives the same
// text.
import { KubectlError } from '#workstation/kubectl/errors.ts';
import type { Task } from '#workstation/kubectl/program.ts';
import type { Shell } from '#workstation/kubectl/shell.ts';
import type { HelmBehavior } from './behavior.ts';
import { readCommandLine } from './command-line.ts';
import { CURRENT_HELM } from './current-behavior.ts';
import { HelmError, NotSimulatedError } from './errors.ts';
import { outputFormat } from './output.ts';
import type { HelmSettings } from './settings.ts';

export { connectionArguments } from './command-line.ts';

function* runLine(args: readonly string[], shell: Shell, settings: HelmSettings, behavior: HelmBehavior): Task {
  const line = readCommandLine(args);
  if ('help' in line) return shell.print(line.help);

  const { command, words, flags } = line;
  outputFormat(flags);
  for (const deprecation of flags.deprecations) shell.printStderr(deprecation);
  const task = command.run({ words, flags, shell, settings, behavior, startUs: shell.unixUs });
  if (task) yield* task;
}

/** `shell` has the connection that `connectionArguments` describes. */
export function* helm(args: readonly string[], shell: Shell, settings: HelmSettings, older?: Partial<HelmBehavior>): Task {
  try {
    yield* runLine(args, shell, settings, { ...CURRENT_HELM, ...older });
  } catch (error) {
    const isUnreachable = error instanceof KubectlError && (error.status?.code ?? 0) === 0;
    if (!(error instanceof HelmError || error instanceof NotSimulatedError || error instanceof KubectlError)) throw error;
    if (error instanceof NotSimulatedError) shell.hasSimulatorLimit = true;

    const problem = error instanceof HelmError ? error.problem : undefined;
    const problems = problem && shell.files.some(({ name }) => name === problem.file) ? [problem] : [];
    throw new KubectlError(`Error: ${isUnreachable ? 'kubernetes cluster unreachable: ' : ''}${error.message}`, {
      isPlain: true,
      problems,
    });
  }
}
