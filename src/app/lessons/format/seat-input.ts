// Turns a seat's action in a lesson file into an input. It imports the schemas only as types, so that a built-in lesson needs no zod.
import type * as z from 'zod';
import type { UserInput } from '#protocol/index.ts';
import type { SeatAction } from '#protocol/seat-inputs.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import type { fault } from './fields.ts';
import type { seatActionSchema } from './seat.ts';

type WrittenAction = z.output<typeof seatActionSchema>;
type WrittenFault = z.output<typeof fault>;

function actionOf(written: WrittenAction, faultOf: (fault: WrittenFault) => UserInput): SeatAction<UserInput> {
  if (typeof written === 'string') return { type: written };
  if ('move' in written) return { type: written.move, target: written.target };
  if ('bind' in written) return { type: 'bind', node: written.bind, target: written.target };

  const events = (written.events ?? []).map((each): UserInput => {
    if (typeof each === 'string') return { type: 'kubectl', ...commandLineOf(each) };
    return 'fault' in each ? faultOf(each.fault) : { type: 'kubectl', ...commandLineOf(each.run, [], each.files) };
  });
  return { type: 'take', parts: [written.take].flat(), node: written.node, events };
}

export function seatInputOf(written: WrittenAction, faultOf: (fault: WrittenFault) => UserInput): UserInput {
  return { type: 'seat', action: actionOf(written, faultOf) };
}
