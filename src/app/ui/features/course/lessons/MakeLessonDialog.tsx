import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isOnDisk } from '#app/state/address.ts';
import type { Recording } from '#app/lessons/author/recording.ts';
import { writeLesson } from '#app/lessons/author/write.ts';
import type { Lesson } from '#app/lessons/lesson.ts';
import { useCurrentView } from '#app/state/views.ts';
import { reportFailure } from '#app/ui/actions/files/actions.ts';
import { downloadText } from '#app/ui/actions/files/download.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import { CopyButton } from '#app/ui/kit/CopyButton.tsx';
import { Dialog } from '#app/ui/kit/Dialog.tsx';
import { ActionName } from './ActionName.tsx';
import styles from './Author.module.css';
import { FactList, factKey } from './FactList.tsx';
import { lessonLink } from '#app/lessons/link.ts';
import { restartLesson } from '#app/ui/actions/start-lesson.ts';
import { useChecked, useFacts, useRecording } from './useRecording.ts';

interface StartProps {
  readonly recording: Recording;
  readonly start: number;
  readonly onChange: (start: number) => void;
}

function StartChoice({ recording: { actions, omitted }, start, onChange }: StartProps): React.JSX.Element {
  const { t } = useTranslation('lessons');
  return (
    <fieldset className={styles['step']}>
      <legend>{t('make.start')}</legend>
      <p className={styles['note']}>{t('make.startHelp')}</p>
      <div className={styles['actions']}>
        {actions.map((action, index) => (
          <label key={index} data-first={index === start || undefined}>
            <input
              type="radio"
              name="start"
              data-testid={`make-start-${index}`}
              checked={index === start}
              onChange={() => onChange(index)}
            />
            <span>
              <ActionName input={action.input} />
            </span>
            <span className={styles['note']}>{t(index < start ? 'make.setup' : 'make.student')}</span>
          </label>
        ))}
      </div>
      {omitted > 0 && <p className={styles['note']}>{t('make.omitted', { omitted })}</p>}
    </fieldset>
  );
}

interface Texts {
  readonly title: string;
  readonly ask: string;
  readonly hint: string;
  readonly offersSolution: boolean;
}

const TEXT_FIELDS = ['title', 'ask', 'hint'] as const;
const TEXT_LIMITS = { title: 100, ask: 3_000, hint: 3_000 } as const;
const QUOTED_LENGTH = 40;

const excessOf = (texts: Texts, field: (typeof TEXT_FIELDS)[number]): number => texts[field].trim().length - TEXT_LIMITS[field];

/** Says which part of a text does not fit into a lesson. The text itself is never cut. */
function Excess({ text, limit }: { readonly text: string; readonly limit: number }): React.ReactNode {
  const { t } = useTranslation('lessons');
  if (text.length <= limit) return null;
  return (
    <span className={styles['excess']} role="alert" data-testid="make-too-long">
      {t('make.tooLong', { length: text.length, limit, excess: text.length - limit, start: text.slice(limit, limit + QUOTED_LENGTH) })}
    </span>
  );
}

function TextFields({ texts, onChange }: { readonly texts: Texts; readonly onChange: (texts: Texts) => void }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  return (
    <fieldset className={styles['step']}>
      <legend>{t('make.texts')}</legend>
      {TEXT_FIELDS.map((field) => (
        <label key={field} className={styles['field']}>
          {t(`make.field.${field}`)}
          <textarea
            rows={field === 'ask' ? 2 : 1}
            aria-invalid={excessOf(texts, field) > 0 || undefined}
            data-testid={`make-${field}`}
            value={texts[field]}
            onChange={(event) => onChange({ ...texts, [field]: event.target.value })}
          />
          <Excess text={texts[field].trim()} limit={TEXT_LIMITS[field]} />
        </label>
      ))}
      <label>
        <input
          type="checkbox"
          checked={texts.offersSolution}
          onChange={(event) => onChange({ ...texts, offersSolution: event.target.checked })}
        />
        {t('make.offerSolution')}
      </label>
    </fieldset>
  );
}

