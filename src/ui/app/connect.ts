// Opens the first cluster, and connects the page's frame and the editor to whichever cluster is open.
import { POD_NETWORK_OPTION, podNetworkOf } from '../../base/pod-network.ts';
import i18next from 'i18next';
import { memberCountOf } from '../../base/federation.ts';
import { useCluster } from '../../state/clusters/current.ts';
import { type OpenOutcome, library, resumeCluster, saveCluster } from '../../state/clusters/open.ts';
import { LEASE_RENEW_MS } from '../../state/clusters/lease.ts';
import {
  configFromAddress,
  controlPlanesOf,
  etcdMembersOf,
  isSameShape,
  withControlPlanes,
  withEtcdMembers,
  withMemberClusters,
  withPodNetwork,
} from '../../state/config.ts';
import type { EtcdMembers } from '../../state/config.ts';
import { withoutDetour } from '../../state/demo.ts';
import { isEmbedded } from '../../state/embed.ts';
import { hasLessonLink, lessonInAddress, useLesson } from '../../lessons/state.ts';
import { useWorld, world, type WorldState } from '../../state/store.ts';
import type { SavedSession, SessionInput } from '../../protocol/index.ts';
import { startDemo } from '../actions/demos/present.ts';
import { clearAnswer } from '../actions/files/answers.ts';
import { connectPorts, usePorts } from '../actions/ports.ts';
import { addStepParameters } from './useViewAddress.ts';
import type { FramePort } from '../actions/session/frame-port.ts';
import { liveOf } from '../kit/live.ts';
import { notify, notifyUntilRead } from '../kit/notices.ts';
import { useLog } from '../actions/terminal/log.ts';
import { editorPort } from '../actions/session/commands.ts';
import { clusterFacts, faultTargets, lastInput, statusOf } from '../actions/session/facts.ts';
import { failureText, takeFailure } from '../actions/session/failures.ts';
import { linkTo, openLink, reportBadLink, takeLinkFromAddress } from '../actions/session/links.ts';
import { reportReplayProblems } from '../actions/session/replay-problems.ts';
import { CONTROL_PLANES_OPTION } from '../../base/control-plane.ts';

async function containersOf(namespace: string, pod: string): Promise<readonly string[]> {
  const answer = await world.query({ type: 'object', key: `pods/${namespace}/${pod}` });
  const spec =
    answer.object && (Reflect.get(answer.object, 'spec') as { readonly containers?: readonly { readonly name: string }[] } | undefined);
  return (spec?.containers ?? []).map((container) => container.name);
}

async function share(): Promise<string> {
  const address = await linkTo(withoutDetour(await world.save()), useCluster.getState().info?.lesson);
  addStepParameters(address);
  return address.href;
}

const lessons = () => import('../actions/start-lesson.ts');
const scenarios = () => import('../views/scheduling/scenarios/open.ts');

/** Opens a new cluster. In a lesson, the cluster is set up for the first task. */
async function startOver(
  etcdMembers: EtcdMembers = etcdMembersOf(world.config),
  podNetwork = podNetworkOf(world.config.options),
  memberClusters = memberCountOf(world.config.options),
  controlPlanes = controlPlanesOf(world.config),
): Promise<void> {
  const { lesson } = useLesson.getState();
  const clusters = withMemberClusters(withControlPlanes(world.config, controlPlanes), memberClusters);
  await (lesson
    ? (await lessons()).restartLesson(lesson)
    : world.reset(withPodNetwork(withEtcdMembers(clusters, etcdMembers), podNetwork)));
}

/** Turns a failure in the store into a rejection with a translated message. */
async function rejectOnFailure(work: Promise<unknown>): Promise<void> {
  await work;
  if (useWorld.getState().failure !== undefined && useWorld.getState().status !== 'dead') throw new Error(takeFailure());
}

/** During a replay, the model still shows the previous cluster. */
function undoableInputs({ model }: WorldState): readonly SessionInput[] {
  const replayed = useCluster.getState().replay?.inputs ?? [];
  return replayed.length > 0 ? replayed : model.inputs;
}

const framePort: FramePort = {
  status: liveOf(useWorld, (state) => statusOf(state.status, state.failure?.detail ?? '', state.restored)),
  facts: liveOf(useWorld, clusterFacts),
  // A lesson's setup cannot be undone.
  undoable: liveOf(useWorld, (state) => lastInput(undoableInputs(state), useLesson.getState().lesson?.before.length ?? 0)),
  faults: liveOf(useWorld, faultTargets),
  containersOf,
  undo: () => rejectOnFailure(world.undo()),
  inject: (fault) => rejectOnFailure(world.input(fault)),
  share,
  reset: (...topology) => rejectOnFailure(startOver(...topology)),
  restore: () => rejectOnFailure(world.restart()),
};

/** Reports failures that no caller is waiting for, such as those during playback. */
function reportFailure({ failure, status, busy }: WorldState): void {
  if (failure === undefined || status === 'dead' || busy) return;
  setTimeout(() => {
    if (useWorld.getState().failure !== failure) return;
    notify(failureText(failure), { kind: 'problem' });
    world.dismissFailure();
  });
}

