// Finds the cluster that a worksheet prints for a demo: the one before its first question.
//
// A later question gets no picture, because the cluster before it shows the answers to the earlier ones.
import type { Explainer } from '#app/explainers/explainer.ts';
import { recordDemo } from '#app/explainers/recorder.ts';
import { type LayerChoices, entranceChoices } from '#app/scenes/cluster/layers.ts';
import { EMPTY_MODEL, type Model, applyUpdate } from '#app/scenes/model.ts';
import { chaptersOf, viewMarkOf } from '#app/scenes/story/chapters.ts';
import { isAtEnd } from '#app/scenes/story/stops.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import { CLUSTER_LAYERS, type ClusterLayer } from '#protocol/cluster-layers.ts';
import type { ClusterAnswer } from '#protocol/cluster.ts';
import type { ChapterScene, SavedSession, StoryFrame } from '#protocol/index.ts';

export interface ClusterBefore {
  readonly model: Model;
  readonly answer: ClusterAnswer;
  readonly choices: LayerChoices;
}

const MAX_STEPS = 200;

/** Paper has only the Cluster picture. These layers tell what the other views would. */
const LAYERS_OF_VIEW: Partial<Record<string, readonly ClusterLayer[]>> = { scheduling: ['requests', 'labels'], apps: ['labels'] };

/** An opened pod asks the page's own cluster for its parts, so a pod stays closed. */
const OPENING_LAYERS: readonly ClusterLayer[] = ['inside', 'processes', 'process-ids'];

/** Returns the layers that the question's slide switches on or off. */
function choicesOf({ view = '', layers = [], without = [] }: ChapterScene): LayerChoices {
  const on = [...layers, ...(LAYERS_OF_VIEW[view] ?? [])];
  // The Scheduling view draws only the nodes and their pods.
  const off = [...without, ...OPENING_LAYERS, ...(view === 'scheduling' ? ['services', 'control-plane'] : [])];
  const chosen = CLUSTER_LAYERS.filter((layer) => on.includes(layer) || off.includes(layer));
  return { ...Object.fromEntries(chosen.map((layer) => [layer, !off.includes(layer)])), ...entranceChoices(off) };
}

/** Returns undefined if the clicker meets no question. */
export async function beforeFirstQuestion(session: SavedSession, cluster: ClusterDriver): Promise<ClusterBefore | undefined> {
  const chapters = chaptersOf(session.inputs, session.demo?.marks);
  const index = chapters.findIndex(({ mark }) => mark.question && !mark.deeper);
  const chapter = chapters[index];
  if (!chapter) return undefined;

  let model = applyUpdate(EMPTY_MODEL, await cluster.open(session.config, session));
  let frame: StoryFrame | undefined;
  const update = async (command: Parameters<ClusterDriver['update']>[0]): Promise<void> => {
    const result = await cluster.update(command);
    [model, frame] = [applyUpdate(model, result), result.story];
  };

  // A question in the middle of an action is reached by the steps that the class sees, because the exact state may be ahead of them.
  const action = chapter.mark.offset && session.inputs[chapter.inputIndex];
  await update({ type: 'seek', to: action ? { position: action.position } : chapter.start });
  const isReached = (): boolean => !action || isAtEnd(chapters, index - 1, { model, frame });
  for (let step = 0; step < MAX_STEPS && !isReached(); step++) await update({ type: 'story', move: 'next', playing: false });

  const choices = choicesOf(viewMarkOf(chapters, index) ?? {});
  const layers = CLUSTER_LAYERS.filter((layer) => choices[layer]);
  const answer = await cluster.query<'cluster'>({ type: 'cluster', showSystem: false, layers });
  return { model, answer: { ...answer, cause: undefined, request: undefined, ghosts: [] }, choices };
}

/** Records an explainer only as far as it is needed. */
export async function beforeFirstPoll(explainer: Explainer, cluster: ClusterDriver): Promise<ClusterBefore | undefined> {
  const index = explainer.stops.findIndex(({ poll, text, isDeeper }) => poll && text && !isDeeper);
  if (index < 0) return undefined;

  return beforeFirstQuestion(await recordDemo({ ...explainer, stops: explainer.stops.slice(0, index + 1) }, cluster), cluster);
}
