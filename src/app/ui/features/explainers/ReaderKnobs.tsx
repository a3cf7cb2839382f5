import { useEffect } from 'react';
import { type KnobSet, startValues } from '#app/explainers/knobs/knob.ts';
import type { Text } from '#app/lessons/lesson.ts';
import { changeKnob, useShownKnobs } from '../../actions/knobs.ts';
import { useKnobTargets } from '../../actions/useKnobTargets.ts';
import { KnobControls } from '../../kit/knobs/KnobControls.tsx';
import { KnobOutcome } from '../../kit/knobs/KnobOutcome.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import { useKnobTexts } from '../../kit/texts/knobs.ts';
import { Prose } from './Article.tsx';
import { KnobLines } from './KnobLines.tsx';
import { showParagraph } from '../../actions/reading/reader.ts';
import { useReader } from '../../actions/reading/reader-state.ts';
import '../../kit/knobs/knobs.css';

interface ReaderKnobsProps {
  readonly knobSet: KnobSet;
  /** The index of the paragraph. */
  readonly index: number;
  /** The stop's own sentence. */
  readonly says: Text;
}

export function ReaderKnobs({ knobSet, index, says }: ReaderKnobsProps): React.JSX.Element {
  const texts = useKnobTexts();
  const language = usePreferences((state) => state.language);
  const isShown = useReader(({ paragraph, isAsking }) => paragraph === index && !isAsking);
  const { values: ownValues, ...outcome } = useShownKnobs(knobSet);
  // The other stops go on from the starting values, so the reader's own come back only with this one.
  const values = isShown ? ownValues : startValues(knobSet.knobs);

  function change(name: string, value: string): void {
    if (useReader.getState().paragraph !== index) void showParagraph(index, 0, 'result');
    changeKnob(knobSet, name, value, () => void showParagraph(index, 0, 'result'));
  }
  useKnobTargets(knobSet, isShown, change);

  // A knob at the lower edge of the column has its result below that edge.
  const { lastTry } = outcome;
  useEffect(() => {
    if (lastTry) document.querySelector(`[data-paragraph="${index}"] .knob-result`)?.scrollIntoView({ block: 'nearest' });
  }, [lastTry, index]);

  return (
    <>
      <KnobControls knobs={knobSet.knobs} values={values} language={language} texts={texts} onChange={change} />
      <KnobOutcome
        {...{ knobSet, language, texts, ...outcome }}
        placeholder={says[language]}
        renderProse={(markup) => <Prose markup={markup} />}
      >
        <KnobLines knobSet={knobSet} values={values} />
      </KnobOutcome>
    </>
  );
}
