// Creates the link to the open cluster, with the files that belong to it.
import { useLesson } from '#app/lessons/state.ts';
import { type LinkChoices, type LinkContents, filesOfAppliedProjects, linkContents } from '#app/project/link-contents.ts';
import { hasMarkdownName, hasScenarioName } from '#app/project/markdown.ts';
import { useCluster } from '#app/state/clusters/current.ts';
import { withoutDetour } from '#app/state/demo.ts';
import { isEmbedded } from '#app/state/embed.ts';
import { world } from '#app/state/store.ts';
import { useWhatIfs } from '#app/state/what-if.ts';
import { stopOnScreen } from '../demos/present.ts';
import type { FileText, SavedSession } from '#protocol/index.ts';
import { beforeSheet } from '../sheets/start.ts';
import { flushEdits, shownFiles, useFiles } from '../files/files.ts';
import { linkTo } from './links.ts';

export interface SharedLink extends Pick<LinkContents, 'manifestNames' | 'sourceNames'> {
  readonly address: URL;
}

/** An embed has only what its own link held, so nothing is left out there. */
export const DEFAULT_CHOICES: LinkChoices = { hasManifests: true, hasSource: isEmbedded };

/** All the files in the editor belong to an open sheet. The other sheets of its folder stay out of the link. */
function filesOf(session: SavedSession): readonly FileText[] {
  const files = shownFiles(useFiles.getState()).map(({ name, text }) => ({ name, text }));
  return session.sheet ? files.filter(({ name }) => !hasMarkdownName(name)) : filesOfAppliedProjects(session, files);
}

/** A scenario cannot run without its scripts and assets, so they are shared as a lesson's files are. */
function scenarioFileNames({ sheet }: SavedSession): readonly string[] {
  return sheet && hasScenarioName(sheet.name) ? (sheet.reading?.keptFiles ?? []) : [];
}

export async function shareCluster(choices = DEFAULT_CHOICES, isSheetAtStart = false): Promise<SharedLink> {
  const progress = useCluster.getState().info?.lesson;
  const present = withoutDetour(await world.save());
  const saved = isSheetAtStart ? beforeSheet(present) : present;

  flushEdits();
  const own = progress ? (await import('../start-lesson.ts')).ownLessonFiles() : filesOf(saved);
  const lessonNames = useLesson.getState().lesson?.files.map(({ name }) => name) ?? [];

  const { session, files, ...names } = linkContents(saved, own, [...lessonNames, ...scenarioFileNames(saved)], choices);
  const { shown } = useWhatIfs.getState();
  const whatIf = shown?.kind === 'workload' && !choices.hasManifests ? { ...shown, file: undefined } : shown;
  const linked = { ...session, stop: session.demo?.marks.length ? stopOnScreen() : undefined };
  return { address: await linkTo(linked, progress, progress || files.length > 0 ? files : undefined, whatIf), ...names };
}
