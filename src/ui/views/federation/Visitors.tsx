import { useTranslation } from 'react-i18next';
import type { FederationAnswer } from '../../../protocol/index.ts';
import { world } from '../../../state/store.ts';
import { Button } from '../../kit/Button.tsx';
import styles from './Federation.module.css';

const RATE = 30;

/** The visitors of the whole federation, with the button that starts and stops them. */
export function Visitors({ entrance, visitors }: Pick<FederationAnswer, 'entrance' | 'visitors'>): React.JSX.Element {
  const { t, i18n } = useTranslation('federation');
  const { rate = 0, answered = 0, failed = 0 } = visitors ?? {};
  const number = (value: number): { number: string } => ({ number: value.toLocaleString(i18n.language) });
  return (
    <div className={styles['visitors']} data-testid="federation-visitors" data-answered={answered} data-failed={failed}>
      <b>{t('visitors.title')}</b>
      <span className={styles['via']}>{t(entrance ? 'visitors.via' : 'visitors.needsService')}</span>
      {rate > 0 && <span>{t('visitors.rate', { rate })}</span>}
      {visitors && <b className={styles['answered']}>{t('visitors.answered', number(answered))}</b>}
      {visitors && <b data-problem={failed > 0 || undefined}>{t('visitors.failed', number(failed))}</b>}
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
    </div>
  );
}
