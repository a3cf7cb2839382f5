import { useTranslation } from 'react-i18next';
import { useIsLectureSlide } from '#app/lectures/state.ts';
import { placeAmongShown } from '#app/scenes/story/stops.ts';
import { useChapters, useCursor, useIsAnswered } from '../../actions/demos/chapters.ts';
import { useIsSummary } from '../../actions/demos/slide.ts';
import { DeeperButton } from './DeeperButton.tsx';
import styles from './SlideFooter.module.css';
import { Tally } from './Tally.tsx';
import { useAutoHide } from './useAutoHide.ts';
import '../../kit/texts/demos.ts';

/** The bottom of a presented demo: the question's options with their votes, and a bar for the progress. */
export function SlideFooter(): React.JSX.Element {
  const { t } = useTranslation('demos');
  const chapters = useChapters();
  const cursor = useCursor(chapters);
  const isAnswered = useIsAnswered(cursor);
  const isSummary = useIsSummary();
  const isLectureSlide = useIsLectureSlide();
  const { number, count } = placeAmongShown(chapters, cursor);
  useAutoHide();
  return (
    <footer className={styles['footer']} aria-label={t('hands.label')} aria-live="polite" data-testid="demo-footer">
      {!isSummary && !isLectureSlide && <Tally mark={chapters[cursor.index]?.mark} cursor={cursor} showsRight={isAnswered} />}
      {!isLectureSlide && <DeeperButton className={styles['deeper']} />}
      <div className={styles['progress']} style={{ backgroundSize: `${(100 * number) / (count || 1)}%` }} />
    </footer>
  );
}
