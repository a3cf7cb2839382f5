import type { Model } from '#app/scenes/model.ts';
import type { CommandAdvice } from './commands/command-text.ts';
import { adviseOnCommand } from './commands/command.ts';
import type { NameSource } from './commands/command-names.ts';
import { type Printed, adviseOnPreviousLog } from './commands/previous-log.ts';
import { openFailures } from './verdict.ts';

/** Returns the advice below a typed line. A refused file gets the editor's sentence, after its name and line. */
export async function adviseOnLine(typed: string, printed: Printed, model: Model, source: NameSource): Promise<CommandAdvice | undefined> {
  const { stderr } = printed;
  const ofLog = adviseOnPreviousLog(typed, printed);
  if (ofLog) return ofLog;

  const run = openFailures(model).findLast((each) => each.problems.length > 0 && each.stderr === stderr);
  const { place, sentence } = run ? await (await import('./refusal.ts')).explainRefusal(run, source) : {};
  return place && sentence ? { sentence: `${place.file}:${place.line}: ${sentence}` } : adviseOnCommand(typed, stderr, source);
}
