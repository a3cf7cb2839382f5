import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Assignment } from '../../../../lessons/homework/assignment.ts';
import { emptyBook } from '../../../../lessons/homework/book.ts';
import { useCluster } from '../../../../state/clusters/current.ts';
import { reportFailure } from '../../../actions/files/actions.ts';
import { Button } from '../../../kit/Button.tsx';
import course from '../Course.module.css';
import { FilePicker } from '../FilePicker.tsx';
import { openAssignment, useStudent } from './assignments.ts';
import { GiveOut } from './GiveOut.tsx';
import { HandIn } from './HandIn.tsx';
import { addBook, deleteBook, openBook, useMarking } from './marking.ts';
import { MarkingInput } from './MarkingInput.tsx';
import { MyAssignment } from './MyAssignment.tsx';
import { Results } from './Results.tsx';
import { SetAssignment } from './SetAssignment.tsx';

function StudentSide(): React.JSX.Element {
  const { t } = useTranslation('homework');
  const assignment = useStudent((state) => state.assignments[0]);
  const progress = useCluster((state) => state.info?.lesson);
  const hasSingleAttempt = !assignment || (progress !== undefined && !progress.assigned);
  return (
    <>
      {assignment && <MyAssignment key={assignment.id} assignment={assignment} />}
      {hasSingleAttempt && (
        <section className={course['chapter']}>
          <h3>{t('handInTitle')}</h3>
          <HandIn />
        </section>
      )}
      <FilePicker
        look="outlined"
        icon="file"
        kind="file"
        inputId="assignment-open"
        onPick={([file]) => file && void openAssignment(file).catch(reportFailure)}
      >
        {t('assignment.open')}
      </FilePicker>
    </>
  );
}

function BookChoice(): React.ReactNode {
  const { t } = useTranslation('homework');
  const openId = useMarking((state) => state.book.id);
  const books = useMarking((state) => state.books);
  const [deletedId, setDeletedId] = useState<string>();
  const isAsking = deletedId === openId;
  if (books.length === 0) return null;
  return (
    <>
      <label>
        {t('table')}
        <select value={openId} data-testid="mark-table" onChange={({ target }) => void openBook(target.value)}>
          {[emptyBook(), ...books.filter(({ assignment }) => assignment)].map(({ id, assignment }) => (
            <option key={id} value={id}>
              {assignment ? `${assignment.title} (${id.slice(0, 4)})` : t('singleAttempts')}
            </option>
          ))}
        </select>
      </label>
      <Button data-testid="mark-delete" onClick={() => setDeletedId(isAsking ? undefined : openId)}>
        {t(isAsking ? 'keepTable' : 'deleteTable')}
      </Button>
      {isAsking && (
        <Button
          look="outlined"
          icon="trash"
          data-testid="mark-delete-confirm"
          onClick={() => void deleteBook().then(() => setDeletedId(undefined))}
        >
          {t('deleteForGood')}
        </Button>
      )}
    </>
  );
}

/** Both sides of homework: a student does an assignment and hands it in, and a teacher sets and marks it. */
export function Homework(): React.JSX.Element {
  const { t } = useTranslation('homework');
  const assignment = useMarking((state) => state.book.assignment);
  const lessons = useMarking((state) => state.book.lessons);
  const [isSetting, setSetting] = useState(false);
  const finishSetting = async (created?: Assignment): Promise<void> => {
    if (created) await addBook(emptyBook(created));
    setSetting(false);
  };
  if (isSetting) return <SetAssignment onDone={(created) => void finishSetting(created)} />;
  return (
    <>
      <StudentSide />
      <section className={course['chapter']}>
        <h3>{t('markTitle')}</h3>
        <div className={course['row']}>
          <Button look="outlined" icon="add" data-testid="assignment-set" onClick={() => setSetting(true)}>
            {t('set.open')}
          </Button>
          <BookChoice />
        </div>
        {assignment && <GiveOut assignment={assignment} lessons={lessons} />}
        <MarkingInput />
        <Results />
      </section>
    </>
  );
}
