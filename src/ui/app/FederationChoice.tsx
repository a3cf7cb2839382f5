import { useTranslation } from 'react-i18next';
import { hasBareMachines } from '../../base/bare-machines.ts';
import { world } from '../../state/store.ts';
import styles from './ResetDialog.module.css';

const SHAPES = [
  [0, 'single'],
  [3, 'federation'],
] as const;

interface FederationChoiceProps {
  /** The number of member clusters; 0 for a single cluster. */
  readonly members: number;
  readonly onChoose: (members: number) => void;
}

export function FederationChoice({ members, onChoose }: FederationChoiceProps): React.JSX.Element | null {
  const { t } = useTranslation('shell');
  // Bare machines have no control plane that could join a federation.
  if (hasBareMachines(world.config.options)) return null;
  return (
    <fieldset className={styles['choices']}>
      <legend>{t('reset.clusters')}</legend>
      {SHAPES.map(([count, shape]) => (
        <label key={shape} className={styles['choice']}>
          <input
            type="radio"
            name="clusters"
            data-testid={`clusters-${shape}`}
            checked={members > 0 === count > 0}
            onChange={() => onChoose(count)}
          />
          <strong>{t(`reset.shapes.${shape}`)}</strong>
          <small>{t(`reset.shapesHint.${shape}`)}</small>
        </label>
      ))}
    </fieldset>
  );
}
