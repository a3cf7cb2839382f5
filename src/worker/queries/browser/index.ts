// Answers the Browser tool's queries.
import { GREETING, NO_RESPONSES, STAND_IN_FOR } from '#lib/kubernetes/messages/phrases.ts';
import { BROWSER_LIMITS } from '#lib/base/web-address.ts';
import { versionOf } from '#lib/catalog/images/reference.ts';
import { KUBECTL } from '#workstation/kubectl/messages.ts';
import type * as protocol from '#protocol/browser.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { TierCall } from '#protocol/tiers.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { Session } from '#sim/session.ts';
import type { BrowserMessage, BrowserState, Page, Visit } from '#workstation/browser/state.ts';
import { type FollowedCall, failedCall, followCalls, isProxied, withoutSecrets } from '../../connections/tiers.ts';
import { callFindings, checkedCalls, findingsOfCall } from '../../diagnosis/calls/call-findings.ts';
import { Diagnosis } from '../../diagnosis/diagnosis.ts';
import { isBlocking, merged, stopsRequests } from '../../diagnosis/finding.ts';
import { pageFilesNote } from '../../diagnosis/network/page-files.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import { topOwnerOf } from '../../reading/owners.ts';
import type { Picture } from '../../reading/picture.ts';
import { summarisePod } from '../../reading/pod-summary.ts';
import { imageUse } from '../../reading/stand-ins.ts';
import { runsUnsimulatedCode } from '../../reading/unsimulated.ts';
import { browserOf, finishVisit, isFailedVisit } from '../../reading/browser.ts';
import { objectsOnPath } from '../../reading/visits.ts';
import { isSameCall, tierPathOf } from '../../story/machine/tiers.ts';
import { missingFiles, visitFailure } from '../../story/machine/visit.ts';
import { addressOf, forwardTo, suggestedAddresses } from './addresses.ts';

const RUNS_MAX = 24;
/** Limits how far the page falls behind the story. */
const SKIPPED_PAGES_MAX = 6;
const STAND_IN_TEXT = new RegExp(`^(?:${GREETING} .* \\(${STAND_IN_FOR}|${NO_RESPONSES}) `);

/** Returns the cluster once the user's visit has ended. The page does not wait for playback, which arrives at the same result. */
function afterVisit({ kernel, log, position }: Session, url: string | undefined): Kernel {
  const isInputDue = log.findLast((input) => input.position <= position)?.position === position;
  if (url === undefined && !isInputDue && !browserOf(kernel)?.load?.isTyped) return kernel;

  const copy = kernel.copy();
  const visit: BrowserMessage | undefined = url === undefined ? undefined : { type: 'browser-visit', url };
  if (visit) copy.input(KUBECTL, visit);
  finishVisit(copy, () => copy.step());
  return copy;
}

function serverOf({ pod, waypoints }: Visit): protocol.VisitServer | undefined {
  if (pod) {
    const { key, name, namespace, node, workload, version, revisionName } = summarisePod(pod);
    return { key: `pods/${key}`, name, namespace, node, workload, version, revisionName };
  }
  const [connection] = waypoints;
  const container = waypoints.findLast((each) => each.type === 'container');
  const node = connection?.type === 'connection' ? connection.node : '';
  return container && { name: container.name, node, version: versionOf(container.image) };
}

const summaries = new WeakMap<Visit, protocol.VisitSummary>();

function summaryOf(visit: Visit): protocol.VisitSummary {
  const { number, status, error } = visit;
  const summary = summaries.get(visit) ?? { number, status, error, isFailure: isFailedVisit(visit), server: serverOf(visit) };
  summaries.set(visit, summary);
  return summary;
}

function runsOf(visits: readonly Visit[]): readonly protocol.VisitRun[] {
  const lookOf = ({ status, error, server }: protocol.VisitSummary): string =>
    [status, error, server?.workload ?? server?.name, server?.revisionName, server?.version].join();
  const runs: protocol.VisitRun[] = [];
  for (const summary of visits.map(summaryOf)) {
    const last = runs.at(-1);
    if (last && lookOf(last) === lookOf(summary)) runs[runs.length - 1] = { ...summary, count: last.count + 1 };
    else runs.push({ ...summary, count: 1 });
  }
  return runs.slice(-RUNS_MAX);
}

function standInOf(kernel: Kernel, { pod, waypoints }: Visit): string | undefined {
  if (!pod) return waypoints.flatMap((each) => (each.type === 'container' && each.isStandIn ? each.image : [])).at(-1);
  const { containers = [] } = pod.spec ?? {};
  return containers.find(({ name, image = '' }) => imageUse(kernel, image).standIn || runsUnsimulatedCode(kernel, pod, name))?.image;
}

/** Returns the calls of the pod that answered, which may be behind proxies. */
function ownCalls(calls: readonly FollowedCall[]): readonly FollowedCall[] {
  const [first] = calls;
  return first && isProxied(first) ? ownCalls(first.calls) : calls;
}

function tierCallOf(cluster: ClusterReader, call: FollowedCall): TierCall {
  const { setting, isNeeded, outcome, records } = call.result;
  const calls = call.calls.map((next) => tierCallOf(cluster, next));
  return { setting, ...withoutSecrets(cluster, call), isNeeded, result: call.failure ?? outcome, records, calls };
}