function Finished({ lesson, onClose }: { readonly lesson: Lesson; readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const link = lessonLink(lesson).href;
  const tryIt = (): void => {
    onClose();
    restartLesson(lesson).catch(reportFailure);
  };
  return (
    <div className={styles['row']}>
      {!isOnDisk && <input className={styles['link']} aria-label={t('make.link')} data-testid="make-link" readOnly value={link} />}
      {!isOnDisk && <CopyButton main text={link} />}
      <Button
        look="outlined"
        icon="download"
        data-testid="make-download"
        onClick={() => downloadText(`${lesson.id.split('.')[0]}.lesson.yaml`, lesson.source)}
      >
        {t('make.download')}
      </Button>
      <Button look="outlined" icon="play" data-testid="make-try" onClick={tryIt}>
        {t('make.try')}
      </Button>
    </div>
  );
}

/** Checks the lesson when the user asks. `source` is undefined while the lesson is incomplete. */
function Check({ source, onClose }: { readonly source: string | undefined; readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const [requested, setRequested] = useState<string>();
  const isRequested = source !== undefined && requested === source;
  const checked = useChecked(isRequested ? source : undefined, t);
  const progress = source === undefined ? t('make.incomplete') : isRequested ? t('make.checking') : '';
  const status = !checked ? progress : 'lesson' in checked ? t('make.passed') : checked.problems.join(' ');
  return (
    <div className={styles['check']}>
      <div className={styles['row']}>
        <Button
          look={checked ? 'outlined' : 'primary'}
          unavailable={source === undefined}
          data-testid="make-check"
          onClick={() => setRequested(source)}
        >
          {t('make.check')}
        </Button>
        <p role="status" data-testid="make-status" data-failed={(checked && 'problems' in checked) || undefined}>
          {status}
        </p>
      </div>
      {checked && 'lesson' in checked && <Finished lesson={checked.lesson} onClose={onClose} />}
    </div>
  );
}

function Form({ recording, onClose }: { readonly recording: Recording; readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const view = useCurrentView();
  const [start, setStart] = useState(recording.actions.length - 1);
  const [ticked, setTicked] = useState<ReadonlySet<string>>(new Set());
  const [texts, setTexts] = useState<Texts>({ title: '', ask: '', hint: '', offersSolution: false });
  const found = useFacts(recording, start);
  const all = typeof found === 'object' ? found : [];
  const facts = all.filter((fact) => ticked.has(factKey(fact)));
  const [title, ask, hint] = [texts.title.trim(), texts.ask.trim(), texts.hint.trim()];
  const isComplete = facts.length > 0 && title !== '' && ask !== '' && TEXT_FIELDS.every((field) => excessOf(texts, field) <= 0);
  const source = isComplete ? writeLesson(recording, { ...texts, title, ask, hint, start, facts, view }) : undefined;
  const toggle = (key: string): void => setTicked(new Set(ticked.has(key) ? [...ticked].filter((each) => each !== key) : [...ticked, key]));
  const note = found === undefined ? 'make.comparing' : found === 'unavailable' ? 'make.unavailable' : 'make.noFacts';
  return (
    <div className={styles['form']}>
      <StartChoice recording={recording} start={start} onChange={setStart} />
      <fieldset className={styles['step']}>
        <legend>{t('make.goals')}</legend>
        <p className={styles['note']}>{t(all.length > 0 ? 'make.goalsHelp' : note)}</p>
        <FactList facts={all} ticked={ticked} onToggle={toggle} />
      </fieldset>
      <TextFields texts={texts} onChange={setTexts} />
      <Check source={source} onClose={onClose} />
    </div>
  );
}

/** Turns the open cluster's session into a lesson. */
export function MakeLessonDialog({ onClose }: { readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const recording = useRecording();
  return (
    <Dialog size="broad" open onClose={onClose} title={t('make.title')} testId="make-lesson-dialog">
      {recording && (recording.actions.length > 0 ? <Form recording={recording} onClose={onClose} /> : <p>{t('make.empty')}</p>)}
    </Dialog>
  );
}
