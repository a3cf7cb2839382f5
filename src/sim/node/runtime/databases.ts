// The runtime's interface to the database servers, which src/sim/software/databases supplies.
import type { Engine } from '#lib/calls/addresses.ts';
import { engineOf } from '#lib/calls/engines.ts';
import { pulledImage } from '#lib/catalog/images/registry.ts';
import type { Context } from '../../kernel/actor.ts';
import type { DatabaseReply, DatabaseRequest } from '../../wire/database.ts';
import { Slot } from '../software.ts';
import type { DatabaseServer } from './database-state.ts';
import { setTimer } from './state.ts';
import type { ContainerRecord, DatabaseDue, RuntimeState } from './state.ts';

interface DatabaseSoftware {
  /** Adds the server, and the volume that its image declares, to the record of a container that is about to start. */
  prepareDatabase(state: RuntimeState, record: ContainerRecord, engine: Engine, unixUs: number): ContainerRecord;
  openDirectory(state: RuntimeState, message: DatabaseDue, ctx: Context): void;
  releaseLock(state: RuntimeState, record: ContainerRecord, ctx: Context): void;
  answerLogin(state: RuntimeState, server: DatabaseServer, call: DatabaseCall, ctx: Context): DatabaseReply;
}

export interface DatabaseCall {
  readonly containerId: string;
  readonly login: DatabaseRequest;
  /** The client's address. */
  readonly client: string;
}

export const installedDatabases = new Slot<DatabaseSoftware>();

export function withDatabase(state: RuntimeState, record: ContainerRecord, unixUs: number): ContainerRecord {
  if (state.hasNoDatabases) return record;
  const { image, containerPorts, facts } = record.config;
  const engine = engineOf({ image, ports: containerPorts.map((containerPort) => ({ containerPort })) }) ?? facts?.database;
  return engine ? installedDatabases.get().prepareDatabase(state, record, engine, unixUs) : record;
}

/** Schedules the opening of the data directory, once a container's plan shows that it starts its server. */
export function watchDatabase(state: RuntimeState, containerId: string, ctx: Context): void {
  const record = state.containers.get(containerId);
  if (record?.database?.phase !== 'unused' || record.database.refusal || record.plan.bindsAtUs === Infinity) return;
  // Another program of a database's image, such as redis-sentinel, does not open the data directory.
  if (record.plan.assumedServer !== undefined && !pulledImage(record.config.image).isStandIn) return;

  state.containers.set(containerId, { ...record, database: { ...record.database, phase: 'starting' } });
  const dueUnixUs = record.container.startedUnixUs + record.plan.bindsAtUs;
  setTimer(ctx, Math.max(0, dueUnixUs - ctx.unixUs), { type: 'database-due', containerId, isLastTry: false });
}

/** The kernel releases a process's locks when it ends, and a file server releases those of a machine that has lost power. */
export function closeDatabase(state: RuntimeState, record: ContainerRecord, ctx: Context): void {
  const isOpen = record.database?.phase === 'open' && record.container.state === 'CONTAINER_RUNNING';
  if (isOpen) installedDatabases.get().releaseLock(state, record, ctx);
}

/** Undefined if the container is no database. */
export function logInToDatabase(state: RuntimeState, call: DatabaseCall, ctx: Context): DatabaseReply | undefined {
  const server = state.containers.get(call.containerId)?.database;
  return server?.phase === 'open' ? installedDatabases.get().answerLogin(state, server, call, ctx) : undefined;
}
