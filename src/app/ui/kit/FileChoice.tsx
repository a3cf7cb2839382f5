import './texts/sharing.ts';
import { useTranslation } from 'react-i18next';
import styles from './FileChoice.module.css';

interface Choice {
  readonly names: readonly string[];
  readonly isChecked?: boolean;
  /** Without it, the list has no checkbox. */
  readonly onChange?: (isChecked: boolean) => void;
}

interface Props extends Choice {
  readonly label: string;
  readonly explain?: string;
  readonly separator?: string;
  readonly testId: string;
}

/** Lists files that leave the browser, or has a checkbox that adds them. Without files, it is not shown. */
export function FileChoice({ label, explain, names, separator = '   ', isChecked, testId, onChange }: Props): React.ReactNode {
  if (names.length === 0) return null;
  return (
    <div className={styles['choice']}>
      {onChange ? (
        <label>
          <input type="checkbox" checked={isChecked} data-testid={testId} onChange={({ target }) => onChange(target.checked)} />
          {label}
        </label>
      ) : (
        <strong>{label}</strong>
      )}
      {explain !== undefined && <p>{explain}</p>}
      <pre tabIndex={0} data-testid={`${testId}-names`}>
        {names.join(separator)}
      </pre>
    </div>
  );
}

/** Lists the places of the secret values, and never the values, because the screen may be projected. */
export function SecretValuesChoice(choice: Choice): React.JSX.Element {
  const { t } = useTranslation('sharing');
  const explain = t(choice.isChecked ? 'files.secretsIncluded' : 'files.secretsReplaced');
  return <FileChoice label={t('files.secrets')} explain={explain} testId="share-secrets" {...choice} />;
}
