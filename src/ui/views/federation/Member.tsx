import { useTranslation } from 'react-i18next';
import type { MemberCard } from '../../../protocol/index.ts';
import { identityOf } from '../../../state/identity.ts';
import { useWorld, world } from '../../../state/store.ts';
import { Button } from '../../kit/Button.tsx';
import { Icon } from '../../kit/Icon.tsx';
import { PhaseGlyph } from '../../kit/PhaseGlyph.tsx';
import { Countdown } from '../../diagram/Countdown.tsx';
import { enterCluster } from './actions.ts';
import styles from './Federation.module.css';

/** A member cluster with its pods. A click anywhere on it enters it. */
export function Member({ member, isInFocus }: { readonly member: MemberCard; readonly isInFocus: boolean }): React.JSX.Element {
  const { t } = useTranslation('federation');
  const shown = useWorld((state) => state.story);
  const { name, zone, isReady, isCut, isEvicting, pods, morePods } = member;
  return (
    <div
      className={styles['member']}
      data-testid={`member-${name}`}
      data-now={isInFocus || undefined}
      data-cut={isCut}
      data-ready={isReady}
      data-ready-pods={pods.filter(({ phase }) => phase === 'Running').length}
    >
      <div className={styles['memberHeader']}>
        <button
          type="button"
          className={styles['enter']}
          aria-label={t('enter', { cluster: name })}
          title={t('enter', { cluster: name })}
          data-testid={`enter-${name}`}
          onClick={() => void enterCluster(name)}
        >
          {name}
          <Icon name="chevronRight" />
        </button>
        <span className={styles['zone']}>{zone}</span>
        <Button
          small
          look="outlined"
          className={styles['cut']}
          aria-label={t(isCut ? 'restoreLabel' : 'cutLabel', { member: name })}
          data-testid={`cut-${name}`}
          data-no-export
          onClick={() => void world.input({ type: isCut ? 'clusterRestore' : 'clusterCut', member: name })}
        >
          {t(isCut ? 'restore' : 'cut')}
        </Button>
      </div>
      <div className={styles['status']}>
        <b data-problem={!isReady || undefined}>{t(isReady ? 'ready' : 'notReady')}</b>
        {isCut && <b data-problem>{t('isCut')}</b>}
        {isEvicting && <b data-problem>NoExecute</b>}
        {isInFocus && shown && <Countdown shown={shown} />}
      </div>
      <ul className={styles['pods']}>
        {pods.map(({ key, name: pod, phase, workload, node }) => (
          <li key={key} data-identity={identityOf(workload)} title={pod}>
            <PhaseGlyph phase={phase} />
            <span>{workload.slice(workload.indexOf('/') + 1)}</span>
            <small>{node}</small>
          </li>
        ))}
        {morePods > 0 && <li>{t('morePods', { count: morePods })}</li>}
        {pods.length === 0 && <li data-empty>{t('noPods')}</li>}
      </ul>
    </div>
  );
}
