import { useTranslation } from 'react-i18next';
import type { MemberCard } from '#protocol/index.ts';
import { world } from '#app/state/store.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { Chip, Note, ObjectCard } from '../../diagram/Card.tsx';
import { NamedPod } from '../../diagram/NamedPod.tsx';
import { enterCluster } from './actions.ts';
import styles from './Federation.module.css';

/** A member cluster with its pods. A click anywhere on it enters it. */
export function Member({ member }: { readonly member: MemberCard }): React.JSX.Element {
  const { t } = useTranslation('federation');
  const { name, zone, isReady, isCut, isEvicting, pods, morePods } = member;
  // An explainer's paragraphs and commands need the overview, so a reader stays there.
  const enter = (): void => {
    if (useViewRules.getState().canAct) void enterCluster(name);
  };
  return (
    <ObjectCard
      anchor={name}
      kind={t('clusterIn', { zone })}
      name={name}
      objectKey={`member/${name}`}
      isAbsent={isCut}
      className={styles['member']}
      data-testid={`member-${name}`}
      data-cut={isCut}
      data-ready={isReady}
      data-ready-pods={pods.filter(({ phase }) => phase === 'Running').length}
      onSelect={enter}
      controls={
        <IconButton
          small
          icon="chevronRight"
          label={t('enter', { cluster: name })}
          data-testid={`enter-${name}`}
          data-no-export
          onClick={enter}
        />
      }
    >
      <div className={styles['line']}>
        <Note tone={isReady ? 'good' : 'bad'}>{t(isReady ? 'ready' : 'notReady')}</Note>
        {isCut && <Note tone="bad">{t('isCut')}</Note>}
        {isEvicting && <Chip tone="warn">{t('isEvicting')}</Chip>}
        <Button
          small
          look="outlined"
          aria-label={t(isCut ? 'restoreLabel' : 'cutLabel', { member: name })}
          data-testid={`cut-${name}`}
          data-no-export
          onClick={() => void world.input({ type: isCut ? 'clusterRestore' : 'clusterCut', member: name })}
        >
          {t(isCut ? 'restore' : 'cut')}
        </Button>
      </div>
      <div className={styles['pods']}>
        {pods.map((pod) => (
          <NamedPod key={pod.key} pod={pod} size="line" hasBadge={false} hint={pod.node} objectKey={undefined} onSelect={enter} />
        ))}
        {morePods > 0 && <Note>{t('morePods', { count: morePods })}</Note>}
        {pods.length === 0 && <Note>{t('noPods')}</Note>}
      </div>
    </ObjectCard>
  );
}
