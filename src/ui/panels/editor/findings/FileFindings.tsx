import { useTranslation } from 'react-i18next';
import { useExplains } from '../../../actions/explained.ts';
import { FindingCard } from '../../../diagram/findings/FindingCard.tsx';
import { sentenceOf } from '../../../diagram/findings/texts.ts';
import { useLocated } from '../../../diagram/findings/useLocated.ts';
import styles from './FileFindings.module.css';

/** Lists the findings that have a field in a file. With `hasRoom`, the first is open. */
export function FileFindings({ fileId, hasRoom }: { readonly fileId: string; readonly hasRoom: boolean }): React.JSX.Element | null {
  const { t } = useTranslation('findings');
  const findings = useLocated().filter(({ places }) => places.some(({ file }) => file.id === fileId));
  const text = findings.map((finding) => `${sentenceOf(finding)} ${finding.fix ?? ''}`).join('\n');
  useExplains({ place: 'belowEditor', errors: findings.map(({ id }) => id), text });
  if (findings.length === 0) return null;
  return (
    <section className={styles['list']} aria-label={t('inFile')} data-testid="file-findings">
      {findings.map((finding, index) => (
        <FindingCard key={`${finding.id} ${hasRoom}`} finding={finding} fileId={fileId} startsOpen={hasRoom && index === 0} />
      ))}
    </section>
  );
}
