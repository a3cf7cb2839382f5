import { useEffect, useLayoutEffect } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { useIsLectureSlide } from '#app/lectures/state.ts';
import { useDemo } from '#app/state/demo.ts';
import { useHasSheet } from '#app/state/sheet.ts';
import { useWorld } from '#app/state/store.ts';
import { captionParts } from '#app/scenes/story/caption.ts';
import type { Chapter } from '#app/scenes/story/chapters.ts';
import { type Cursor, stopAfter } from '#app/scenes/story/stops.ts';
import { lazyComponent } from '../../kit/lazy.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import { chapterName, demoText, useChapters, useCursor } from '../../actions/demos/chapters.ts';
import { handleHandsKey, handleRoomKey } from './keys.ts';
import { copyAppearance, watchWindow } from './notes-window.ts';
import { NotesPage } from './NotesPage.tsx';
import styles from './NotesWindow.module.css';
import { nextStop, previousStop } from '../../actions/demos/clicker.ts';
import { returnToDemo } from '../../actions/demos/present.ts';
import { useIsSummary } from '../../actions/demos/slide.ts';
import { Tally } from './Tally.tsx';
import { useShownStop } from '#app/state/demo-stop.ts';
import { useToldSequence } from '#app/state/sequence.ts';
import { ClosingProblem } from './ClosingProblem.tsx';

const SheetNotes = lazyComponent(async () => (await import('./sheets/SheetLayer.tsx')).SheetNotes, { preload: false });
const LectureNotes = lazyComponent(async () => (await import('./lectures/LectureSlides.tsx')).LectureNotes, { preload: false });

const KEYS = new Map([
  ['PageDown', nextStop],
  ['PageUp', previousStop],
  ['ArrowRight', nextStop],
  ['ArrowLeft', previousStop],
  ['r', returnToDemo],
]);

function onKeyDown(event: KeyboardEvent): void {
  if (handleRoomKey(event)) return;

  handleHandsKey(event);
  const action = event.ctrlKey || event.metaKey || event.altKey ? undefined : KEYS.get(event.key);
  if (!action) return;
  event.preventDefault();
  if (!event.repeat) void action();
}

function NextStop({ chapters, cursor }: { readonly chapters: readonly Chapter[]; readonly cursor: Cursor }): React.JSX.Element {
  const { t } = useTranslation('demos');
  const hasStepsLeft = useShownStop((state) => state.hasStepsLeft);
  const hasSummary = useDemo(({ demo }) => demo.summary !== undefined);
  const isSummary = useIsSummary();
  if (hasStepsLeft) return <p>{t('notes.step')}</p>;
  const stop = stopAfter(chapters, cursor);
  const chapter = stop && chapters[stop.index];
  if (!chapter) return <p>{t(hasSummary && !isSummary ? 'summary.name' : 'notes.end')}</p>;
  if (stop.phase === 'question') return <p>{t('notes.ask', { question: demoText(chapter.mark.question) })}</p>;
  return <p>{t(cursor.phase === 'playing' ? 'notes.finish' : 'notes.play', { name: chapterName(chapter) })}</p>;
}

/** Returns the heading and the text of the notes outside a chapter: on a detour, at the summary or at the start. */
function useGeneralNote(): { readonly heading: string; readonly text: string } {
  const { t } = useTranslation('demos');
  const { title, prepared, summary } = useDemo((state) => state.demo);
  const isSummary = useIsSummary();

  if (prepared) return { heading: t('detour.title'), text: t('detour.explain') };
  if (isSummary) return { heading: t('summary.name'), text: demoText(summary?.text) };
  return { heading: demoText(title) || t('untitled'), text: t('startHint') };
}

function Notes(): React.JSX.Element {
  const { t, i18n } = useTranslation('demos');
  const chapters = useChapters();
  const cursor = useCursor(chapters);
  const prepared = useDemo(({ demo }) => demo.prepared);
  const isSummary = useIsSummary();
  const general = useGeneralNote();
  const frame = useWorld((state) => state.frame);
  const closing = useShownStop(({ closed }) => closed?.closing);
  const sequence = useToldSequence();
  const chapter = prepared || isSummary ? undefined : chapters[cursor.index];
  const { question, answer, note } = chapter?.mark ?? {};
  const heading = chapter ? `${cursor.index + 1} / ${chapters.length} · ${chapterName(chapter)}` : general.heading;
  return (
    <NotesPage
      heading={heading}
      phase={cursor.phase}
      onScreen={chapter && frame && (demoText(closing) || sequence?.caption || captionParts(frame.caption, i18n).map(({ text }) => text))}
      next={prepared ? <p>{t('detour.back')}</p> : <NextStop chapters={chapters} cursor={cursor} />}
    >
      {question && (
        <p className={styles['question']}>
          {demoText(question)} <strong>{demoText(answer)}</strong>
        </p>
      )}
      <Tally mark={chapter?.mark} cursor={cursor} showsRight />
      <ClosingProblem />
      <p>{chapter ? demoText(note) : general.text}</p>
    </NotesPage>
  );
}

/** The teacher's second window: the chapter's note, its answer and the next stop. */
export function NotesWindow({ popup }: { readonly popup: Window }): React.JSX.Element {
  const { i18n } = useTranslation('demos');
  const theme = usePreferences((state) => state.theme);
  const hasSheet = useHasSheet();
  const isSlide = useIsLectureSlide();
  useEffect(() => watchWindow(popup), [popup]);

  const demoNotes = isSlide ? <LectureNotes /> : <Notes />;
  return (
    <>
      <Appearance key={`${theme} ${i18n.language}`} popup={popup} />
      {createPortal(hasSheet ? <SheetNotes /> : demoNotes, popup.document.body)}
    </>
  );
}

function Appearance({ popup }: { readonly popup: Window }): null {
  useEffect(() => copyAppearance(popup), [popup]);
  useLayoutEffect(() => {
    const { document: target } = popup;
    target.addEventListener('keydown', onKeyDown);
    return () => target.removeEventListener('keydown', onKeyDown);
  }, [popup]);
  return null;
}