function reportProblems(): void {
  reportFailure(useWorld.getState());
  useWorld.subscribe((state, before) => {
    if (state.failure !== before.failure) reportFailure(state);
  });
  reportReplayProblems();
  useCluster.subscribe(({ copies }, before) => {
    if (copies > before.copies) notifyUntilRead({ kind: 'done', text: i18next.t('clusters.copied', { ns: 'work' }) });
  });
}

/** Removes the cluster parameters from the URL if they do not match the open cluster. Otherwise a reload would start a new cluster. */
function dropShapeFromAddress(): void {
  const wanted = configFromAddress();
  if (!wanted || isSameShape(world.config, wanted)) return;
  const address = new URL(globalThis.location.href);
  address.searchParams.delete('nodes');
  address.searchParams.delete('clusters');
  address.searchParams.delete('etcd.members');
  address.searchParams.delete(CONTROL_PLANES_OPTION);
  address.searchParams.delete(POD_NETWORK_OPTION);
  globalThis.history.replaceState(globalThis.history.state, '', address);
}

/** Keeps the rest of the page in step with the open cluster. */
function followClusters(shown: Promise<void>): void {
  useWorld.subscribe(({ model }, before) => {
    if (model.inputs.length < before.model.inputs.length) clearAnswer();
  });
  useCluster.subscribe(({ generation, info, replay }, before) => {
    // Reset, Undo and Lessons must not wait for a long replay.
    if (replay?.isLong && !usePorts.getState().shell) connectPorts({ shell: framePort });
    if (generation === before.generation) return;
    if (before.info) useLog.setState({ entries: [] });
    dropShapeFromAddress();
    if (info?.lesson || before.info?.lesson) void shown.then(lessons).then(({ followCluster }) => followCluster());
  });
}

/** A demo opens at its start, and any other session at the moment when it was shared. */
async function openSharedSession(session: SavedSession): Promise<OpenOutcome> {
  const outcome = await openLink(session);
  if (outcome === 'opened' && session.demo?.marks.length) await startDemo();
  return outcome;
}

/** Handles a link that is pasted into this tab: if only the fragment differs, the browser does not load the page again. */
async function openPastedLink(): Promise<void> {
  const link = await takeLinkFromAddress();
  if (typeof link === 'string') reportBadLink(link);
  else if (link) await openSharedSession(link);
  else if (hasLessonLink()) await (await import('../features/course/lessons/open.ts')).openLessonLink();
}

function saveOnLeaving(): void {
  globalThis.addEventListener('pagehide', () => {
    const { status, model } = useWorld.getState();
    library.leave(status === 'ready' ? model : undefined);
  });
  globalThis.addEventListener('pageshow', () => library.renewLease());
  setInterval(() => library.renewLease(), LEASE_RENEW_MS);
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'hidden') void saveCluster('playhead');
  });
}

/** Resolves once no cluster is being opened. */
function whenOpened(): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (useWorld.getState().status === 'opening' && !useWorld.getState().failure) return;
      unsubscribe();
      resolve();
    };
    const unsubscribe = useWorld.subscribe(check);
    check();
  });
}

/**
 * Opens the share link in the URL, or else the saved cluster, or else a new one. The cluster boots while the page loads. `shown` resolves
 * once the page can show messages in the user's language.
 */
export async function connectSession(shown: Promise<void>): Promise<void> {
  const lesson = lessonInAddress(new URL(globalThis.location.href));
  const scenario = new URLSearchParams(globalThis.location.search).get('scenario');
  const demo = new URLSearchParams(globalThis.location.search).get('demo');
  const snapshot = new URLSearchParams(globalThis.location.search).get('snapshot');
  followClusters(shown);
  saveOnLeaving();
  const link = await takeLinkFromAddress();
  globalThis.addEventListener('hashchange', () => void openPastedLink());
  const opening = typeof link === 'object' ? openSharedSession(link) : resumeCluster(configFromAddress());
  await shown;
  reportProblems();
  if (typeof link === 'string') reportBadLink(link);
  const outcome = await opening;
  await whenOpened();
  connectPorts({ shell: framePort, editor: editorPort });
  if ((lesson || hasLessonLink()) && outcome !== 'superseded')
    await (await import('../features/course/lessons/open.ts')).openFromAddress(lesson);
  else if (demo !== null && !link && outcome !== 'superseded') await (await import('../features/demos/open.ts')).openAddressedDemo(demo);
  else if (scenario !== null && !link && outcome !== 'superseded') await (await scenarios()).openAddressedScenario(scenario);
  else if (snapshot !== null && !link && outcome !== 'superseded')
    await (await import('../actions/open-snapshot.ts')).openWatchedCluster(snapshot);
  const hot = import.meta.hot;
  if (hot && !isEmbedded) void import('./bridge.ts').then(({ connectBridge }) => connectBridge(hot));
}
