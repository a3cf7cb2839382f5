import type { Model } from '#app/scenes/model.ts';
import { useWorld } from '#app/state/store.ts';
import type { ActionStart } from '#protocol/lanes.ts';
import { useViewRules } from './useViewRules.ts';
import type { ViewRules } from './view-rules.ts';

type Stop = Pick<ViewRules, 'fromInput' | 'isAsking'> & { readonly stopPosition: unknown };

/** Returns the start of the lanes and the ghosts, if a demo has another one than the last action. */
export function actionStartOf({ fromInput, stopPosition, isAsking }: Stop, { inputs }: Model): ActionStart | undefined {
  const isAtChapterEnd = stopPosition !== undefined && !isAsking;
  return inputs[fromInput ?? -1]?.position ?? (isAtChapterEnd ? 'lastPlayed' : undefined);
}

export function useActionStart(): ActionStart | undefined {
  const fromInput = useViewRules((rules) => rules.fromInput);
  const isAtChapterEnd = useViewRules((rules) => rules.stopPosition !== undefined && !rules.isAsking);
  return useWorld(({ model }) => actionStartOf({ fromInput, stopPosition: isAtChapterEnd || undefined, isAsking: false }, model));
}
