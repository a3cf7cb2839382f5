import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isOnDisk } from '#app/state/address.ts';
import { saveOneFile } from '#app/ui/actions/files/hand-out.ts';
import { OneFileButton } from '#app/ui/kit/OneFileButton.tsx';
import { formatAssignment } from '#app/lessons/homework/assignment.ts';
import { type BookHead, isOwnLessonId } from '#app/marking/book.ts';
import { sentences } from '#app/marking/remarks.ts';
import { ASSIGNMENT_FRAGMENT } from '#app/lessons/state.ts';
import { encodeText } from '#app/state/share.ts';
import { downloadText } from '#app/ui/actions/files/download.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import { CopyButton } from '#app/ui/kit/CopyButton.tsx';
import { DENSE_BYTES, MAX_BYTES, QrCode, isLocalLink } from '#app/ui/kit/QrCode.tsx';
import course from '../Course.module.css';
import styles from './Homework.module.css';

const CHAT_MAX = 2_000;

function linkWith(text: string): string {
  const address = new URL(globalThis.location.pathname, globalThis.location.href);
  address.hash = ASSIGNMENT_FRAGMENT + encodeText(text);
  return address.href;
}

/** An assignment's link, file and QR code. `text` is that of the file. */
export function GiveOut({ title, text }: { readonly title: string; readonly text: string }): React.JSX.Element {
  const { t } = useTranslation('homework');
  const [showsCode, setShowsCode] = useState(false);
  const link = useMemo(() => linkWith(text), [text]);
  const fitsCode = link.length <= MAX_BYTES && !isOnDisk;
  const warning = sentences([
    link.length > CHAT_MAX && t('set.tooLongForChat', { length: link.length, max: CHAT_MAX }),
    link.length > DENSE_BYTES && t(fitsCode ? 'set.denseCode' : 'set.tooLongForCode'),
    isLocalLink(link) && t('set.local'),
  ]);
  return (
    <>
      <div className={course['row']}>
        {!isOnDisk && (
          <>
            <input
              readOnly
              className={course['field']}
              aria-label={t('set.link')}
              value={link}
              data-testid="assignment-link"
              onFocus={({ target }) => target.select()}
            />
            <CopyButton main text={link} label={t('set.copy')} />
          </>
        )}
        <Button
          look="outlined"
          icon="download"
          data-testid="assignment-download"
          onClick={() => downloadText(`${title}.assignment.json`, text)}
        >
          {t('set.download')}
        </Button>
        <OneFileButton testId="assignment-one-file" save={(onProgress) => saveOneFile({ link: new URL(link), name: title }, onProgress)} />
        {fitsCode && (
          <Button look="outlined" icon="qr" aria-expanded={showsCode} data-testid="assignment-qr" onClick={() => setShowsCode(!showsCode)}>
            {t('set.code')}
          </Button>
        )}
        <output className={course['outcome']} data-problem data-testid="assignment-warning">
          {!isOnDisk && warning}
        </output>
      </div>
      {showsCode && fitsCode && <QrCode className={styles['code']} text={link} label={t('set.code')} />}
    </>
  );
}

/** Shows nothing if the table was made from hand-ins, and still lacks one of the teacher's lessons. */
export function GiveOutLessons({ assignment, lessons }: Required<Pick<BookHead, 'assignment' | 'lessons'>>): React.ReactNode {
  const { t } = useTranslation('homework');
  const items = assignment.items.map((item) => ({ ...item, source: lessons.find(({ ids }) => ids.includes(item.id))?.source }));
  if (items.some(({ id, source }) => isOwnLessonId(id) && source === undefined)) return null;
  return (
    <>
      <GiveOut title={assignment.title} text={formatAssignment({ ...assignment, items })} />
      {assignment.rules.length > 0 && <p className={course['note']}>{assignment.rules.map((rule) => t(`set.${rule}`)).join(' · ')}</p>}
    </>
  );
}
