import { useEffect, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useLesson } from '../../lessons/state.ts';
import { useWorld, world } from '../../state/store.ts';
import type { WorldState } from '../../state/store.ts';
import { chaptersOf } from '../../view/story/chapters.ts';
import type { Chapter } from '../../view/story/chapters.ts';
import styles from './ChapterBar.module.css';

/** Earlier chapters of a longer session are reached by stepping back, which moves this window. */
const MAX_CHAPTERS = 60;

/** Returns how much of a chapter has been played, from 0 to 1. */
function progressOf({ frame, model }: WorldState, chapter: Chapter): number {
  if (frame && frame.inputIndex === chapter.inputIndex) return frame.number / (frame.count ?? frame.number + 2);
  return frame || model.quiet ? 1 : 0;
}

/** One segment for each action of the user. A click goes to its first step. */
export function ChapterBar(): React.JSX.Element {
  const { t } = useTranslation('story');
  const inputs = useWorld((state) => state.model.inputs);
  const setUpInputs = useLesson((state) => state.lesson?.before.length ?? 0);
  const chapters = useMemo(() => chaptersOf(inputs).filter(({ inputIndex }) => inputIndex >= setUpInputs), [inputs, setUpInputs]);
  const current = useWorld(({ frame, model }) =>
    chapters.findLastIndex(({ inputIndex, position }) => (frame ? inputIndex <= frame.inputIndex : position <= model.position)),
  );
  const progress = useWorld((state) => (chapters[current] ? progressOf(state, chapters[current]) : 0));
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    const item = list.current?.querySelector('[aria-current]')?.parentElement;
    if (item && list.current) list.current.scrollLeft = item.offsetLeft + item.offsetWidth - list.current.clientWidth;
  }, [current]);
  if (chapters.length === 0) return <p className={styles['empty']}>{t('noChapters')}</p>;
  const first = Math.max(0, Math.min(current - MAX_CHAPTERS / 2, chapters.length - MAX_CHAPTERS));
  return (
    <ol ref={list} className={styles['bar']} aria-label={t('chapters')} data-testid="chapters">
      {chapters.slice(first, first + MAX_CHAPTERS).map(({ inputIndex, position, title }, offset) => {
        const index = first + offset;
        const text = typeof title === 'string' ? title : t(`chapter.${title.key}`, { name: title.name });
        const filled = index < current ? 1 : index === current ? progress : 0;
        return (
          <li key={inputIndex}>
            <button
              type="button"
              title={text}
              aria-current={index === current ? 'step' : undefined}
              data-testid="chapter"
              onClick={() => void world.openChapter(position)}
            >
              <span className={styles['title']}>{text}</span>
              <span className={styles['track']}>
                <span style={{ width: `${filled * 100}%` }} />
              </span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}
