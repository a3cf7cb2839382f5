// The browser on the user's machine. It connects as curl does, follows redirects, and loads a page's style sheets and pictures.
//
// A visit is a read-only input. "Keep reloading" is one input and a timer, so that the session does not grow with each reload. Its requests
// are background traffic, which lets the cluster come to rest.
import { addressInHosts } from '#lib/base/hosts-file.ts';
import { BROWSER_LIMITS, RELOAD_INTERVAL_US, portOf, resolveLink, withoutFragment } from '#lib/base/web-address.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import type { Context } from '#sim/kernel/actor.ts';
import { CONNECTION_RESET } from '#sim/wire/network.ts';
import type { Dial, DialResult } from '#sim/wire/network.ts';
import type { Waypoint } from '#sim/wire/waypoints.ts';
import { resolveHost } from './hosts.ts';
import { resourcesIn } from './resources.ts';
import type { BrowserMessage, BrowserState, HttpContent, Load, Page, Visit, VisitError } from './state.ts';

/** The machine that the browser runs on. */
export interface BrowserHost {
  readonly ctx: Context;
  /** Opens a connection. The result comes later through `onResult`, unless it is known at once. */
  dial(dial: Dial, load: Load, isTyped: boolean): { readonly timer: number; readonly result: DialResult | undefined };
  requestIdOf(load: Load): number;
}

const TIMEOUT_US = 10_000_000;
/** Enough for a whole rolling update, and the quiet minute after it. */
const VISITS_KEPT = 400;
const CHANGES_KEPT = 40;
const NEW_BROWSER: BrowserState = { url: '', load: undefined, page: undefined, visits: [], changes: [], isRepeating: false, nextTimer: 0 };
const NEXT: BrowserMessage = { type: 'browser-next' };

export function receive(browser: BrowserState = NEW_BROWSER, message: BrowserMessage, host: BrowserHost): BrowserState {
  switch (message.type) {
    case 'browser-visit':
      return begin({ ...browser, url: message.url, hosts: message.hosts }, true, host);
    case 'browser-next':
      return begin(browser, false, host);
    case 'browser-repeat':
      // A new series counts its own failures.
      return scheduleNext({ ...browser, isRepeating: message.isOn, visits: browser.visits.slice(message.isOn ? -1 : 0) }, host.ctx);
  }
}

function scheduleNext(browser: BrowserState, ctx: Context): BrowserState {
  if (browser.nextTimer !== 0) ctx.cancel(browser.nextTimer);
  const isDue = browser.isRepeating && browser.url !== '' && !browser.load;
  return { ...browser, nextTimer: isDue ? ctx.after(RELOAD_INTERVAL_US, NEXT) : 0 };
}

/** Begins to load the browser's address, and abandons any load that is under way. */
function begin(browser: BrowserState, isTyped: boolean, host: BrowserHost): BrowserState {
  const { ctx } = host;
  if (browser.load) ctx.cancel(browser.load.timer);
  const { url } = browser;
  const load: Load = {
    id: ctx.messageId,
    step: 0,
    timer: 0,
    isTyped,
    url,
    isNameAssumed: false,
    page: undefined,
    wanted: [],
    requested: 0,
  };
  return request(scheduleNext({ ...browser, load }, ctx), load, host);
}

function request(browser: BrowserState, load: Load, host: BrowserHost): BrowserState {
  const url = new URL(load.url);
  const name = url.hostname === '[::1]' ? 'localhost' : url.hostname;
  const address = name === 'localhost' ? undefined : resolveHost(name, (folder) => host.ctx.readStore(`/registry/${folder}/`) ?? []);
  const isDocument = !load.page;
  const headers = [
    ['Host', url.host],
    ['User-Agent', 'Mozilla/5.0 (Wheelhouse)'],
    ['Accept', isDocument ? 'text/html,*/*' : '*/*'],
  ] as const;
  const dial: Dial = {
    host: address ?? addressInHosts(browser.hosts ?? '', name) ?? name,
    protocol: 'TCP',
    port: portOf(url),
    secure: url.protocol === 'https:',
    asked: { method: 'GET', path: url.pathname + url.search, version: 'HTTP/1.1', headers, visit: isDocument ? 'page' : 'resource' },
    timeoutUs: TIMEOUT_US,
  };

  const { timer, result } = host.dial(dial, load, load.isTyped && isDocument);
  const waiting = { ...browser, load: { ...load, timer, isNameAssumed: address !== undefined } };
  return result ? onResult(waiting, result, host) : waiting;
}

interface HttpResponse extends HttpContent {
  readonly status: string;
  readonly location: string | undefined;
}

