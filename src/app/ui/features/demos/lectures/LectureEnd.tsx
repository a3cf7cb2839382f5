// The last screen of a lecture: the lessons that follow it, as a list, a link and a QR code.
import '../../../kit/texts/demos.ts';
import { useTranslation } from 'react-i18next';
import { isOnDisk } from '#app/state/address.ts';
import { loadOutline } from '#app/explainers/load.ts';
import { followingLessons, lessonsLink } from '#app/lectures/following-lessons.ts';
import type { Lecture } from '#app/lectures/lecture.ts';
import { demoText } from '../../../actions/demos/chapters.ts';
import { leaveLecture } from '../../../actions/demos/clicker.ts';
import { Button } from '../../../kit/Button.tsx';
import { Downloaded } from '../../../kit/Downloaded.tsx';
import { QrCode, isLocalLink } from '../../../kit/QrCode.tsx';
import styles from './LectureEnd.module.css';

export function LectureEnd({ lecture }: { readonly lecture: Lecture }): React.JSX.Element {
  const { t } = useTranslation('demos');
  return (
    <Downloaded load={loadOutline}>
      {(outline) => {
        const lessons = followingLessons(lecture, outline);
        const link = lessonsLink(lessons);
        return (
          <div className={styles['slide']} role="region" aria-label={t('lecture.afterwards')} tabIndex={0} data-testid="lecture-end">
            {!isOnDisk && <QrCode className={styles['code']} text={link} label={t('qr.title')} />}
            <div>
              <ol>
                {lessons.map(({ id, title }) => (
                  <li key={id}>{demoText(title)}</li>
                ))}
              </ol>
              {!isOnDisk && <strong>{t('lecture.scan')}</strong>}
              <a href={link} target="_blank" rel="noreferrer" data-auto-hide={!isOnDisk || undefined} data-testid="lecture-lessons-link">
                {isOnDisk ? t('lecture.afterwards') : link}
              </a>
              {isLocalLink(link) && <p data-auto-hide>{t('lecture.local')}</p>}
              <Button look="outlined" data-auto-hide data-testid="lecture-leave" onClick={() => void leaveLecture()}>
                {t('lecture.leave')}
              </Button>
            </div>
          </div>
        );
      }}
    </Downloaded>
  );
}
