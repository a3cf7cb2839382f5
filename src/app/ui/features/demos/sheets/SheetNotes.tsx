// The notes window of a sheet: the chapter's prose, with the next command marked in it.
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { SheetChapter } from '#app/sheets/sheet.ts';
import { slideOf } from '#app/sheets/slides/slide.ts';
import { chapterAt, pageAt, shownChapters } from '#app/sheets/steps.ts';
import { unusedReasonText } from '#app/sheets/words.ts';
import { type OpenSheet, useOpenSheet } from '../../../actions/sheets/current.ts';
import { NotesPage } from '../NotesPage.tsx';
import { Prose } from './Prose.tsx';
import { NextMove } from './SheetFooter.tsx';
import styles from './SheetNotes.module.css';

function Note({ part, next }: { readonly part: SheetChapter['parts'][number]; readonly next: number }): React.JSX.Element {
  const { t } = useTranslation('sheets');
  if (part.kind === 'prose') return <Prose markdown={part.markdown} />;
  if (part.kind === 'listing') return <pre className={styles['listing']}>{part.text}</pre>;
  if (part.kind === 'unused') {
    const reason = part.reason === 'comment' ? '' : `\n${t('notUsed', { reason: unusedReasonText(part) })}`;
    return <pre className={styles['listing']}>{part.text + reason}</pre>;
  }

  return (
    <pre
      className={styles['step']}
      aria-current={part.index === next ? 'step' : undefined}
      data-last={part.index === next - 1 || undefined}
    >
      {part.kind === 'file' ? part.name : `$ ${part.text}`}
    </pre>
  );
}

const isInNotes = (part: SheetChapter['parts'][number]): boolean =>
  part.kind === 'prose' ? part.isNote === true : part.kind === 'unused' && part.reason === 'notes';

function Notes({ sheet, saved }: OpenSheet): React.JSX.Element {
  const text = useRef<HTMLDivElement>(null);
  const shown = shownChapters(sheet);
  const index = chapterAt(sheet, saved);
  const chapter = sheet.chapters[index];
  const { notes = '' } = chapter ? slideOf(sheet, chapter) : {};
  // The room sees a slide's text, so its notes take that text's place.
  const parts = notes !== '' && pageAt(sheet, saved) !== undefined ? [] : (chapter?.parts.filter((part) => !isInNotes(part)) ?? []);

  // The lecturer talks about the last command, and then introduces the next, so the text between them is kept in sight.
  useEffect(() => {
    const last = text.current?.querySelector('[data-last]');
    if (last) last.scrollIntoView({ block: 'start' });
    else text.current?.scrollTo({ top: 0 });
  }, [index, saved.next]);

  return (
    <NotesPage
      heading={`${shown.indexOf(index) + 1} / ${shown.length} · ${chapter?.title ?? ''}`}
      textRef={text}
      next={
        <p className={styles['next']}>
          <NextMove sheet={sheet} saved={saved} isPlain />
        </p>
      }
    >
      {notes !== '' && <Prose markdown={notes} />}
      {parts.map((part, place) => (
        <Note key={`${index} ${place}`} part={part} next={saved.next} />
      ))}
    </NotesPage>
  );
}

export function SheetNotes(): React.ReactNode {
  const open = useOpenSheet();
  return open && <Notes {...open} />;
}
