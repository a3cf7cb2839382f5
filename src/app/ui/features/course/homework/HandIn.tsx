import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ATTEMPT_EXTENSION, formatAttempt } from '#app/lessons/homework/attempt.ts';
import { NAME_MAX } from '#app/lessons/homework/text.ts';
import type { FileText } from '#protocol/index.ts';
import type { LessonProgress } from '#app/state/clusters/cluster.ts';
import { useLesson } from '#app/lessons/state.ts';
import { useCluster } from '#app/state/clusters/current.ts';
import { readStored, writeStored } from '#app/state/storage.ts';
import { world } from '#app/state/store.ts';
import course from '../Course.module.css';
import { usePreferences } from '#app/ui/kit/preferences.ts';
import { SendButtons } from './SendButtons.tsx';

const STUDENT = 'homework.student';

async function attemptFile(student: string, progress: LessonProgress): Promise<FileText> {
  writeStored(STUDENT, student);
  const recording = progress.assigned?.recording ?? useCluster.getState().info?.id;
  const name = `${student}-${progress.id.split('.')[0]}${ATTEMPT_EXTENSION}`;
  const [session, { filterAttempt }] = await Promise.all([world.save(), import('#app/ui/actions/session/filter-work.ts')]);
  return { name, text: formatAttempt(await filterAttempt({ student, progress, session, recording })) };
}

export function HandIn(): React.JSX.Element {
  const { t } = useTranslation('homework');
  const language = usePreferences((state) => state.language);
  const lesson = useLesson((state) => (state.at >= 0 ? state.lesson : undefined));
  const [student, setStudent] = useState(() => readStored(STUDENT) ?? '');
  const progress = useCluster((state) => state.info?.lesson);
  if (!lesson || !progress) return <p className={course['note']}>{t('handInNoLesson')}</p>;
  return (
    <>
      <p className={course['note']}>{t('handInExplain', { title: lesson.title[language] })}</p>
      <form className={course['row']}>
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
        <SendButtons testId="attempt" label={t('download')} makeFile={() => attemptFile(student.trim(), progress)} />
      </form>
    </>
  );
}
