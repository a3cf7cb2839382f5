import { useEffect, useLayoutEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useAnswers } from '../../actions/files/answers.ts';
import { type EditorFile, setText } from '../../actions/files/files.ts';
import { savePlainView } from './plainView.ts';
import { offsetsOf } from '#lib/base/text-range.ts';
import styles from './PlainText.module.css';

const INDENT = '  ';

/** A plain text area, shown until the full editor loads or if it cannot load. */
export function PlainText({ file }: { readonly file: EditorFile }): React.JSX.Element {
  const { t } = useTranslation('editor');
  const area = useRef<HTMLTextAreaElement>(null);
  const reveal = useAnswers((state) => state.reveal);
  // A layout effect's cleanup runs while the field is still in the DOM and may still have focus.
  useLayoutEffect(() => {
    const field = area.current;
    return () => {
      if (field === null) return;
      savePlainView({
        fileId: file.id,
        start: field.selectionStart,
        end: field.selectionEnd,
        scrollTop: field.scrollTop,
        focused: document.activeElement === field,
      });
    };
  }, [file.id]);
  useEffect(() => {
    const field = area.current;
    if (field === null || reveal?.fileId !== file.id) return;
    if (reveal.onlyScrolls) {
      const lineHeight = Number.parseFloat(getComputedStyle(field).lineHeight);
      field.scrollTop = reveal.range.startLine * lineHeight - field.clientHeight / 2;
      return;
    }

    field.focus();
    field.setSelectionRange(...offsetsOf(field.value, reveal.range));
  }, [reveal, file.id]);
  const onKeyDown = (event: React.KeyboardEvent<HTMLTextAreaElement>): void => {
    if (event.key !== 'Tab' || event.shiftKey || event.ctrlKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    event.currentTarget.setRangeText(INDENT, event.currentTarget.selectionStart, event.currentTarget.selectionEnd, 'end');
    setText(file.id, event.currentTarget.value);
  };
  return (
    <textarea
      ref={area}
      className={styles['text']}
      aria-label={t('text', { name: file.name })}
      data-testid="plain-editor"
      data-panel-start
      value={file.text}
      spellCheck={false}
      autoCapitalize="off"
      autoComplete="off"
      autoCorrect="off"
      wrap="soft"
      onChange={(event) => setText(file.id, event.target.value)}
      onKeyDown={onKeyDown}
    />
  );
}
