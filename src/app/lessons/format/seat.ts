// The schemas of a seat and of its moves.
import * as z from 'zod';
import type { UserInput } from '#protocol/index.ts';
import { SEAT_PARTS, type SeatAction } from '#protocol/seat-inputs.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import { command, fault, word } from './fields.ts';

const part = z.enum(SEAT_PARTS);
const MOVES = ['create', 'delete', 'leavePending', 'mount', 'sandbox', 'pull', 'start', 'report'] as const;
const target = word.optional().describe('A pod or ReplicaSet, such as default/web-*. By default, the one that the seat shows first.');

const event = z.union([
  command,
  z.strictObject({ run: command, files: z.array(z.strictObject({ name: word, text: z.string() })) }),
  z.strictObject({ fault }),
]);

export const takeSchema = z
  .strictObject({
    take: z.union([part, z.array(part).min(1).max(SEAT_PARTS.length)]),
    node: word.optional().describe('The node whose kubelet stops. By default all do.'),
    events: z.array(event).max(20).optional().describe('The first happens at once, and each later one when the student waits.'),
  })
  .meta({ id: 'seat' });

export const seatActionSchema = z
  .union([
    z.enum([...MOVES, 'wait', 'leave']),
    z.strictObject({ move: z.enum(MOVES), target }),
    z.strictObject({ bind: word, target }),
    takeSchema,
  ])
  .describe('Takes a seat, makes one of its moves, or leaves it.');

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
