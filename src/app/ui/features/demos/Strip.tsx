// The bar above a presentation, whether that is a demo or a sheet.
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { leaveDemo } from '#app/state/clusters/open.ts';
import { isEmbedded } from '#app/state/embed.ts';
import { nextStop, previousStop } from '../../actions/demos/present.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import '../../kit/texts/demos.ts';
import styles from './DemoStrip.module.css';
import { openNotesWindow } from './notes-window.ts';

interface ButtonsProps {
  /** The buttons beside that of the notes window. */
  readonly tools: ReactNode;
  readonly hasPrevious: boolean;
  readonly hasNext: boolean;
  readonly nextLabel: string;
}

function Buttons({ tools, hasPrevious, hasNext, nextLabel }: ButtonsProps): React.JSX.Element {
  const { t } = useTranslation('demos');
  const canLeave = usePreferences(({ presenter }) => !presenter) && !isEmbedded;
  return (
    <div className={styles['buttons']} data-auto-hide>
      <span className={styles['tools']}>
        <IconButton icon="file" label={t('notes.open')} data-testid="demo-notes" onClick={openNotesWindow} />
        {tools}
      </span>
      <IconButton
        icon="chevronLeft"
        label={t('previous')}
        unavailable={!hasPrevious}
        data-testid="demo-previous"
        onClick={() => void previousStop()}
      />
      <Button look="outlined" hint={t('nextHint')} unavailable={!hasNext} data-testid="demo-next" onClick={() => void nextStop()}>
        {nextLabel}
      </Button>
      {canLeave && <IconButton icon="close" label={t('leave')} data-testid="demo-leave" onClick={() => void leaveDemo()} />}
    </div>
  );
}

interface StripProps extends ButtonsProps {
  readonly label: string;
  readonly heading: ReactNode;
  /** Counted from 1. */
  readonly chapter: number;
  readonly phase: string;
  readonly step: number;
  readonly hasStepsLeft?: boolean;
  readonly isMoving: boolean;
  /** The content below the heading. */
  readonly children?: ReactNode;
}

export function Strip({
  label,
  heading,
  chapter,
  phase,
  step,
  hasStepsLeft,
  isMoving,
  children,
  ...buttons
}: StripProps): React.JSX.Element {
  return (
    <section
      className={styles['strip']}
      aria-label={label}
      data-testid="demo-strip"
      data-chapter={chapter}
      data-phase={phase}
      data-step={step}
      data-steps-left={hasStepsLeft || undefined}
      data-moving={isMoving || undefined}
    >
      <div className={styles['row']}>
        <p className={styles['heading']} aria-live="polite">
          {heading}
        </p>
        <Buttons {...buttons} />
      </div>
      {children}
    </section>
  );
}

export function ChapterCount({ chapter, count }: Readonly<Record<'chapter' | 'count', number>>): React.JSX.Element {
  return <span className={styles['count']}>{`${chapter} / ${count}`}</span>;
}
