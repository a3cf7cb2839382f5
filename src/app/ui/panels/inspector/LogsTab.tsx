import { useLayoutEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { translateHints } from '#app/i18n/hints.ts';
import type { LogChoice, LogsAnswer } from '#protocol/diagnosis.ts';
import { CopyButton } from '../../kit/CopyButton.tsx';
import { useAnswer } from '../../actions/useAnswer.ts';
import styles from './Diagnosis.module.css';
import common from '../../diagram/explanation/Details.module.css';
import { useLogReading } from './useLogReading.ts';

/** Within this distance of the end, the log keeps scrolling to new lines. */
const FOLLOW_PX = 24;

const DEFAULT_CHOICE: LogChoice = { pod: '', container: '', instance: 'current' };

interface LogsTabProps {
  readonly objectKey: string;
  readonly initialChoice: LogChoice | undefined;
}

/** Shows a container's log up to the playhead. */
export function LogsTab({ objectKey, initialChoice = DEFAULT_CHOICE }: LogsTabProps): React.JSX.Element {
  const { t } = useTranslation('inspector');
  const [choice, setChoice] = useState(initialChoice);
  const answer = useAnswer({ type: 'logs', key: objectKey, ...choice }, true);
  if (!answer) return <p className={common['quiet']}>{t('loading')}</p>;
  if (answer.unavailable === 'noPod') return <p className={common['quiet']}>{t('logs.noPod')}</p>;
  const { pods, pod, containers, container, hasPrevious } = answer;
  // The checkbox follows a click at once, before the worker has answered.
  const previous = choice.instance === 'failed' ? answer.isPrevious : choice.instance === 'previous' && hasPrevious;
  const namespace = objectKey.split('/')[1];
  const flags = [namespace !== 'default' && `-n ${namespace}`, containers.length > 1 && `-c ${container}`, previous && '--previous'];
  const command = ['kubectl logs', pod, ...flags].filter(Boolean).join(' ');
  return (
    <div className={styles['logs']}>
      <div className={styles['choices']}>
        {!objectKey.startsWith('pods/') && (
          <Choice label="Pod" testId="logs-pod" value={pod} options={pods} onChange={(name) => setChoice({ ...choice, pod: name })} />
        )}
        <Choice
          label={t('logs.container')}
          testId="logs-container"
          value={container}
          options={containers}
          onChange={(name) => setChoice({ ...choice, container: name })}
        />
        <label>
          <input
            type="checkbox"
            data-testid="logs-previous"
            checked={previous}
            disabled={!hasPrevious}
            onChange={() => setChoice({ ...choice, instance: previous ? 'current' : 'previous' })}
          />
          {t('logs.previous')}
        </label>
      </div>
      <LogLines key={`${pod} ${container} ${previous}`} answer={answer} command={command} />
      <p className={styles['command']}>
        <code>{command}</code>
        <CopyButton small text={command} />
      </p>
    </div>
  );
}

interface ChoiceProps {
  readonly label: string;
  readonly testId: string;
  readonly value: string;
  readonly options: readonly string[];
  readonly onChange: (value: string) => void;
}

function Choice({ label, testId, value, options, onChange }: ChoiceProps): React.JSX.Element {
  return (
    <label>
      {label}
      <select data-testid={testId} value={value} onChange={(event) => onChange(event.target.value)}>
        {options.map((option) => (
          <option key={option}>{option}</option>
        ))}
      </select>
    </label>
  );
}

function LogLines({
  answer: { lines, truncated, unavailable },
  command,
}: {
  readonly answer: LogsAnswer;
  readonly command: string;
}): React.JSX.Element {
  const { t } = useTranslation('inspector');
  const element = useRef<HTMLPreElement>(null);
  const follows = useRef(true);
  const text = translateHints(lines.join('\n'));
  useLogReading(command, text);
  useLayoutEffect(() => {
    if (follows.current && text !== '') element.current?.scrollTo({ top: element.current.scrollHeight });
  }, [text]);
  if (lines.length === 0) return <p className={common['quiet']}>{t(`logs.${unavailable ?? 'empty'}`)}</p>;
  return (
    <>
      {truncated && <p className={common['quiet']}>{t('logs.truncated', { lines: lines.length })}</p>}
      <pre
        ref={element}
        tabIndex={0}
        role="region"
        aria-label={t('tab.logs')}
        data-testid="logs-text"
        onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
          follows.current = scrollHeight - scrollTop - clientHeight < FOLLOW_PX;
        }}
      >
        {text}
      </pre>
    </>
  );
}
