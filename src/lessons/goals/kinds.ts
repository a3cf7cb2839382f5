import { answer } from './answer.ts';
import { output, ran } from './commands.ts';
import { fault } from './fault.ts';
import { objects } from './objects.ts';
import { traffic } from './traffic.ts';

/** Every kind of goal, by its field name in a lesson. An entry here gives it validation, the JSON Schema, checking and marking. */
export const GOAL_KINDS = { objects, output, ran, fault, traffic, answer };
