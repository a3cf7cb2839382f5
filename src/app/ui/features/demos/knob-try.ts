// Plays a ready demo's stop with other values of its knobs. The try is a detour, so the next stop goes on from the prepared demo.
import type { Explainer, Stop } from '#app/explainers/explainer.ts';
import { branchWith } from '#app/explainers/knobs/branch.ts';
import type { KnobSet } from '#app/explainers/knobs/knob.ts';
import { Recorder } from '#app/explainers/recorder.ts';
import { changeDemo, setDemoScene, setTryingKnobs, useDemo } from '#app/state/demo.ts';
import { useWorld, world } from '#app/state/store.ts';
import { worker } from '#app/state/world.ts';
import { type Chapter, inputIndexesOf } from '#app/scenes/story/chapters.ts';
import { demoSupportsKnobs } from '#lib/base/compat/demos.ts';
import { LANGUAGES } from '#lib/base/languages.ts';
import type { DemoText, WorldConfig } from '#protocol/index.ts';
import { enqueueMove } from '../../actions/demos/queue.ts';
import { showWholeScene } from '../../actions/demos/scene.ts';
import { showKnobResult, valuesOf } from '../../actions/knobs.ts';
import { recordUnseen, sendUnseen } from '../../actions/unseen-cluster.ts';

export interface KnobStop {
  readonly explainer: Explainer;
  readonly stop: Stop;
  readonly knobSet: KnobSet;
  readonly chapters: readonly Chapter[];
  /** The index of the stop's chapter. */
  readonly index: number;
}

let latestTry = new AbortController();

/** Compares the languages that the demo was saved with. A name that a teacher has typed is a plain string. */
const isSavedName = (saved: DemoText | undefined, name: Stop['name']): boolean =>
  typeof saved === 'object' && LANGUAGES.every((language) => saved[language] === undefined || saved[language] === name[language]);

/** Returns undefined unless the chapter has knobs, and the demo still has the explainer's stops. A teacher may have changed them. */
export function knobStopAt(explainer: Explainer, chapters: readonly Chapter[], index: number, config: WorldConfig): KnobStop | undefined {
  const { stops } = explainer;
  const stop = stops[index];
  const isUnchanged = chapters.length === stops.length && stops.every(({ name }, at) => isSavedName(chapters[at]?.mark.name, name));
  if (!stop?.knobSet || !isUnchanged || !demoSupportsKnobs(config.options)) return undefined;

  return { explainer, stop, knobSet: stop.knobSet, chapters, index };
}

async function playTry({ explainer, stop, knobSet, chapters, index }: KnobStop, signal: AbortSignal): Promise<void> {
  world.pause();
  const prepared = useDemo.getState().demo.prepared ?? (await worker().save());
  // A saved demo has the inputs of its release, which may not be those of today's explainer.
  const [inputCount = 0] = inputIndexesOf(chapters, index, prepared.inputs);
  const endPosition = prepared.inputs[inputCount]?.position ?? 0;
  setTryingKnobs(true);
  changeDemo({ prepared });

  const values = valuesOf(knobSet);
  const { model } = useWorld.getState();
  const recorder = new Recorder(explainer, { boot: () => Promise.resolve(model), update: sendUnseen });
  const start = { inputCount, endPosition, isAtStep: inputCount > 0 };
  await recordUnseen(() => recorder.recordInPlace(stop, branchWith(stop, values), model, start));

  const { lastMark = {} } = recorder;
  setDemoScene(lastMark);
  showWholeScene(lastMark);
  await showKnobResult(knobSet, recorder.lastTry(values), signal);
}

/** Drops the tries that have not begun, and the results of those that have. */
export function dropTries(): AbortSignal {
  latestTry.abort();
  latestTry = new AbortController();
  return latestTry.signal;
}

export function tryKnobs(knobStop: KnobStop): Promise<void> {
  const signal = dropTries();
  return enqueueMove(async () => {
    if (!signal.aborted) await playTry(knobStop, signal);
  });
}
