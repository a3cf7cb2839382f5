import { memo, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useLesson } from '#app/lessons/state.ts';
import { useDemo } from '#app/state/demo.ts';
import { goToStep, type Sequence } from '#app/state/sequence.ts';
import { useWorld } from '#app/state/store.ts';
import type { WorldState } from '#app/state/store.ts';
import type { Chapter } from '#app/scenes/story/chapters.ts';
import type { Cursor } from '#app/scenes/story/stops.ts';
import { chapterName, useChapters, useCursor } from '../../actions/demos/chapters.ts';
import { showDemoDialog } from '../../actions/demos/panels.ts';
import { openChapter } from '../../actions/demos/present.ts';
import { IconButton } from '../../kit/Button.tsx';
import styles from './ChapterBar.module.css';

/** The maximum number of segments in the bar. Stepping back brings earlier ones into view. */
const MAX_SEGMENTS = 60;

/** Returns how much of the current chapter has been played, from 0 to 1. */
function progressOf({ frame, model }: WorldState, chapter: Chapter | undefined, { phase }: Cursor): number {
  if (phase !== 'playing') return phase === 'done' ? 1 : 0;
  if (frame && frame.inputIndex === chapter?.inputIndex) return frame.number / (frame.count ?? frame.number + 2);
  return model.quiet || (frame && chapter && frame.inputIndex > chapter.inputIndex) ? 1 : 0;
}

interface SegmentsProps {
  readonly label: string;
  readonly testId: 'chapter' | 'sequence-step';
  readonly names: readonly string[];
  readonly current: number;
  /** How much of the current segment is filled, from 0 to 1. */
  readonly progress: number;
  readonly isCompact?: boolean | undefined;
  readonly onOpen: (index: number) => void;
}

function Segments({ label, testId, names, current, progress, onOpen, isCompact }: SegmentsProps): React.JSX.Element {
  // Beside a lesson's column the names would be cut, so they are only tooltips.
  const isInLesson = useLesson(({ lesson }) => lesson !== undefined);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    // Avoids a forced layout.
    requestAnimationFrame(() => {
      const item = list.current?.querySelector('[aria-current]')?.parentElement;
      if (item && list.current) list.current.scrollLeft = item.offsetLeft + item.offsetWidth - list.current.clientWidth;
    });
  }, [current]);
  const count = isCompact ? MAX_SEGMENTS / 2 : MAX_SEGMENTS;
  const first = Math.max(0, Math.min(current - count / 2, names.length - count));
  return (
    <ol
      ref={list}
      className={styles['bar']}
      aria-label={label}
      data-testid={`${testId}s`}
      data-unlabelled={isInLesson || undefined}
      data-compact={isCompact || undefined}
    >
      {names.slice(first, first + count).map((name, offset) => {
        const index = first + offset;
        const filled = index < current ? 1 : index === current ? progress : 0;
        return (
          <li key={index}>
            <button
              type="button"
              title={name}
              aria-current={index === current ? 'step' : undefined}
              data-testid={testId}
              onClick={() => onOpen(index)}
            >
              <span className={isInLesson ? 'sr-only' : styles['title']}>{name}</span>
              <span className={styles['track']}>
                <span style={{ transform: `scaleX(${filled})` }} />
              </span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}

/** One segment for each step that a view has lent. */
export function SequenceBar({ sequence: { names, step, isCompact } }: { readonly sequence: Sequence }): React.JSX.Element {
  const { t } = useTranslation('timeline');
  return (
    <Segments label={t('steps')} testId="sequence-step" names={names} current={step} progress={1} onOpen={goToStep} isCompact={isCompact} />
  );
}

const EditButton = memo(function EditButton(): React.JSX.Element {
  const { t } = useTranslation('story');
  return <IconButton icon="edit" label={t('editChapters')} data-testid="edit-chapters" onClick={() => showDemoDialog('chapters')} />;
});

/** One segment for each chapter. A click goes to its first step. */
export function ChapterBar(): React.JSX.Element {
  const { t } = useTranslation('story');
  const chapters = useChapters();
  const cursor = useCursor(chapters);
  const progress = useWorld((state) => progressOf(state, chapters[cursor.index], cursor));
  const inLesson = useLesson((state) => state.lesson !== undefined);
  const inDetour = useDemo(({ demo }) => demo.prepared !== undefined);
  const isPreview = useWorld(({ preview }) => preview !== undefined);
  // Only the last chapter of a watched trial can be played.
  const first = isPreview ? chapters.length - 1 : 0;
  if (chapters.length === 0) return <p className={styles['empty']}>{!inLesson && t('noChapters')}</p>;
  return (
    <>
      <Segments
        label={t('chapters')}
        testId="chapter"
        names={chapters.slice(first).map(chapterName)}
        current={cursor.index - first}
        progress={progress}
        onOpen={(index) => void openChapter(first + index)}
      />
      {!inLesson && !inDetour && !isPreview && <EditButton />}
    </>
  );
}
