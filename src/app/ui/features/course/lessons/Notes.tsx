// Finished tasks, to read again: the task, what the student did, and what it taught. Nothing here acts on the cluster.
import i18next from 'i18next';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import texts from '#app/i18n/en/notes.ts';
import type { Lesson, Option, Prediction, Task } from '#app/lessons/lesson.ts';
import { type NotedAction, actionsByTask } from '#app/lessons/notes.ts';
import type { TaskRecord } from '#app/state/clusters/cluster.ts';
import { useCluster } from '#app/state/clusters/current.ts';
import { useWorld } from '#app/state/store.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import { ActionName } from './ActionName.tsx';
import { FileQuote } from './FileQuote.tsx';
import styles from './Notes.module.css';
import { shownGoalOf } from './shown-goal.ts';
import { Words } from './Words.tsx';

i18next.addResourceBundle('en', 'notes', texts);

function Row({ name, children }: { readonly name: keyof typeof texts.row; readonly children: ReactNode }): React.JSX.Element {
  const { t } = useTranslation('notes');
  return (
    <>
      <dt>{t(`row.${name}`)}</dt>
      <dd data-testid={`note-${name}`}>{children}</dd>
    </>
  );
}

function Mark({ name }: { readonly name: keyof typeof texts.mark }): React.JSX.Element {
  const { t } = useTranslation('notes');
  return (
    <small className={styles['mark']} data-mark={name}>
      {t(`mark.${name}`)}
    </small>
  );
}

function Action({ input, hasFailed }: NotedAction): React.JSX.Element {
  const files = input.type === 'kubectl' ? input.files.filter(({ text }) => text !== '') : [];
  return (
    <div>
      <ActionName input={input} /> {hasFailed && <Mark name="failed" />}
      {files.map((file, index) => (
        <FileQuote key={index} file={file} />
      ))}
    </div>
  );
}

function Chosen({ option }: { readonly option: Option }): React.JSX.Element {
  return (
    <p>
      <strong>
        <Words text={option.text} label />
      </strong>{' '}
      <Mark name={option.right ? 'right' : 'wrong'} /> {option.because && <Words text={option.because} readOnly />}
    </p>
  );
}

function Predicted({ prediction, chosen = -1 }: { readonly prediction: Prediction; readonly chosen?: number }): ReactNode {
  const { t } = useTranslation('lessons');
  const option = prediction.options[chosen];
  if (!option) return null;

  const right = option.right ? undefined : prediction.options.find((each) => each.right);
  return (
    <Row name="predicted">
      <p>
        <Words text={prediction.ask} readOnly />
      </p>
      <Chosen option={option} />
      {right && (
        <p>
          {t('rightOption')}
          <Words text={right.text} label />
        </p>
      )}
    </Row>
  );
}

function Answered({ task, record: { choices, firstAnswer, answer } }: Pick<NoteProps, 'task' | 'record'>): ReactNode {
  const options = task.kind === 'question' ? [...new Set(choices)].flatMap((index) => task.options[index] ?? []) : [];
  const typed = [...new Set([firstAnswer, answer])].filter((text) => text !== undefined);
  if (options.length + typed.length === 0) return null;

  return (
    <Row name="answered">
      {options.map((option, index) => (
        <Chosen key={index} option={option} />
      ))}
      {typed.map((text) => (
        <p key={text}>
          <code>{text}</code> {text !== answer && <Mark name="first" />}
        </p>
      ))}
    </Row>
  );
}

interface NoteProps {
  readonly number: number;
  readonly task: Task;
  readonly record: TaskRecord;
  readonly actions: readonly NotedAction[];
}

function Note({ number, task, record, actions }: NoteProps): React.JSX.Element {
  const { t } = useTranslation(['notes', 'lessons']);
  const parts = task.kind === 'deed' ? (task.checklist ?? task.steps) : undefined;
  const predictions = task.kind === 'deed' ? task.predictions : [];
  const goal = shownGoalOf(task);
  // An address can skip a task, and its explanation would then give the solution away.
  const isSkipped = useCluster(({ info }) => info?.lesson?.assigned !== undefined) && !record.solvedAt && !record.choices;

  return (
    <dl className={styles['note']} data-testid="lesson-note">
      <dt>{t('lessons:header.task', { task: number })}</dt>
      <dd>
        <p>
          <Words text={task.ask} readOnly />
        </p>
        {goal && (
          <p>
            {t('lessons:goal')}
            <Words text={goal} readOnly />
          </p>
        )}
        {parts && (
          <ol>
            {parts.map(({ text }, index) => (
              <li key={index}>
                <Words text={text} readOnly />
              </li>
            ))}
          </ol>
        )}
      </dd>
      {predictions.map((prediction, index) => (
        <Predicted key={index} prediction={prediction} chosen={record.predictions?.[index]} />
      ))}
      {actions.length > 0 && (
        <Row name="did">
          {actions.map((action, index) => (
            <Action key={index} {...action} />
          ))}
          {record.solutionShown && <Mark name="shown" />}
        </Row>
      )}
      <Answered task={task} record={record} />
      {task.learned && !isSkipped && (
        <Row name="learned">
          <p>
            <Words text={task.learned} readOnly />
          </p>
        </Row>
      )}
    </dl>
  );
}

/** Shows the notes of all tasks, or `only` of the one with that index. */
export function Notes({ lesson, only }: { readonly lesson: Lesson; readonly only?: number }): React.JSX.Element {
  const records = useCluster(({ info }) => info?.lesson?.records) ?? [];
  // While a cluster opens or a trial is watched, the model belongs to another history.
  const isOpening = useWorld(({ status }) => status === 'opening');
  const inputs = useWorld(({ model, preview }) => (preview?.ownModel ?? model).inputs);
  const outputs = useWorld(({ model, preview }) => (preview?.ownModel ?? model).outputs);
  const actions = isOpening ? [] : actionsByTask(lesson, records, { inputs, outputs });

  const notes = lesson.tasks.map((task, index) => (
    <Note key={index} number={index + 1} task={task} record={records[index] ?? {}} actions={actions[index] ?? []} />
  ));
  return <div data-testid="lesson-notes">{only === undefined ? notes : notes[only]}</div>;
}

interface EarlierTaskProps {
  readonly lesson: Lesson;
  readonly at: number;
  readonly reading: number;
  readonly onClose: () => void;
}

export function EarlierTask({ lesson, at, reading, onClose }: EarlierTaskProps): React.JSX.Element {
  const { t } = useTranslation('notes');
  return (
    <>
      <Notes lesson={lesson} only={reading} />
      <div className={styles['back']}>
        <Button look="outlined" data-testid="lesson-notes-close" onClick={onClose}>
          {at < lesson.tasks.length ? t('back', { task: at + 1 }) : t('all')}
        </Button>
      </div>
    </>
  );
}
