// A database server locks its data directory, sets it up if it is empty, checks logins and counts the visits that it stores.
//
// Every stored visit survives a power failure. That includes Redis, which really saves only now and then. Redis takes no lock, as in
// reality, but a real PostgreSQL in another container may overlook the lock and damage the data. Replication is not simulated, so each
// replica has its own count.
import type { Engine } from '#lib/calls/addresses.ts';
import { UNKNOWN_LOGINS, findLoginFault } from '#lib/calls/logins.ts';
import type { LoginFault } from '#lib/calls/logins.ts';
import { databaseImageOf } from '#lib/catalog/images/databases.ts';
import type { Context } from '../../kernel/actor.ts';
import { replanProcess } from '../../node/runtime/commands.ts';
import type { DatabaseServer } from '../../node/runtime/database-state.ts';
import type { DatabaseCall } from '../../node/runtime/databases.ts';
import { runningContainer, setTimer } from '../../node/runtime/state.ts';
import type { ContainerRecord, DatabaseDue, RuntimeState } from '../../node/runtime/state.ts';
import { writeSynced } from '../../node/runtime/volumes.ts';
import type { DatabaseReply } from '../../wire/database.ts';
import { NO_FILES } from '../../wire/files.ts';
import { LOCK_FILE, RECORDS_FILE, USERS_FILE, loginsIn, pathIn, readDataFile, recordsIn } from './data-files.ts';
import type { FolderView } from './data-files.ts';
import { hasDatabase } from './prepare.ts';

export { prepareDatabase } from './prepare.ts';

/**
 * A server tries its lock for the last time this long before it would be ready. So a second MySQL on one directory exits after about
 * 7 seconds, where a real one keeps trying for about 100.
 */
const LAST_TRY_US = 1_000;

function viewOf({ volumes }: RuntimeState, { folder }: DatabaseServer, { unixUs }: Context): FolderView {
  return { events: volumes.get(folder.volume) ?? NO_FILES, path: folder.path, unixUs };
}

/** `content` is undefined to delete the file. */
function writeDataFile(
  state: RuntimeState,
  { folder }: DatabaseServer,
  file: { readonly name: string; readonly content: string | undefined; readonly by: string },
  ctx: Context,
): void {
  const { name, content, by } = file;
  const is = content === undefined ? undefined : 'file';
  writeSynced(state, { volume: folder.volume, path: pathIn(folder.path, name), unixUs: ctx.unixUs, is, content, adds: false, by }, ctx);
}

/** A lock names its directory, so that a copy of the file locks nothing. */
const lockText = (node: string, containerId: string, { folder }: DatabaseServer): string =>
  `${node}\n${containerId}\n${folder.volume}/${folder.path}\n`;

function isLockedByAnother(state: RuntimeState, containerId: string, server: DatabaseServer, ctx: Context): boolean {
  const text = readDataFile(viewOf(state, server, ctx), LOCK_FILE);
  const [node = '', holder = ''] = text?.split('\n') ?? [];
  if (holder === containerId || text !== lockText(node, holder, server)) return false;

  // A disk that only one node can attach has been taken from the node that locked it.
  return node === state.nodeName ? runningContainer(state, holder) !== undefined : isOnSharedStorage(state, server);
}

const isOnSharedStorage = ({ devices }: RuntimeState, { folder }: DatabaseServer): boolean => devices.get(folder.volume)?.isShared === true;

function takeDirectory(state: RuntimeState, { container, config }: ContainerRecord, server: DatabaseServer, ctx: Context): void {
  const image = databaseImageOf(config.image, server.engine);
  const write = (name: string, content: string): void => writeDataFile(state, server, { name, content, by: `${container.id}/start` }, ctx);
  if (image.lockError) write(LOCK_FILE, lockText(state.nodeName, container.id, server));
  if (image.marker === undefined || loginsIn(viewOf(state, server, ctx))) return;

  // A restored backup brings users of its own.
  const logins = hasDatabase(state, server.folder, image, ctx.unixUs) ? UNKNOWN_LOGINS : server.logins;
  write(USERS_FILE, `${JSON.stringify(logins, undefined, 2)}\n`);
  write(RECORDS_FILE, '0\n');
}

