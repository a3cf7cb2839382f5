import { useTranslation } from 'react-i18next';
import { instanceOf } from '#lib/kubernetes/actor-id.ts';
import type { MemberFacts } from '#protocol/index.ts';
import { useShown } from '#app/state/shown.ts';
import { ElectionTimer } from './ElectionTimer.tsx';
import { Part } from './Part.tsx';
import styles from './Members.module.css';

/** The lag at which a follower is shown as behind. A lag of one or two entries is normal during a write. */
const BEHIND_FROM = 3;

/** The etcd members side by side, showing which one leads and which are lagging or stopped. */
export function Members(): React.JSX.Element {
  const { t } = useTranslation('stage');
  const members = useShown((state) => state.model.facts.etcd.members);
  return (
    <ul className={styles['members']} aria-label={t('etcd.members')}>
      {members.map((member) => (
        <li key={member.id}>
          <MemberChip member={member} />
        </li>
      ))}
    </ul>
  );
}

function MemberChip({ member }: { readonly member: MemberFacts }): React.JSX.Element {
  const { id, role, behind, serves } = member;
  const { t } = useTranslation('stage');
  const isBehind = role !== 'stopped' && behind >= BEHIND_FROM;
  const hint = [
    t(`etcd.roleHint.${role}`),
    ...(isBehind ? [t('etcd.behindHint', { count: behind })] : []),
    ...(serves && role !== 'stopped' ? [t('etcd.serves')] : []),
  ];
  return (
    <Part
      actor={id}
      name={`${instanceOf(id)}${isBehind ? ` −${behind}` : ''}`}
      kind={
        <>
          {t(`etcd.role.${role}`)}
          <ElectionTimer member={member} />
        </>
      }
      data-role={role}
      data-testid={`member-${instanceOf(id)}`}
      title={hint.join('\n')}
    />
  );
}
