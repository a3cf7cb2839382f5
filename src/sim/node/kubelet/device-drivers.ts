// Removes the ResourceSlices of a disconnected driver (models DRAPluginManager of pkg/kubelet/cm/dra/plugin).
import { RESOURCE_SLICES } from '../../api/resources.ts';
import type { ApiResponse } from '../../wire/api.ts';
import { NO_OPTIONS, deleteRequest } from '../../client/requests.ts';
import type { Context } from '../../kernel/actor.ts';
import type { DriverConnection } from '../../wire/dra.ts';
import type { KubeletState, WipeTimer } from './state.ts';

/** Grace period that allows a driver to be upgraded. */
const WIPE_DELAY_US = 30_000_000;
const FIRST_RETRY_US = 1_000_000;
const MAX_RETRY_US = 300_000_000;

/** Handles a driver connecting or disconnecting, or its grace period expiring. */
export function onDriverMessage(state: KubeletState, message: DriverConnection | WipeTimer, ctx: Context): void {
  if (message.type === 'wipe-timer') wipe(state, message.driver, ctx);
  else onConnection(state, message, ctx);
}

function onConnection(state: KubeletState, { driver, isConnected }: DriverConnection, ctx: Context): void {
  const pending = state.wipes.get(driver);
  if (!isConnected && !pending) wipeAfter(state, driver, WIPE_DELAY_US, FIRST_RETRY_US, ctx);
  if (!isConnected || !pending) return;
  ctx.cancel(pending.timer);
  state.wipes.delete(driver);
}

function wipeAfter(state: KubeletState, driver: string, delayUs: number, retryUs: number, ctx: Context): void {
  const timer: WipeTimer = { type: 'wipe-timer', driver };
  state.wipes.set(driver, { timer: ctx.after(delayUs, timer), retryUs });
}

function wipe({ client, nodeName }: KubeletState, driver: string, ctx: Context): void {
  const options = { ...NO_OPTIONS, fieldSelector: `spec.driver=${driver},spec.nodeName=${nodeName}` };
  client.request(ctx, { ...deleteRequest(RESOURCE_SLICES, '', ''), verb: 'deletecollection', options }, { kind: 'wipe', uid: driver });
}

export function onWiped(state: KubeletState, driver: string, { code }: ApiResponse, ctx: Context): void {
  const pending = state.wipes.get(driver);
  // The driver has reconnected in the meantime.
  if (!pending) return;
  if (code === 200 || code === 404) state.wipes.delete(driver);
  else wipeAfter(state, driver, pending.retryUs, Math.min(2 * pending.retryUs, MAX_RETRY_US), ctx);
}
