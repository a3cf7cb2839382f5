// The schemas of a seat and of its moves.
import * as z from 'zod';
import { SEAT_PARTS } from '#protocol/seat-inputs.ts';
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
