import { useEffect, useLayoutEffect, useRef } from 'react';
import type { TextRange } from '#lib/base/text-range.ts';
import { useAnswers } from '../../actions/files/answers.ts';
import type { EditorFile } from '../../actions/files/files.ts';
import { cx } from '../../kit/classNames.ts';
import { useUnderlines } from './findings/useUnderlines.ts';
import styles from './PlainLines.module.css';
import plainStyles from './PlainText.module.css';

/** Drawing more lines than this would slow down typing. */
const MAX_LINES = 3_000;

interface Mark extends TextRange {
  readonly isNote: boolean;
}

/** Returns the ranges that the last Apply has refused or remarked on, until the file is edited. */
function useAnswerMarks(file: EditorFile): readonly Mark[] {
  const { answer, notes } = useAnswers();
  if (!answer?.target.files.some(({ id, text }) => id === file.id && text === file.text)) return [];

  const refused = answer.problems.flatMap(({ fileId, range }) => (fileId === file.id && range ? { ...range, isNote: false } : []));
  const noted = answer.fileId === file.id ? notes.map(({ range }) => ({ ...range, isNote: refused.length === 0 })) : [];
  return [...noted, ...refused];
}

const textAreaBeside = (copy: HTMLElement | null): HTMLTextAreaElement | null | undefined => copy?.parentElement?.querySelector('textarea');

/** Scrolls a line to the top, below the line before it. The advice and the keyboard may still take most of the room further down. */
function scrollToLine(copy: HTMLElement | null, line: number): void {
  const row = copy?.children[Math.max(0, line - 2)];
  if (row instanceof HTMLElement) textAreaBeside(copy)?.scrollTo(0, row.offsetTop);
}

/**
 * Scrolls to a line, and again when the text area changes its height, until the user touches it. A line near the end cannot
 * reach the top, so a card that arrives later would push it out of sight. Returns the function that stops this.
 */
function keepLineInSight(copy: HTMLElement | null, line: number): (() => void) | undefined {
  const area = textAreaBeside(copy);
  if (!area) return undefined;

  scrollToLine(copy, line);
  const observer = new ResizeObserver(() => scrollToLine(copy, line));
  observer.observe(area);

  // The scroll position cannot tell whether the user has moved, because the browser changes it too when the area grows.
  const listening = new AbortController();
  const stop = (): void => {
    observer.disconnect();
    listening.abort();
  };
  for (const type of ['pointerdown', 'wheel', 'keydown']) area.addEventListener(type, stop, { passive: true, signal: listening.signal });
  return stop;
}

function Line({ text, mark }: { readonly text: string; readonly mark: Mark | undefined }): React.JSX.Element {
  if (!mark) return <div>{text || ' '}</div>;

  const end = mark.endLine === mark.startLine ? mark.endColumn - 1 : text.length;
  return (
    <div data-mark={mark.isNote ? 'note' : 'problem'}>
      {text.slice(0, mark.startColumn - 1)}
      <u data-testid="field-underline">{text.slice(mark.startColumn - 1, end)}</u>
      {text.slice(end) || ' '}
    </div>
  );
}

/** Numbers the lines of the text area beside this component, and marks those at fault. A text area can do neither, so a copy lies over it. */
export function PlainLines({ file }: { readonly file: EditorFile }): React.JSX.Element {
  const copy = useRef<HTMLDivElement>(null);
  const answerMarks = useAnswerMarks(file);
  const marks = [...answerMarks, ...useUnderlines(file.id)];

  useLayoutEffect(() => {
    const area = textAreaBeside(copy.current);
    const follow = (): void => copy.current?.scrollTo(0, area?.scrollTop ?? 0);
    follow();
    area?.addEventListener('scroll', follow);
    return () => area?.removeEventListener('scroll', follow);
  });

  const refusedLine = answerMarks.find(({ isNote }) => !isNote)?.startLine;
  useEffect(() => (refusedLine === undefined ? undefined : keepLineInSight(copy.current, refusedLine)), [refusedLine]);

  const reveal = useAnswers((state) => state.reveal);
  useEffect(() => {
    if (reveal?.fileId === file.id) scrollToLine(copy.current, reveal.range.startLine);
  }, [reveal, file.id]);

  const lines = file.text.split('\n');
  return (
    <div ref={copy} className={cx(plainStyles['text'], styles['copy'])} aria-hidden="true">
      {lines.length <= MAX_LINES &&
        lines.map((text, index) => <Line key={index} text={text} mark={marks.find(({ startLine }) => startLine === index + 1)} />)}
    </div>
  );
}
