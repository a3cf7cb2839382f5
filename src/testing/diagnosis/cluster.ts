import type { CheckFixAnswer, Finding, FindingsAnswer } from '#protocol/diagnosis.ts';
import type { CommandLine, StoryFrame, UserInput } from '#protocol/index.ts';
import { FILE_EXAMPLES, exampleText } from '../examples.ts';
import { StoryPlayer, apply } from '../story.ts';

export class DiagnosedCluster extends StoryPlayer {
  /** Installs the controller that a ready file needs. */
  constructor(exampleId = '') {
    super();
    const controller = FILE_EXAMPLES.find(({ id }) => id === exampleId)?.expect.after;
    if (controller) this.outcomeOf(apply(exampleText(controller)));
  }

  outcomeOf(input: UserInput | string): StoryFrame {
    this.submitInput(input);
    return this.move('result');
  }

  get findings(): readonly Finding[] {
    return (this.host.handle({ type: 'query', query: { type: 'findings' } }) as FindingsAnswer).findings;
  }

  checkFix({ id }: Finding, text: string, command?: CommandLine): CheckFixAnswer {
    return this.host.handle({ type: 'query', query: { type: 'checkFix', finding: id, text, command } }) as CheckFixAnswer;
  }
}