/**
 * Runs when the server starts. One that finds its directory locked tries again when it would be ready, and then exits. On shared storage
 * it also looks again, because a server on another node may have written its lock at the same moment.
 */
export function openDirectory(state: RuntimeState, { containerId, isLastTry }: DatabaseDue, ctx: Context): void {
  const record = runningContainer(state, containerId);
  const server = record?.database;
  if (!record || !server) return;

  const { lockError } = databaseImageOf(record.config.image, server.engine);
  const isLockedOut = lockError !== undefined && isLockedByAnother(state, containerId, server, ctx);
  if (!isLastTry && lockError && (isLockedOut || isOnSharedStorage(state, server))) {
    const dueUnixUs = record.container.startedUnixUs + record.plan.listensFromUs - LAST_TRY_US;
    if (dueUnixUs < Infinity) setTimer(ctx, Math.max(0, dueUnixUs - ctx.unixUs), { type: 'database-due', containerId, isLastTry: true });
  }

  const phase = isLockedOut ? 'lockedOut' : 'open';
  if (phase === server.phase) return;
  if (!isLockedOut) takeDirectory(state, record, server, ctx);

  const lines = lockError?.lines.map((line) => line.replaceAll('{directory}', server.directory)) ?? [];
  const refusal = isLockedOut ? ({ reason: 'lock', lines, exitCode: lockError.exitCode } as const) : undefined;
  const next: ContainerRecord = { ...record, database: { ...server, phase, refusal } };
  if (refusal || server.refusal) replanProcess(state, next, ctx);
  else state.containers.set(containerId, next);
}

export function releaseLock(state: RuntimeState, { container, database: server }: ContainerRecord, ctx: Context): void {
  if (!server || readDataFile(viewOf(state, server, ctx), LOCK_FILE) !== lockText(state.nodeName, container.id, server)) return;
  writeDataFile(state, server, { name: LOCK_FILE, content: undefined, by: `${container.id}/stop` }, ctx);
}

/** The real servers do not tell a client whether its user or its password is wrong. */
function denial(engine: Engine, { part, meant }: LoginFault, { login, client }: DatabaseCall): string {
  const user = login.user ?? meant ?? '';
  switch (engine) {
    case 'mysql':
      if (part === 'database') return `ERROR 1049 (42000): Unknown database '${login.database}'`;
      return `ERROR 1045 (28000): Access denied for user '${user}'@'${client}' (using password: ${login.password === '' ? 'NO' : 'YES'})`;
    case 'postgres':
      if (part === 'database') return `FATAL:  database "${login.database}" does not exist`;
      return `FATAL:  password authentication failed for user "${user}"`;
    case 'mongo':
      return 'MongoServerError: Authentication failed.';
    case 'redis':
      return 'WRONGPASS invalid username-password pair or user is disabled.';
  }
}

export function answerLogin(state: RuntimeState, server: DatabaseServer, call: DatabaseCall, ctx: Context): DatabaseReply {
  const folder = viewOf(state, server, ctx);
  // Redis stores no users, and reads its password at every start.
  const fault = findLoginFault(server.engine, call.login, loginsIn(folder) ?? server.logins, server.logins);
  if (fault?.isCertain) return { type: 'denied', error: denial(server.engine, fault, call) };

  const visits = Math.round(call.login.visits);
  const records = recordsIn(folder) + visits;
  if (visits > 0) writeDataFile(state, server, { name: RECORDS_FILE, content: `${records}\n`, by: `${call.containerId}/visits` }, ctx);
  return { type: 'stored', records };
}
