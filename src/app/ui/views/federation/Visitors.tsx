import { useTranslation } from 'react-i18next';
import type { FederationAnswer } from '#protocol/index.ts';
import { world } from '#app/state/store.ts';
import { Button } from '../../kit/Button.tsx';
import { Note, ObjectCard } from '../../diagram/Card.tsx';
import styles from './Federation.module.css';

const RATE = 30;

/** The visitors of the whole federation, with the button that starts and stops them. */
export function Visitors({ entrance, visitors }: Pick<FederationAnswer, 'entrance' | 'visitors'>): React.JSX.Element {
  const { t, i18n } = useTranslation('federation');
  const { rate = 0, answered = 0, failed = 0 } = visitors ?? {};
  const number = (value: number): { number: string } => ({ number: value.toLocaleString(i18n.language) });
  return (
    <ObjectCard
      size="line"
      anchor="visitors"
      name={t('visitors.title')}
      className={styles['visitors']}
      data-testid="federation-visitors"
      data-answered={answered}
      data-failed={failed}
    >
      <Note data-control={!entrance || undefined}>{t(entrance ? 'visitors.via' : 'visitors.needsService')}</Note>
      {rate > 0 && <span>{t('visitors.rate', { rate })}</span>}
      {visitors && <Note tone="good">{t('visitors.answered', number(answered))}</Note>}
      {visitors && <Note tone={failed > 0 ? 'bad' : undefined}>{t('visitors.failed', number(failed))}</Note>}
      {entrance && (
        <Button
          small
          look={rate > 0 ? 'outlined' : 'primary'}
          data-testid="federation-visitors-toggle"
          data-no-export
          onClick={() => void world.input({ type: 'visitors', ...entrance, rate: rate > 0 ? 0 : RATE })}
        >
          {rate > 0 ? t('visitors.stop') : t('visitors.start', { name: entrance.name })}
        </Button>
      )}
    </ObjectCard>
  );
}
