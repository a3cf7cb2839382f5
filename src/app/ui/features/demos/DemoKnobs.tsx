// The knobs of a ready demo's stop, beside its picture. The teacher asks the class for a value.
import i18next from 'i18next';
import { useCallback, useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { fillText } from '#app/explainers/knobs/fill.ts';
import { loadExplainerWithWords } from '#app/explainers/load-own.ts';
import { plainText } from '#app/explainers/markup.ts';
import { isOnOwnDetour, useDemo } from '#app/state/demo.ts';
import { useLecture } from '#app/lectures/state.ts';
import { world } from '#app/state/store.ts';
import { useChapters, useCursor, useIsAnswered } from '../../actions/demos/chapters.ts';
import { showKnobLines } from '../../actions/demos/panels.ts';
import { changeKnob, forgetKnobResults, setKnobValues, useShownKnobs } from '../../actions/knobs.ts';
import { useKnobTargets } from '../../actions/useKnobTargets.ts';
import { Button } from '../../kit/Button.tsx';
import { KnobControls } from '../../kit/knobs/KnobControls.tsx';
import { KnobOutcome } from '../../kit/knobs/KnobOutcome.tsx';
import { notify, reasonOf } from '../../kit/notices.ts';
import { usePreferences } from '../../kit/preferences.ts';
import '../../kit/texts/demos.ts';
import { useKnobTexts } from '../../kit/texts/knobs.ts';
import { useResolved } from '../../kit/useResolved.ts';
import styles from './DemoKnobs.module.css';
import { type KnobStop, dropTries, knobStopAt, tryKnobs } from './knob-try.ts';
import '../../kit/knobs/knobs.css';

function leaveStop(): void {
  dropTries();
  forgetKnobResults();
  setKnobValues({});
  showKnobLines(undefined);
}

function reportFailure(error: unknown): void {
  notify(i18next.t('failed', { ns: 'knobs', reason: reasonOf(error) }), { kind: 'problem' });
}

/** `isReady` is false until the stop has played with its starting values. */
function Panel({ knobStop, isReady }: { readonly knobStop: KnobStop; readonly isReady: boolean }): React.JSX.Element {
  const { knobSet } = knobStop;
  const texts = useKnobTexts();
  const language = usePreferences((state) => state.language);
  const { values, ...outcome } = useShownKnobs(knobSet);

  const lines = knobSet.lines && fillText(knobSet.lines, { knobs: knobSet.knobs, values }).trimEnd();
  useEffect(() => showKnobLines(lines), [lines, isReady]);
  useEffect(() => (isReady ? leaveStop : undefined), [isReady]);
  useEffect(() => leaveStop, []);

  const change = (name: string, value: string): void =>
    changeKnob(knobSet, name, value, () => void tryKnobs(knobStop).catch(reportFailure));
  useKnobTargets(knobSet, isReady, change);

  return (
    <div className={styles['panel']} data-knobs data-testid="demo-knobs">
      <KnobControls knobs={knobSet.knobs} values={values} language={language} texts={texts} onChange={isReady ? change : undefined} />
      <KnobOutcome {...{ knobSet, language, texts, ...outcome }} placeholder="" renderProse={plainText} />
    </div>
  );
}

export function DemoKnobs({ explainerId }: { readonly explainerId: string }): React.ReactNode {
  const { t } = useTranslation('demos');
  const whole = useResolved(useCallback(() => loadExplainerWithWords(explainerId, usePreferences.getState().language), [explainerId]));
  const explainer = useLecture((state) => state.explainer) ?? whole;
  const chapters = useChapters();
  const cursor = useCursor(chapters);
  const isAnswered = useIsAnswered(cursor);
  const isOnDetour = useDemo(isOnOwnDetour);
  // The knobs need a pointer, so a lecture gives their room to the picture until the teacher asks for them.
  const isInLecture = useLecture(({ lecture }) => lecture !== undefined);
  const [openedAt, setOpenedAt] = useState<number>();
  const knobStop = useMemo(
    () => explainer && knobStopAt(explainer, chapters, cursor.index, world.config),
    [explainer, chapters, cursor.index],
  );

  // The knobs could give away the answer to an open question.
  if (!knobStop || isOnDetour || cursor.phase === 'question') return undefined;
  if (isInLecture && openedAt !== cursor.index)
    return (
      <Button
        small
        look="outlined"
        className={styles['open']}
        data-auto-hide
        data-testid="demo-knobs-open"
        onClick={() => setOpenedAt(cursor.index)}
      >
        {t('otherValues')}
      </Button>
    );
  return <Panel key={cursor.index} knobStop={knobStop} isReady={isAnswered} />;
}
