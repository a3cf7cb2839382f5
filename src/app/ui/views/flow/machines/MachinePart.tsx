import { useTranslation } from 'react-i18next';
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import type { ComponentFacts } from '#protocol/index.ts';
import { useShown } from '#app/state/shown.ts';
import { ActorIcon } from '#app/ui/diagram/icons.tsx';
import { ElectionTimer } from '../ElectionTimer.tsx';
import { Part } from '../Part.tsx';

type Role = 'serving' | 'unready' | 'leader' | 'standby' | 'follower' | 'candidate' | 'stopped';

const isStopped = ({ parts }: ComponentFacts, id: string): boolean => parts.some((part) => part.id === id && part.stopped);

export const useIsStopped = (id: string): boolean => useShown(({ model }) => isStopped(model.facts, id));

function roleOf(facts: ComponentFacts, id: string): Role {
  if (isStopped(facts, id)) return 'stopped';
  const server = facts.controlPlane?.servers.find((each) => each.id === id);
  if (server) return server.isHealthy ? 'serving' : 'unready';
  return facts.etcd.members.find((each) => each.id === id)?.role ?? (facts.controlPlane?.leaders.includes(id) ? 'leader' : 'standby');
}

interface PartProps {
  readonly id: string;
  readonly isOff: boolean;
  readonly hasTwoLines: boolean;
  readonly hasFigure: boolean;
  readonly style: React.CSSProperties;
}

/** One component on a control-plane machine, with its role. A leader has a star. */
export function MachinePart({ id, isOff, hasTwoLines, hasFigure, style }: PartProps): React.JSX.Element {
  const { t } = useTranslation(['machines', 'stage']);
  const role = useShown(({ model }) => (isOff ? 'stopped' : roleOf(model.facts, id)));
  const count = useShown(({ model }) => model.facts.controlPlane?.servers.find((each) => each.id === id)?.clients ?? 0);
  const member = useShown(({ model }) => model.facts.etcd.members.find((each) => each.id === id));
  const kind = kindOf(id);
  const title = t(`stage:name.${kind}`, kind);
  const state = role === 'serving' ? t('clients', { count }) : t(`role.${isOff ? 'off' : role}`);
  return (
    <Part
      actor={id}
      name={
        <>
          {title}
          {member && <ElectionTimer member={member} />}
        </>
      }
      icon={hasFigure && <ActorIcon actor={id} state={role === 'stopped' ? 'stopped' : 'idle'} />}
      kind={hasTwoLines && state}
      style={style}
      title={`${id}: ${state}\n${t(`roleHint.${kind === 'etcd' && role === 'leader' ? 'raftLeader' : role}`)}`}
      aria-label={hasTwoLines ? `${state} ${title}` : `${title} ${state}`}
      data-role={role}
      data-kind={kind}
      data-testid={`component-${id}`}
    />
  );
}
