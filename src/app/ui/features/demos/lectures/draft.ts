// The lecture that a teacher is putting together. It is kept in the browser, and becomes a link.
import { create } from 'zustand';
import { EXPLAINER_IDS } from '#app/explainers/contents.ts';
import type { Lecture, LectureEntry, OwnMaterial } from '#app/lectures/lecture.ts';
import { ownId } from '#app/lectures/link.ts';
import { chaptersOf } from '#app/scenes/story/chapters.ts';
import { library, saveCluster } from '#app/state/clusters/open.ts';
import { withoutDetour } from '#app/state/demo.ts';
import { fileScopeOf } from '#app/state/sheet.ts';
import { readStored, writeStored } from '#app/state/storage.ts';
import { demoText } from '../../../actions/demos/chapters.ts';
import { allFiles, flushEdits } from '../../../actions/files/files.ts';
import { filesLoaded } from '../../../actions/files/persistence.ts';
import { beforeSheet } from '../../../actions/sheets/start.ts';

const KEY = 'lecture.draft';

/** Each id is that of an explainer, or of one of the teacher's clusters. */
export const useDraft = create<{ readonly ids: readonly string[] }>()(() => ({ ids: readStored(KEY)?.split(' ') ?? [] }));

export function setDraft(ids: readonly string[]): void {
  useDraft.setState({ ids });
  writeStored(KEY, ids.join(' ') || undefined);
}

export function toggleInDraft(id: string): void {
  const { ids } = useDraft.getState();
  setDraft(ids.includes(id) ? ids.filter((each) => each !== id) : [...ids, id]);
}

export function swapInDraft(a: string, b: string): void {
  setDraft(useDraft.getState().ids.map((id) => (id === a ? b : id === b ? a : id)));
}

/** The teacher's demos and sheets, by the ids of their clusters. */
export type OwnMaterials = ReadonlyMap<string, OwnMaterial>;

async function materialIn(id: string): Promise<OwnMaterial | undefined> {
  const { session, info } = (await library.find(id)) ?? {};
  if (!session) return undefined;

  const { demo, sheet } = session;
  // A demo that has only a title has a chapter for each action.
  if (demo?.title && demo.marks.length === 0 && session.inputs.length > 0)
    return {
      title: demoText(demo.title),
      session: { ...session, demo: { ...demo, marks: chaptersOf(session.inputs).map(({ mark }) => mark) } },
    };
  if (demo?.marks.length)
    return demo.readyId ? undefined : { title: demoText(demo.title) || (info?.name ?? ''), session: withoutDetour(session) };
  if (!sheet) return undefined;

  const files = allFiles().flatMap(({ name, text, lesson }) => (lesson === fileScopeOf(sheet) ? { name, text } : []));
  return { title: info?.name ?? sheet.name, session: beforeSheet(session), files };
}

/** Giving a lecture makes a copy of each of its entries, so only the first cluster with the same content is listed. */
export async function loadOwnMaterials(): Promise<OwnMaterials> {
  await Promise.all([saveCluster('playhead'), filesLoaded]);
  await library.flush();
  flushEdits();

  const byContent = new Map<string, [string, OwnMaterial]>();
  for (const { id, lesson } of (await library.list()).toSorted((a, b) => a.number - b.number)) {
    const material = lesson ? undefined : await materialIn(id);
    const { inputs, demo, sheet } = material?.session ?? {};
    const content = JSON.stringify([inputs, demo?.marks, sheet?.text]);
    if (material && !byContent.has(content)) byContent.set(content, [id, material]);
  }
  return new Map(byContent.values());
}

export const isAvailable = (id: string, materials: OwnMaterials): boolean => EXPLAINER_IDS.includes(id) || materials.has(id);

export function lectureOf(ids: readonly string[], materials: OwnMaterials): Lecture {
  const ownIds = ids.filter((id) => materials.has(id));
  const entries = ids.map((id): LectureEntry => (materials.has(id) ? { id: ownId(ownIds.indexOf(id)), own: materials.get(id) } : { id }));
  return { entries };
}
