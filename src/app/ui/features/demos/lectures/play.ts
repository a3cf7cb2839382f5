// Gives a lecture: the clicker goes on from the end of each demo or sheet into the next, which has been prepared meanwhile.
//
// Each entry is a cluster like any other demo's. One that has been opened is opened again on the way back, with its show of hands.
import '../../../kit/texts/demos.ts';
import i18next from 'i18next';
import { loadExplainer } from '#app/explainers/load.ts';
import { LECTURE_FRAGMENT, LECTURE_PARAMETER, type Lecture, type LectureEntry, READY_LECTURE_IDS } from '#app/lectures/lecture.ts';
import { ENTRIES_MAX, entryCountOf, picturesOfLecture, readLecture, writeLecture } from '#app/lectures/link.ts';
import { isAboutTime } from '#app/scenes/lanes/about-time.ts';
import { editClusterAddress } from '#app/state/address.ts';
import { carryPictures } from '#app/state/carried-pictures.ts';
import { useCluster } from '#app/state/clusters/current.ts';
import { type OpenOutcome, importCluster, openSavedCluster } from '#app/state/clusters/open.ts';
import { type DemoState, setHands, useDemo } from '#app/state/demo.ts';
import { useShownStop } from '#app/state/demo-stop.ts';
import { handKeysBack, isInFrame } from '#app/state/embed.ts';
import { changeLecture, forgetLecture, useLecture } from '#app/lectures/state.ts';
import { currentMode } from '#app/state/mode.ts';
import type { SharedStop } from '#app/state/saved-demo.ts';
import { useWorld, world } from '#app/state/store.ts';
import { useViews } from '#app/state/views.ts';
import { worker } from '#app/state/world.ts';
import type { SavedSession } from '#protocol/index.ts';
import { demoText } from '../../../actions/demos/chapters.ts';
import { type Direction, moveWithin, setLecturePlayer } from '../../../actions/demos/clicker.ts';
import { showDemoDialog } from '../../../actions/demos/panels.ts';
import { hasStop, openSharedStop, showDemoEnd, startDemo, stopOnScreen } from '../../../actions/demos/present.ts';
import { openLink } from '../../../actions/session/links.ts';
import { actionStartOf } from '../../../actions/useActionStart.ts';
import { useViewRules } from '../../../actions/useViewRules.ts';
import { dismissNotice, notify, notifyUntilRead, reasonOf } from '../../../kit/notices.ts';
import { setPreference } from '../../../kit/preferences.ts';
import { recordInBackground } from '../open.ts';
import { storePlace, storedPlace } from './place.ts';

/** The recordings of the ready demos, by their ids. */
const recordings = new Map<string, Promise<SavedSession>>();

/** The clusters and the shows of hands of the entries that have been opened, by their indexes. */
let clusterIds: Partial<Record<number, string>> = {};
let hands: Partial<Record<number, DemoState['hands']>> = {};

/** The presses, in order. The presenter's own queue drops its moves when a demo ends. */
let presses: Promise<unknown> = Promise.resolve();

function sessionOf({ id, own }: LectureEntry): Promise<SavedSession> {
  if (own) return Promise.resolve(own.session);

  const recording = recordings.get(id) ?? loadExplainer(id).then(recordInBackground);
  recordings.set(id, recording);
  recording.catch(() => recordings.delete(id));
  return recording;
}

/** Records the next entry, and downloads the simulator's code for it. A failure is reported when the entry is opened. */
function prepareNext(): void {
  const { lecture, index } = useLecture.getState();
  const next = lecture?.entries[index + 1];
  if (!next) return;

  sessionOf(next).then(
    ({ inputs }) => worker().preload({ inputs: inputs.map(({ input }) => input), queries: [] }),
    () => undefined,
  );
}

async function openCluster(entry: LectureEntry, index: number): Promise<OpenOutcome> {
  const known = clusterIds[index];
  if (known !== undefined && known === useCluster.getState().info?.id) return 'opened';

  const reopened = known === undefined ? 'missing' : await openSavedCluster(known);
  if (reopened !== 'missing') return reopened;

  const session = await sessionOf(entry);
  if (entry.own) return openLink({ session, ...(entry.own.files && { files: entry.own.files }) });
  return importCluster(session, { origin: 'new', name: i18next.t('clusterName', { ns: 'demos', title: demoText(session.demo?.title) }) });
}

/** A sheet is run live, so it stays where it was left. */
async function goToStop(at: 'start' | 'end' | SharedStop): Promise<void> {
  if (currentMode().name === 'sheet') return;
  await (at === 'start' ? startDemo() : at === 'end' ? showDemoEnd() : openSharedStop(at));
}

function keepPlace(): void {
  const { lecture, index, isOver, isJoining } = useLecture.getState();
  if (lecture && !isJoining) storePlace(lecture, { index, isOver, clusterIds, stop: stopOnScreen() });
}

