// Lists the differences between the committed and the new recording of a command.
import { diffArrays } from 'diff';
import { type Recording, view } from '#testing/parity/kubectl/recording.ts';
import type { FieldDifference } from '../differing-fields.ts';
import { kindNamed } from '../kind-names.ts';
import type { Difference } from '../recorder.ts';
import { AGE, hasAges } from './run.ts';

/** A recording, with the structure of its output if it is an `explain` command. */
export interface Command {
  readonly recording: Recording;
  readonly structure: readonly string[] | undefined;
}

/** `get deploy/web`, `describe deployments.apps` and `explain deploy.spec` give `Deployment`. */
function kindOfCommand({ args, files = {} }: Recording): string {
  const named = args.slice(1).map((word) => kindNamed(word.split(/[/.,]/)[0] ?? ''));
  return named.find((kind) => kind !== undefined) ?? /^kind: (\w+)/m.exec(Object.values(files).join('\n'))?.[1] ?? 'No particular kind';
}

/** Splits two outputs into lines. Ages depend on the moment of the command, and so does the width of their columns. */
function comparedLines(recorded = '', fresh = ''): readonly [readonly string[], readonly string[]] {
  const masksAges = hasAges(recorded) || hasAges(fresh);
  const linesOf = (text: string): readonly string[] =>
    (masksAges ? text.replace(AGE, '<age>').replaceAll(/(?<=\S) {2,}/g, '  ') : text).split('\n');
  return [linesOf(recorded), linesOf(fresh)];
}

/** Returns the label of a line such as `  Node-Selectors:  <none>` or `"gitVersion": "v1.36.4"`. */
const labelOf = (line = ''): string | undefined => /^[\s-]*"?([A-Za-z][\w -]{0,30})"?:(?:\s|$)/.exec(line)?.[1];

/** Returns one difference for each run of changed lines. */
function lineDifferences(part: string, recorded: readonly string[], fresh: readonly string[]): readonly FieldDifference[] {
  const changes = diffArrays([...recorded], [...fresh]);
  return changes.flatMap((change, i) => {
    const isReplacement = change.added && changes[i - 1]?.removed;
    if (!(change.added || change.removed) || isReplacement) return [];

    const removed = change.removed ? change.value : undefined;
    const added = [change, changes[i + 1]].find((candidate) => candidate?.added)?.value;
    const label = labelOf((removed ?? added)?.[0]);
    return [{ field: label === undefined ? part : `${part}, ${label}`, recorded: removed?.join('\n'), new: added?.join('\n') }];
  });
}

function outputDifferences(recorded: Command, fresh: Command): readonly FieldDifference[] {
  const [before, after] = [view(recorded.recording, recorded.recording), view(fresh.recording, recorded.recording)];
  const fields = lineDifferences('fields', recorded.structure ?? [], fresh.structure ?? []);
  const hasOtherProse = fields.length === 0 && recorded.recording.digest !== fresh.recording.digest;
  return [
    ...(before.exitCode === after.exitCode ? [] : [{ field: 'exit code', recorded: before.exitCode, new: after.exitCode }]),
    ...lineDifferences('stdout', ...comparedLines(before.stdout, after.stdout)),
    ...lineDifferences('stderr', ...comparedLines(before.stderr, after.stderr)),
    ...fields,
    ...(hasOtherProse ? [{ field: 'digest of the descriptions', recorded: recorded.recording.digest, new: fresh.recording.digest }] : []),
  ];
}

function setUpReasonOf({ recorded, new: fresh }: FieldDifference): string | undefined {
  const withoutModule = (text: unknown): string => String(text).replace('in scheme "k8s.io/kubectl/', 'in scheme "');
  if (recorded === fresh || withoutModule(recorded) !== withoutModule(fresh)) return undefined;
  return 'The message names a source file of kubectl, whose path depends on how kubectl was built.';
}

export function commandDifferences(recorded: Command, fresh: Command): readonly Difference[] {
  const { id, args } = recorded.recording;
  return outputDifferences(recorded, fresh).map((difference) => ({
    ...difference,
    kind: kindOfCommand(recorded.recording),
    field: `${args[0] ?? 'kubectl'}: ${difference.field}`,
    case: id,
    step: ['kubectl', ...args].join(' '),
    setUpReason: setUpReasonOf(difference),
  }));
}
