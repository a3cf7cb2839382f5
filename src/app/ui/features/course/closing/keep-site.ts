// Puts the finished site into My clusters, as a cluster of its own that belongs to no lesson.
import { sha256Hex } from '#lib/base/sha256.ts';
import { backgroundCluster } from '#app/lessons/background.ts';
import type { Lesson } from '#app/lessons/lesson.ts';
import { setUp } from '#app/lessons/run/solve.ts';
import type { FinishedSite } from '#app/lessons/site/finished.ts';
import { actsThatRun } from '#app/lessons/site/lesson.ts';
import { library, openSavedCluster } from '#app/state/clusters/open.ts';
import { readStored, writeStored } from '#app/state/storage.ts';
import { activateFile, useFiles } from '#app/ui/actions/files/files.ts';
import { importFiles } from '#app/ui/actions/start-lesson.ts';

/** Holds the id of the kept cluster, and a hash of the files from which it was made. */
const KEPT = 'lessons.siteCluster';

async function addCluster(lesson: Lesson, site: FinishedSite, name: string): Promise<string> {
  const hash = sha256Hex(JSON.stringify(site.files));
  const [keptId, keptHash] = readStored(KEPT)?.split(' ') ?? [];
  const kept = keptHash === hash ? await library.find(keptId) : undefined;
  if (kept) return kept.info.id;

  const copy = backgroundCluster();
  try {
    await setUp({ ...lesson, files: site.files, before: actsThatRun('uploads', site.files, site.image) }, copy);
    const { info } = library.add(await copy.save(), { origin: 'new', name });
    writeStored(KEPT, `${info.id} ${hash}`);
    await importFiles(site.files, []);
    return info.id;
  } finally {
    copy.close();
  }
}

/** Opens the kept cluster, with the site's manifest in the editor. */
export async function openKeptSite(clusterId: string, { files: [manifest] }: FinishedSite): Promise<void> {
  if ((await openSavedCluster(clusterId)) !== 'opened') return;

  const file = useFiles.getState().files.find(({ text }) => text === manifest?.text);
  if (file) activateFile(file.id);
}

let pending: Promise<unknown> = Promise.resolve();

/** Returns the id of the cluster. The same site is kept only once, and its files join the user's own. */
export function keepSite(lesson: Lesson, site: FinishedSite, name: string): Promise<string> {
  const keeping = pending.then(() => addCluster(lesson, site, name));
  pending = keeping.catch(() => undefined);
  return keeping;
}