/** A server that does not speak HTTP is shown as plain text. */
function parseResponse(text: string): HttpResponse {
  const end = text.startsWith('HTTP/') ? text.indexOf('\r\n\r\n') : -1;
  const head = text.slice(0, Math.max(0, end));
  const header = (name: string): string | undefined => new RegExp(`^${name}: *(.*)`, 'im').exec(head)?.[1];
  const status = /^HTTP\/\S+ (.*)/.exec(head)?.[1]?.trim() ?? '';
  return {
    status,
    location: status.startsWith('3') ? header('location') : undefined,
    type: header('content-type')?.split(';')[0]?.trim().toLowerCase() ?? 'text/plain',
    body: end < 0 ? text : text.slice(end + 4),
  };
}

function errorOf({ outcome, text, secure }: DialResult, url: string): VisitError | undefined {
  if (outcome !== 'answered') return outcome;
  if (text === CONNECTION_RESET) return 'reset';
  if (text === '') return 'empty';
  return url.startsWith('https:') && !secure ? 'notTls' : undefined;
}

/** Returns the last pod that answered. A proxy whose upstream failed has answered by itself. */
function answeringPod(waypoints: readonly Waypoint[], ctx: Context): Pod | undefined {
  const keys = waypoints.flatMap((each) => (each.type === 'connection' && each.isAnswered ? (each.pod ?? []) : []));
  return keys.length > 0 ? (ctx.readStore(`/registry/pods/${keys.at(-1)}`)?.[0] as Pod | undefined) : undefined;
}

/** Handles the result of the load's open request. */
export function onResult(browser: BrowserState, result: DialResult, host: BrowserHost): BrowserState {
  const { load } = browser;
  if (!load) return browser;
  host.ctx.cancel(load.timer);

  const error = errorOf(result, load.url);
  const response = parseResponse(error ? '' : result.text);
  const next = { ...load, step: load.step + 1 };
  if (load.page) return proceed(browser, next, withResource(load.page, load.url, response), response, host);

  const target = response.location === undefined ? undefined : resolveLink(response.location, load.url);
  if (target && load.step < BROWSER_LIMITS.redirects) return request(browser, { ...next, url: withoutFragment(target) }, host);

  const { waypoints = [] } = result;
  const visit: Visit = {
    number: (browser.visits.at(-1)?.number ?? 0) + 1,
    atUs: host.ctx.nowUs,
    url: load.url,
    requestId: host.requestIdOf(load),
    error: target ? 'redirects' : error,
    status: response.status,
    waypoints,
    pod: answeringPod(waypoints, host.ctx),
    isNameAssumed: load.isNameAssumed,
  };
  const page: Page = { type: response.type, body: response.body, visit, resources: {}, failed: [], isOverLimit: false };
  return proceed(browser, next, page, response, host);
}

const isUsable = ({ status, body }: HttpResponse): boolean => status.startsWith('2') && body.length <= BROWSER_LIMITS.characters;

function withResource(page: Page, url: string, response: HttpResponse): Page {
  const { type, body } = response;
  if (!isUsable(response)) return { ...page, failed: [...page.failed, url] };
  return { ...page, resources: { ...page.resources, [url]: { type, body } } };
}

const revisionOf = ({ pod }: Visit): string | undefined =>
  pod?.metadata.labels?.['controller-revision-hash'] ?? pod?.metadata.ownerReferences?.[0]?.uid;

const isAlike = (a: Visit, b: Visit): boolean => a.status === b.status && a.error === b.error && revisionOf(a) === revisionOf(b);

/** Requests the page's next style sheet or picture, or else ends the load. */
function proceed(browser: BrowserState, load: Load, page: Page, latest: HttpResponse, host: BrowserHost): BrowserState {
  const isScanned = latest.body.length <= BROWSER_LIMITS.characters && (!load.page || latest.type === 'text/css');
  const wanted = [...new Set([...load.wanted, ...(isScanned ? resourcesIn(latest, load.url) : [])])];
  const url = load.requested < BROWSER_LIMITS.resources ? wanted[load.requested] : undefined;
  if (url !== undefined) return request(browser, { ...load, url, page, wanted, requested: load.requested + 1 }, host);

  const { visit } = page;
  const visits = [...browser.visits.slice(1 - VISITS_KEPT), visit];
  const loaded = { ...page, isOverLimit: wanted.length > load.requested };
  const isChange = browser.page !== undefined && !isAlike(browser.page.visit, visit);
  const changes = isChange ? [...browser.changes.slice(1 - CHANGES_KEPT), loaded] : browser.changes;
  return scheduleNext({ ...browser, url: visit.url, load: undefined, page: loaded, visits, changes }, host.ctx);
}