async function openEntry(lecture: Lecture, index: number, at: 'start' | 'end' | SharedStop): Promise<OpenOutcome> {
  const entry = lecture.entries[index] as LectureEntry;
  if (useLecture.getState().lecture === lecture) hands[useLecture.getState().index] = useDemo.getState().hands;

  changeLecture({ isJoining: true });
  try {
    const outcome = await openCluster(entry, index);
    if (outcome !== 'opened') return outcome;

    clusterIds[index] = useCluster.getState().info?.id;
    changeLecture({ lecture, index, isOver: false });
    await goToStop(at);
    setHands(hands[index] ?? {});
    prepareNext();
    return outcome;
  } catch (error) {
    notify(i18next.t('lecture.failed', { ns: 'demos', reason: reasonOf(error) }), { kind: 'problem' });
    return 'failed';
  } finally {
    changeLecture({ isJoining: false });
    keepPlace();
  }
}

async function hasStopWithin(direction: Direction): Promise<boolean> {
  if (currentMode().name !== 'sheet') return hasStop(direction);
  return (await import('../../../actions/sheets/run.ts')).hasSheetStop(direction);
}

async function hasLanesToShow(): Promise<boolean> {
  const rules = useViewRules.getState();
  const isAtClusterStop = useShownStop.getState().closed !== undefined && useViews.getState().main === 'cluster';
  if (!rules.isSlide || !rules.opensLanes || !rules.showsLanes || !isAtClusterStop) return false;

  const { lanes } = await world.query({ type: 'lanes', since: actionStartOf(rules, useWorld.getState().model) });
  return lanes !== undefined && isAboutTime(lanes);
}

// The lanes' screen belongs to one stop.
useShownStop.subscribe(({ closed }, before) => {
  if (closed !== before.closed && useLecture.getState().showsLanes) changeLecture({ showsLanes: false });
});

async function move(direction: Direction): Promise<void> {
  const { lecture, index, isOver, showsLanes } = useLecture.getState();
  if (!lecture) return;
  if (direction === 'previous' && (isOver || showsLanes)) return changeLecture({ isOver: false, showsLanes: false });
  if (direction === 'next' && !showsLanes && !isOver && (await hasLanesToShow())) return changeLecture({ showsLanes: true });
  if (!isOver && (await hasStopWithin(direction))) return moveWithin(direction);

  const nextIndex = index + (direction === 'next' ? 1 : -1);
  if (lecture.entries[nextIndex]) await openEntry(lecture, nextIndex, direction === 'next' ? 'start' : 'end');
  else if (direction === 'next' && !isOver) changeLecture({ isOver: true });
  else if (isInFrame) handKeysBack(direction);
}

function moveInLecture(direction: Direction): Promise<void> {
  const result = presses.then(() => move(direction));
  presses = result.catch(() => undefined);
  return result;
}

setLecturePlayer(moveInLecture);

function endLecture(): void {
  forgetLecture();
  editClusterAddress((address) => {
    address.searchParams.delete(LECTURE_PARAMETER);
    if (address.hash.startsWith(LECTURE_FRAGMENT)) address.hash = '';
  });
}

// Opening any other cluster ends the lecture.
useCluster.subscribe(({ info }) => {
  const { lecture, index, isJoining } = useLecture.getState();
  if (lecture && !isJoining && info?.id !== clusterIds[index]) endLecture();
});

globalThis.addEventListener('pagehide', keepPlace);

async function begin(lecture: Lecture, isReloaded: boolean): Promise<OpenOutcome> {
  const place = isReloaded ? storedPlace(lecture) : undefined;
  [clusterIds, hands] = [place?.clusterIds ?? {}, {}];
  forgetLecture();

  const preparing = { kind: 'done', text: i18next.t('lecture.preparing', { ns: 'demos' }) } as const;
  notifyUntilRead(preparing);
  const outcome = await openEntry(lecture, place?.index ?? 0, place?.stop ?? 'start');
  dismissNotice(preparing);

  if (outcome === 'opened') changeLecture({ isOver: place?.isOver === true });
  return outcome;
}

/** Presents a lecture from its start. */
export async function startLecture(lecture: Lecture): Promise<void> {
  showDemoDialog(undefined);
  setPreference('presenter', true);
  if ((await begin(lecture, false)) !== 'opened') return;

  editClusterAddress((address) => writeLecture(address, lecture));
  carryPictures(picturesOfLecture(lecture));
}

/** Opens the lecture of the page's address. After a reload it goes on where it was. */
export async function openAddressedLecture(address: URL): Promise<OpenOutcome> {
  const lecture = readLecture(address);
  if ('problem' in lecture) {
    const text = i18next.t(`lecture.link.${lecture.problem}`, { ns: 'demos', id: lecture.id ?? '', ids: READY_LECTURE_IDS.join(', ') });
    notifyUntilRead({ kind: 'problem', text });
    return 'failed';
  }

  if (!address.searchParams.has('presenter')) setPreference('presenter', true);
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const outcome = await begin(lecture, navigation?.type !== 'navigate');

  const total = entryCountOf(address);
  if (outcome === 'opened' && total > ENTRIES_MAX)
    notifyUntilRead({ kind: 'problem', text: i18next.t('lecture.link.tooMany', { ns: 'demos', total, limit: ENTRIES_MAX }) });
  return outcome;
}
