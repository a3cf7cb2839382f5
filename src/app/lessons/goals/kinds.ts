import type { KindName, SpecOf } from '../format/condition-schemas.ts';
import { answer } from './answer.ts';
import { output, ran } from './commands.ts';
import { connects } from './connects.ts';
import { events } from './events.ts';
import { exec } from './exec.ts';
import { fault } from './fault.ts';
import type { GoalKind } from './kind.ts';
import { objects } from './objects.ts';
import { permissions } from './permissions.ts';
import { placement } from './placement.ts';
import { project } from './project.ts';
import { request } from './request.ts';
import { seat } from './seat.ts';
import { survives } from './survives.ts';
import { traffic } from './traffic.ts';
import { trials } from './trials.ts';
import { visited } from './visited.ts';

/** Every kind of goal, by its field name in a lesson. Each has its schema in format/condition-schemas.ts. */
export const GOAL_KINDS: { readonly [Name in KindName]: GoalKind<SpecOf<Name>> } = {
  objects,
  output,
  ran,
  visited,
  request,
  fault,
  traffic,
  connects,
  placement,
  answer,
  exec,
  permissions,
  survives,
  trials,
  project,
  seat,
  events,
};
