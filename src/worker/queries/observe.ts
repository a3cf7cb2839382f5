import type { ObserveAnswer, ObserveQuery, RunOutput, SessionInput } from '../../protocol/index.ts';
import type { Session } from '../../sim/session.ts';
import type { Picture } from '../picture.ts';
import { answer } from './index.ts';

export function observeAnswer(
  session: Session,
  picture: Picture,
  { queries, fromInput, fromPosition, outputs }: ObserveQuery,
  inputs: readonly SessionInput[],
  outputOf: (inputIndex: number) => RunOutput | undefined,
): ObserveAnswer {
  return {
    type: 'observe',
    position: session.position,
    atUs: session.kernel.nowUs,
    answers: queries.map((query) => answer(session, picture, query)),
    inputs: inputs.flatMap(({ input, position, skipped }, index) => {
      if (skipped || index < fromInput || position < fromPosition || position >= session.position) return [];
      return [{ input, ...(outputs && { output: outputOf(input.type === 'kubectlType' ? input.inputIndex : index) }) }];
    }),
  };
}
