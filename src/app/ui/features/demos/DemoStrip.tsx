import { useTranslation } from 'react-i18next';
import { isOnDisk } from '#app/state/address.ts';
import type { ChapterMark } from '#protocol/index.ts';
import { isOnOwnDetour, useDemo } from '#app/state/demo.ts';
import { useLecture } from '#app/lectures/state.ts';
import { isInSeat } from '#app/state/seat.ts';
import { useWorld } from '#app/state/store.ts';
import type { Chapter } from '#app/scenes/story/chapters.ts';
import { type Cursor, START, placeAmongShown, stopAfter } from '#app/scenes/story/stops.ts';
import { shortenImages } from '#app/terminal/format-command.ts';
import { Glossed } from '../../kit/Glossed.tsx';
import { Button, IconButton } from '../../kit/Button.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import { PHONE } from '../../kit/screen.ts';
import { useMediaQuery } from '../../kit/useMediaQuery.ts';
import { chapterName, demoText, useChapterCommand, useChapters, useCursor, useIsAnswered } from '../../actions/demos/chapters.ts';
import styles from './DemoStrip.module.css';
import { keepDetour } from '../../actions/demos/detour.ts';
import { showDemoDialog, showSpotlight, useDemoPanels } from '../../actions/demos/panels.ts';
import { returnToDemo } from '../../actions/demos/present.ts';
import { useIsSummary } from '../../actions/demos/slide.ts';
import { useShownStop } from '#app/state/demo-stop.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { ClosingProblem } from './ClosingProblem.tsx';
import { DeeperButton } from './DeeperButton.tsx';
import { Excerpt } from './Excerpt.tsx';
import { ChapterCount, Strip } from './Strip.tsx';
import { Tally } from './Tally.tsx';
import '../../kit/texts/demos.ts';

/** A ready lecture's heading has said what a command does, so a longer one is not worth a second line. */
const LECTURE_COMMAND_LETTERS_MAX = 56;

function Detour(): React.JSX.Element {
  const { t } = useTranslation('demos');
  // In a seat, the clicker makes the moves.
  const isSeated = useWorld(({ model }) => isInSeat(model));
  return (
    <section className={styles['strip']} aria-label={t('strip')} data-testid="demo-detour" data-detour>
      <div className={styles['row']}>
        <p className={styles['heading']} role="status">
          <strong>{t('detour.title')}</strong>
          {!isSeated && <span>{t('detour.explain')}</span>}
        </p>
        <Button hint={t('detour.keepHint')} data-testid="demo-keep" onClick={() => void keepDetour()}>
          {t('detour.keep')}
        </Button>
        <Button look="primary" data-testid="demo-return" onClick={() => void returnToDemo()}>
          {t('detour.back')} <KeyHint bare keys="R" />
        </Button>
      </div>
    </section>
  );
}

function Tools(): React.JSX.Element {
  const { t } = useTranslation('demos');
  const spotlight = useDemoPanels((state) => state.spotlight);
  const isSlide = useViewRules((rules) => rules.isSlide);
  return (
    <>
      {!isSlide && <DeeperButton />}
      <IconButton
        icon="fit"
        label={t('spotlight.label')}
        aria-pressed={spotlight}
        data-testid="demo-spotlight"
        onClick={() => showSpotlight(!spotlight)}
      />
      {!isOnDisk && <IconButton icon="qr" label={t('qr.title')} data-testid="demo-qr" onClick={() => showDemoDialog('qr')} />}
    </>
  );
}

/** On a phone the note is folded, so that the picture keeps its size. */
function TeachingNote({ text }: { readonly text: string }): React.JSX.Element {
  const { t } = useTranslation('demos');
  const note = (
    <p data-testid="demo-note">
      <Glossed text={text} />
    </p>
  );
  if (!useMediaQuery(PHONE)) return note;
  return (
    <details>
      <summary>{t('notes.fold')}</summary>
      {note}
    </details>
  );
}

function Question({ mark, isAnswered }: { readonly mark: ChapterMark | undefined; readonly isAnswered: boolean }): React.ReactNode {
  if (!mark?.question) return null;
  return (
    <span className={styles['question']} data-testid="demo-question">
      {demoText(mark.question)} {isAnswered && mark.answer && <strong data-testid="demo-answer">{demoText(mark.answer)}</strong>}
    </span>
  );
}

