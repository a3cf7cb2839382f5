import { useTranslation } from 'react-i18next';
import type { FoundAttempt } from '../../../protocol/index.ts';
import { IconButton } from '../../kit/Button.tsx';
import type { IconName } from '../../kit/Icon.tsx';
import { useSaying } from './saying.ts';
import { goTo, setPlaying, stepBy, useWalk } from './walk.ts';
import styles from './Scheduling.module.css';

interface StepButton {
  readonly id: string;
  readonly icon: IconName;
  readonly label: string;
  readonly unavailable: boolean;
  readonly go: () => void;
}

/** The step buttons and a sentence about the current step. */
export function StepBar({ found }: { readonly found: FoundAttempt }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { steps, index, playing } = useWalk();
  const saying = useSaying(found);
  const step = steps[index];
  const last = steps.length - 1;
  const [atStart, atEnd] = [index === 0, index === last];
  const buttons: readonly StepButton[] = [
    { id: 'start', icon: 'toStart', label: t('step.start'), unavailable: atStart, go: () => goTo(0) },
    { id: 'back-node', icon: 'chevronLeft', label: t('step.backNode'), unavailable: atStart, go: () => stepBy(-1, 'node') },
    { id: 'back', icon: 'stepBack', label: t('step.back'), unavailable: atStart, go: () => stepBy(-1) },
    {
      id: 'play',
      icon: playing ? 'pause' : 'play',
      label: t(playing ? 'step.pause' : 'step.play'),
      unavailable: false,
      go: () => setPlaying(!playing),
    },
    { id: 'forward', icon: 'step', label: t('step.forward'), unavailable: atEnd, go: () => stepBy(1) },
    { id: 'forward-node', icon: 'chevronRight', label: t('step.forwardNode'), unavailable: atEnd, go: () => stepBy(1, 'node') },
    { id: 'end', icon: 'toEnd', label: t('step.end'), unavailable: atEnd, go: () => goTo(last) },
  ];
  return (
    <div className={styles['stepBar']}>
      <fieldset className={styles['buttons']} aria-label={t('step.label')} title={t('step.keys')}>
        {buttons.map(({ id, icon, label, unavailable, go }) => (
          <IconButton small key={id} icon={icon} label={label} unavailable={unavailable} data-testid={`walk-${id}`} onClick={go} />
        ))}
      </fieldset>
      <p className={styles['saying']} aria-live="polite" data-testid="walk-says">
        {step ? saying(step) : ''}
      </p>
      <p className={styles['progress']} title={t('step.progress', { index: index + 1, count: steps.length })} data-testid="walk-progress">
        {index + 1} / {steps.length}
      </p>
    </div>
  );
}