function findingsOfFailedCall(diagnosis: Diagnosis, call: FollowedCall): readonly Finding[] {
  const checked = diagnosis.once(checkedCalls).filter((each) => isSameCall(each, call));
  const ofCall = checked.flatMap((each) => findingsOfCall(diagnosis, each));
  if (ofCall.length > 0) return merged(ofCall);

  const { service, workload } = call.callee;
  return merged([service, workload].flatMap((object) => (object ? diagnosis.of(object) : []))).filter(isBlocking);
}

function findingsOf(diagnosis: Diagnosis, visit: Visit, calls: readonly FollowedCall[], isStandIn: boolean): readonly Finding[] {
  const { cluster } = diagnosis;
  if (!isFailedVisit(visit)) {
    const ofCalls = isStandIn && visit.pod ? callFindings(diagnosis, topOwnerOf(cluster, visit.pod)) : [];
    return ofCalls.filter(({ verdict }) => verdict !== 'notSimulated');
  }

  const failed = failedCall(calls);
  if (failed) return findingsOfFailedCall(diagnosis, failed);

  const examined = objectsOnPath(cluster, visit).map((object) => (object.kind === 'Pod' ? topOwnerOf(cluster, object) : object));
  return merged(examined.flatMap((object) => diagnosis.of(object))).filter(stopsRequests);
}

/** `isCurrent` is false once the user has done something else, which may have repaired a failed link. */
function pageOf(diagnosis: Diagnosis, page: Page, isCurrent: boolean): protocol.VisitedPage {
  const { visit, type, body, resources, failed, isOverLimit } = page;
  const { cluster } = diagnosis;
  const calls = followCalls(cluster, visit.waypoints, visit.status);
  const path = tierPathOf(cluster, visit, calls);
  const own = ownCalls(calls);
  // Only a stand-in lists calls, also that of an image which the catalogue knows.
  const standIn = standInOf(cluster.kernel, visit) ?? (own.length > 0 ? visit.pod?.spec?.containers[0]?.image : undefined);
  const ofFiles = pageFilesNote(cluster, page);
  const reason = (isFailedVisit(visit) ? visitFailure(cluster, visit) : missingFiles(ofFiles))?.caption;
  return {
    ...summaryOf(visit),
    url: visit.url,
    type,
    body: body.slice(0, BROWSER_LIMITS.characters),
    isCut: body.length > BROWSER_LIMITS.characters,
    resources,
    failedResources: failed,
    isOverLimit,
    isNameAssumed: visit.isNameAssumed,
    path: isCurrent ? path : { ...path, links: path.links.filter(({ failure }) => !failure) },
    standIn,
    isStandInPage: standIn !== undefined && type === 'text/plain' && (own.length > 0 || STAND_IN_TEXT.test(body)),
    calls: own.map((call) => tierCallOf(cluster, call)),
    reason,
    findings: [...(ofFiles ? [ofFiles] : []), ...findingsOf(diagnosis, visit, calls, standIn !== undefined)],
    forward: reason?.code === 'visit_internal' ? forwardTo(cluster, new URL(visit.url)) : undefined,
  };
}

/** Returns the next page to show of those that a story step has jumped over. Among too many, a failure is not left out. */
function skippedPage({ changes, isRepeating }: BrowserState, shown: number | undefined): Page | undefined {
  if (!isRepeating || shown === undefined) return undefined;

  // The last change led to the current page.
  const skipped = changes.slice(0, -1).filter(({ visit }) => visit.number > shown);
  const older = skipped.slice(0, -SKIPPED_PAGES_MAX);
  return older.findLast(({ visit }) => isFailedVisit(visit)) ?? skipped[older.length];
}

export function browserAnswer(
  session: Session,
  picture: Picture,
  query: protocol.BrowserQuery,
): protocol.BrowserAnswer | protocol.BrowserAddressAnswer {
  if (query.type === 'browserAddress') {
    const cluster = new ClusterReader(session.kernel);
    const object = cluster.get(picture.etcdKeyOf(query.key) ?? '');
    return { type: 'browserAddress', url: object && addressOf(cluster, object) };
  }

  const cluster = new ClusterReader(afterVisit(session, query.url));
  const browser = browserOf(cluster.kernel);
  const { visits = [], isRepeating = false } = browser ?? {};
  const skipped = browser && skippedPage(browser, query.shown);
  const page = skipped ?? browser?.page;
  if (!page) return { type: 'browser', page, isEarlier: false, runs: [], isRepeating, suggestions: suggestedAddresses(cluster) };

  // An input at the playhead's own position has yet to be delivered, like the next chapter's action at a demo's stop.
  const lastInput = session.log.findLast(({ position }) => position < session.position)?.body;
  const nextInput = session.log.findLast(({ position }) => position === session.position)?.body;
  const isCurrent = isRepeating || query.url !== undefined || [lastInput, nextInput].some((body) => body?.type === 'browser-visit');
  const site = `${new URL(page.visit.url).origin}/`;
  return {
    type: 'browser',
    page: pageOf(new Diagnosis(cluster, query.isUnderWay ? 'underWay' : 'atRest'), page, isCurrent),
    isEarlier: skipped !== undefined,
    runs: runsOf(visits.filter(({ url, number }) => url.startsWith(site) && number <= page.visit.number)),
    isRepeating,
    suggestions: [],
  };
}