function Heading({ chapters, cursor }: { readonly chapters: readonly Chapter[]; readonly cursor: Cursor }): React.JSX.Element {
  const { t } = useTranslation('demos');
  const command = useChapterCommand();
  const title = useDemo(({ demo }) => demo.title);
  const isReadyLecture = useLecture(({ lecture }) => lecture?.readyId !== undefined);
  const isOwnDemo = useDemo(({ demo }) => demo.readyId === undefined);
  const presenter = usePreferences((state) => state.presenter);
  const isAnswered = useIsAnswered(cursor);
  const chapter = chapters[cursor.index];
  if (!chapter)
    return (
      <>
        <strong data-testid="demo-name">{demoText(title) || t('untitled')}</strong>
        <span className={styles['startHint']}>{t('startHint')}</span>
      </>
    );

  const { mark } = chapter;
  const { number, count } = placeAmongShown(chapters, cursor);
  const isQuestionTitle = presenter && mark.question !== undefined;
  // The chapter's name could give the answer away. In presenter mode, a teacher's own name comes with the answer.
  const showsName = isQuestionTitle ? isOwnDemo && isAnswered && mark.name !== undefined : cursor.phase !== 'question';
  const isAboveOutput = mark.output && chapter.lastJoinedIndex === undefined && (mark.offset || (presenter && isAnswered));
  // The command could be the answer to an open question. A ready lecture's question has said what it does.
  const isLeftOut = isReadyLecture && (isQuestionTitle || (command?.length ?? 0) > LECTURE_COMMAND_LETTERS_MAX);
  const showsCommand = mark.name && command && cursor.phase !== 'question' && !isAboveOutput && !isLeftOut;
  return (
    <>
      <ChapterCount chapter={mark.deeper ? `${number}+` : number} count={count} />
      <strong data-testid="demo-name" hidden={!showsName}>
        {chapterName(chapter)}
      </strong>
      {isQuestionTitle && <Question mark={mark} isAnswered={isAnswered} />}
      {showsCommand && (
        <code title={command} data-testid="chapter-command">
          {shortenImages(command)}
        </code>
      )}
    </>
  );
}

function Presentation(): React.JSX.Element | null {
  const { t } = useTranslation('demos');
  const chapters = useChapters();
  const cursor = useCursor(chapters);
  const hasSummary = useDemo(({ demo }) => demo.summary !== undefined);
  const presenter = usePreferences((state) => state.presenter);
  const hasNotesWindow = useDemoPanels((state) => state.notesWindow !== undefined);
  const isOpening = useWorld((state) => state.status === 'opening');
  const isSlide = useViewRules((rules) => rules.isSlide);
  const isSummary = useIsSummary();
  const isAnswered = useIsAnswered(cursor);
  const { step, hasStepsLeft } = useShownStop();
  const isDriving = useDemo((state) => state.isDriving);
  const isInLecture = useLecture(({ lecture }) => lecture !== undefined);
  if (!isInLecture && (isOpening || chapters.length === 0)) return null;

  const { index, phase } = isOpening ? START : cursor;
  const mark = isSummary ? undefined : chapters[index]?.mark;
  const hasNext = hasSummary ? !isSummary : hasStepsLeft || stopAfter(chapters, cursor) !== undefined;
  // Hide the notes from the audience in presenter mode, or when they have their own window.
  const showsNotes = !presenter && !hasNotesWindow && !isSummary;
  return (
    <Strip
      label={t('strip')}
      heading={
        isSummary ? <strong data-testid="demo-name">{t('summary.name')}</strong> : <Heading chapters={chapters} cursor={{ index, phase }} />
      }
      chapter={index + 1}
      phase={isSummary ? 'summary' : phase}
      step={step}
      hasStepsLeft={hasStepsLeft}
      isMoving={isDriving}
      tools={<Tools />}
      hasPrevious={index >= 0}
      hasNext={hasNext}
      nextLabel={t(index >= 0 ? 'next' : 'start')}
    >
      {!isSlide && (
        <div
          className={styles['words']}
          data-notes={showsNotes || undefined}
          role="region"
          aria-label={t('words')}
          aria-live="polite"
          tabIndex={0}
        >
          {!presenter && <Question mark={mark} isAnswered={isAnswered} />}
          <Tally mark={mark} cursor={cursor} showsRight={isAnswered} />
          {showsNotes && <ClosingProblem />}
          {showsNotes && mark?.note && (isAnswered || !mark.question) && <TeachingNote text={demoText(mark.note)} />}
        </div>
      )}
      {mark && <Excerpt mark={mark} />}
    </Strip>
  );
}

/** The audience's view of a demo: the chapter's name, its command and its question. */
export function DemoStrip(): React.JSX.Element {
  return useDemo(isOnOwnDetour) ? <Detour /> : <Presentation />;
}
