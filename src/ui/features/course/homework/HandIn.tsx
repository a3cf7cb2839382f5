import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ATTEMPT_EXTENSION, NAME_MAX, formatAttempt } from '../../../../lessons/homework/attempt.ts';
import { useLesson } from '../../../../lessons/state.ts';
import { useCluster } from '../../../../state/clusters/current.ts';
import { readStored, writeStored } from '../../../../state/storage.ts';
import { world } from '../../../../state/store.ts';
import course from '../Course.module.css';
import { reportFailure } from '../../../actions/files/actions.ts';
import { downloadText } from '../../../actions/files/download.ts';
import { Button } from '../../../kit/Button.tsx';
import { usePreferences } from '../../../kit/preferences.ts';

const STUDENT = 'homework.student';

/** Downloads the attempt at the open lesson, and returns the file's name. */
async function downloadAttempt(student: string): Promise<string | undefined> {
  const progress = useCluster.getState().info?.lesson;
  if (!progress) return undefined;
  writeStored(STUDENT, student);
  const name = `${student}-${progress.id.split('.')[0]}${ATTEMPT_EXTENSION}`;
  downloadText(name, formatAttempt({ student, progress, session: await world.save() }));
  return name;
}

export function HandIn(): React.JSX.Element {
  const { t } = useTranslation('homework');
  const language = usePreferences((state) => state.language);
  const lesson = useLesson((state) => (state.at >= 0 ? state.lesson : undefined));
  const [student, setStudent] = useState(() => readStored(STUDENT) ?? '');
  const [saved, setSaved] = useState<string>();
  if (!lesson) return <p className={course['note']}>{t('handInNoLesson')}</p>;
  return (
    <>
      <p className={course['note']}>{t('handInExplain', { title: lesson.title[language] })}</p>
      <form
        className={course['row']}
        onSubmit={(event) => {
          event.preventDefault();
          downloadAttempt(student.trim()).then(setSaved, reportFailure);
        }}
      >
        <label>
          {t('yourName')}
          <input
            className={course['field']}
            required
            pattern=".*\S.*"
            maxLength={NAME_MAX}
            autoComplete="name"
            value={student}
            data-testid="attempt-name"
            onChange={(event) => setStudent(event.target.value)}
          />
        </label>
        <Button type="submit" look="primary" icon="download" data-testid="attempt-download">
          {t('download')}
        </Button>
        <output className={course['outcome']}>{saved !== undefined && t('downloaded', { name: saved })}</output>
      </form>
    </>
  );
}
