import { memo, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { CLEAR_SCREEN } from '../../../base/screen.ts';
import { useWorld, world } from '../../../state/store.ts';
import { Button } from '../../kit/Button.tsx';
import { cx } from '../../kit/classNames.ts';
import { type Entry, isFullScreen, isReading } from '../../actions/terminal/log.ts';
import { namesIn } from '../../actions/terminal/names.ts';
import { stop } from '../../actions/terminal/session.ts';
import type { ProgramOutput } from '../../actions/terminal/output.ts';
import styles from './Terminal.module.css';

/** Limits the displayed lines to keep the page fast. Pipes and files still get the full output. */
const LINES_MAX = 10_000;

/** Object names are not linked in longer output, where it would be slow and of little use. */
const LINKED_MAX = 40_000;

function Text({ text, isProse }: { readonly text: string; readonly isProse: boolean }): React.JSX.Element {
  const pieces = text.length > LINKED_MAX ? [{ text }] : namesIn(text, useWorld.getState().model);
  return (
    <pre className={styles[isProse ? 'prose' : 'out']}>
      {pieces.map(({ text: piece, key }, index) =>
        key === undefined ? (
          piece
        ) : (
          <span key={index} className={styles['name']} data-object={key}>
            {piece}
          </span>
        ),
      )}
    </pre>
  );
}

/** Shows stderr. It is styled as an error only if the command failed; otherwise it holds notes that kubectl printed first. */
function Stderr({ text, failed }: { readonly text: string; readonly failed: boolean }): React.JSX.Element[] {
  const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n');
  return lines.map((line, index) => (
    <pre key={index} className={styles[line.startsWith('Warning:') ? 'warning' : failed ? 'error' : 'prose']}>
      {line}
    </pre>
  ));
}

function Output({ said: { stdout, stderr, exitCode = 0, isProse = false } }: { readonly said: ProgramOutput }): React.JSX.Element {
  const { t } = useTranslation('terminal');
  // Each screen of a program such as top replaces the one before. A container's TTY adds a carriage return to each line.
  const shown = (stdout.split(CLEAR_SCREEN).at(-1) ?? '').replaceAll('\r', '');
  const lines = shown.split('\n');
  const hidden = lines.length - 1 - LINES_MAX;
  const aside = <Stderr text={stderr} failed={exitCode !== 0} />;
  return (
    <>
      {exitCode === 0 && aside}
      {hidden > 0 && <p className={styles['note']}>{t('earlier', { count: hidden })}</p>}
      {shown !== '' && <Text text={hidden > 0 ? lines.slice(hidden).join('\n') : shown} isProse={isProse} />}
      {exitCode !== 0 && aside}
    </>
  );
}

/** The delay before a command is shown as running. Most finish sooner. */
const RUNNING_DELAY_MS = 500;

/** Explains why a running command has no output yet, and what the user can do. */
function Running({ entry }: { readonly entry: Entry }): React.JSX.Element | null {
  const { t } = useTranslation('terminal');
  const held = useWorld((state) => state.held);
  const [long, setLong] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLong(true), RUNNING_DELAY_MS);
    return () => clearTimeout(timer);
  }, []);
  if (!long) return null;
  const note = held ? 'held' : isFullScreen(entry) ? 'fullScreen' : entry.said.some(isReading) && 'reads';
  return (
    <p className={styles['note']}>
      {note && <span>{t(note)}</span>}
      {held && (
        <Button small look="outlined" onClick={() => world.play()}>
          {t('play')}
        </Button>
      )}
      <Button small look="outlined" hint={t('stopTitle')} data-testid="terminal-stop" onClick={() => stop(entry.id)}>
        {t('stop')}
      </Button>
    </p>
  );
}

/** One command line and its output. */
export const LogEntry = memo(function LogEntry({ entry }: { readonly entry: Entry }): React.JSX.Element {
  const { t } = useTranslation('terminal');
  const { typed, said, state, undone } = entry;
  return (
    <div className={cx(styles['entry'], undone && styles['gone'])} data-state={state} data-testid="terminal-entry">
      <p className={styles['typed']}>
        <span className={styles['sign']} aria-hidden="true">
          ${' '}
        </span>
        <code>{typed}</code>
        {undone && <span className={styles['mark']}>{t('undone')}</span>}
        {state === 'waiting' && <span className={styles['mark']}>{t('waiting')}</span>}
      </p>
      {said.map((each, index) => (
        <Output key={index} said={each} />
      ))}
      {state === 'running' && <Running entry={entry} />}
    </div>
  );
});
