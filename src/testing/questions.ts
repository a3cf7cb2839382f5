// Checks that a question is drawn before its action, on the slide and on the worksheet.
import { beforeFirstQuestion } from '#app/lectures/first-question.ts';
import type { Model } from '#app/scenes/model.ts';
import type { Chapter } from '#app/scenes/story/chapters.ts';
import { useShownStop } from '#app/state/demo-stop.ts';
import { useScheduling } from '#app/state/scheduling.ts';
import { useWorld, worker } from '#app/state/world.ts';
import type { SavedSession } from '#protocol/index.ts';
import { hostDriver } from '#server/host-driver.ts';

const placementsOf = ({ pods }: Model): readonly string[] =>
  [...pods.values()].flatMap(({ key, node }) => (node ? `${key} on ${node}` : []));

function lateness(model: Model, { start }: Chapter): readonly string[] {
  const isLate = 'position' in start ? model.position > start.position : model.nowUs > start.timeUs;
  return isLate ? ['the cluster is drawn after the action has begun'] : [];
}

/** A decision has the nodes as the scheduler saw them, which must be as they were before the action. */
async function decisionSpoilers(before: Model): Promise<readonly string[]> {
  const { place, pictureStep } = useScheduling.getState();
  const { found } = await worker().query({ type: 'attempt', messageId: place.messageId });
  if (!found || pictureStep > 0) return ['the decision is not at its first step'];

  const drawn = found.nodes.flatMap(({ name, residents }) => residents.map(({ key }) => `${key} on ${name}`));
  return drawn.filter((placement) => !placementsOf(before).includes(placement)).map((placement) => `${placement} is drawn already`);
}

/**
 * Lists what the page gives away at the question of a chapter.
 * @param before the cluster at the end of the chapter before it
 */
export async function screenSpoilers(chapter: Chapter, before: Model): Promise<readonly string[]> {
  const { stop, isAsking, closed } = useShownStop.getState();
  if (!isAsking || closed) return ['the page is not at the question'];

  return stop?.steps?.of === 'decision' ? decisionSpoilers(before) : lateness(useWorld.getState().model, chapter);
}

/** Lists what the worksheet's picture gives away. `chapter` has the first question that the clicker meets. */
export async function worksheetSpoilers(session: SavedSession, chapter: Chapter, before: Model): Promise<readonly string[]> {
  const printed = await beforeFirstQuestion(session, hostDriver());
  if (!printed) return ['there is no picture'];

  const added = placementsOf(printed.model).filter((placement) => !placementsOf(before).includes(placement));
  return [...lateness(printed.model, chapter), ...added.map((placement) => `${placement} is printed already`)];
}
