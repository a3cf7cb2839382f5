import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useLesson } from '../../../lessons/state.ts';
import { useDemo } from '../../../state/demo.ts';
import { useWorld } from '../../../state/store.ts';
import type { WorldState } from '../../../state/store.ts';
import type { Chapter } from '../../../view/story/chapters.ts';
import type { Cursor } from '../../../view/story/stops.ts';
import { chapterName, useChapters, useCursor } from '../../actions/demos/chapters.ts';
import { showDemoDialog } from '../../actions/demos/panels.ts';
import { openChapter } from '../../actions/demos/present.ts';
import { IconButton } from '../../kit/Button.tsx';
import styles from './ChapterBar.module.css';

/** The maximum number of chapters in the bar. Stepping back brings earlier ones into view. */
const MAX_CHAPTERS = 60;

/** Returns how much of the current chapter has been played, from 0 to 1. */
function progressOf({ frame, model }: WorldState, chapter: Chapter | undefined, { phase }: Cursor): number {
  if (phase !== 'playing') return phase === 'done' ? 1 : 0;
  if (frame && frame.inputIndex === chapter?.inputIndex) return frame.number / (frame.count ?? frame.number + 2);
  return model.quiet || (frame && chapter && frame.inputIndex > chapter.inputIndex) ? 1 : 0;
}

/** One segment for each chapter. A click goes to its first step. */
export function ChapterBar(): React.JSX.Element {
  const { t } = useTranslation('story');
  const chapters = useChapters();
  const cursor = useCursor(chapters);
  const current = cursor.index;
  const progress = useWorld((state) => progressOf(state, chapters[current], cursor));
  const inLesson = useLesson((state) => state.lesson !== undefined);
  const inDetour = useDemo(({ demo }) => demo.prepared !== undefined);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    const item = list.current?.querySelector('[aria-current]')?.parentElement;
    if (item && list.current) list.current.scrollLeft = item.offsetLeft + item.offsetWidth - list.current.clientWidth;
  }, [current]);
  if (chapters.length === 0) return <p className={styles['empty']}>{t('noChapters')}</p>;
  const first = Math.max(0, Math.min(current - MAX_CHAPTERS / 2, chapters.length - MAX_CHAPTERS));
  return (
    <>
      <ol ref={list} className={styles['bar']} aria-label={t('chapters')} data-testid="chapters">
        {chapters.slice(first, first + MAX_CHAPTERS).map((chapter, offset) => {
          const index = first + offset;
          const name = chapterName(chapter);
          const filled = index < current ? 1 : index === current ? progress : 0;
          return (
            <li key={index}>
              <button
                type="button"
                title={name}
                aria-current={index === current ? 'step' : undefined}
                data-testid="chapter"
                onClick={() => void openChapter(index)}
              >
                <span className={styles['title']}>{name}</span>
                <span className={styles['track']}>
                  <span style={{ width: `${filled * 100}%` }} />
                </span>
              </button>
            </li>
          );
        })}
      </ol>
      {!inLesson && !inDetour && (
        <IconButton icon="edit" label={t('editChapters')} data-testid="edit-chapters" onClick={() => showDemoDialog('chapters')} />
      )}
    </>
  );
}
