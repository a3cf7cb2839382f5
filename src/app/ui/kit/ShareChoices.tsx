import './texts/sharing.ts';
import { useTranslation } from 'react-i18next';
import type { Choices } from '#app/sharing/choices.ts';
import type { Report } from '#app/sharing/filter.ts';
import { FileChoice, SecretValuesChoice } from './FileChoice.tsx';
import styles from './ShareSection.module.css';

interface Props {
  /** One for each cluster that is shared. */
  readonly results: readonly { readonly report: Report; readonly isDifferent: boolean }[];
  readonly choices: Choices;
  readonly onChange: (choices: Choices) => void;
  readonly hasFileList?: boolean;
}

/** Shows what the filter has let through, and the ticks that add the rest. */
export function ShareChoices({ results, choices, onChange, hasFileList = true }: Props): React.JSX.Element {
  const { t } = useTranslation('sharing');
  const namesIn = (list: keyof Report): readonly string[] => [...new Set(results.flatMap(({ report }) => report[list]))];
  const [sent, others] = [namesIn('sentNames'), namesIn('otherNames')];
  return (
    <>
      {hasFileList && <FileChoice label={t('files.sent', { total: sent.length })} names={sent} testId="share-files" />}
      <SecretValuesChoice
        names={namesIn('secretNames')}
        isChecked={choices.hasSecretValues}
        onChange={(hasSecretValues) => onChange({ ...choices, hasSecretValues })}
      />
      <FileChoice
        label={t('files.others', { total: others.length })}
        explain={t(choices.hasOtherFiles ? 'files.othersIncluded' : 'files.othersLeftOut')}
        names={others}
        isChecked={choices.hasOtherFiles}
        testId="share-source"
        onChange={(hasOtherFiles) => onChange({ ...choices, hasOtherFiles })}
      />
      {results.some(({ isDifferent }) => isDifferent) && (
        <p className={styles['problem']} role="status" data-testid="share-different">
          {t('files.different')}
        </p>
      )}
    </>
  );
}
