import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { FederationAnswer, MemberCard, PropagationPath } from '../../../protocol/index.ts';
import { useWorld } from '../../../state/store.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import styles from './Federation.module.css';
import { Host } from './Host.tsx';
import { Member } from './Member.tsx';
import { Visitors } from './Visitors.tsx';
import { type Wire, Wires } from './Wires.tsx';

const NO_FOCUS: readonly string[] = [];

/** Follows the template that the current step is about, or else the chosen one. */
function shownPath({ paths }: FederationAnswer, focus: readonly string[], chosen: string): PropagationPath | undefined {
  const isInFocus = ({ template, binding, works }: PropagationPath): boolean =>
    [template, binding, ...Object.values(works)].some((card) => card && focus.includes(card.key));
  return paths.find(isInFocus) ?? paths.find(({ template }) => template.key === chosen) ?? paths[0];
}

/** A member that the load balancer avoids is drawn as failing only while visitors notice. */
const trafficState = (isDown: boolean, failing: number): Wire['state'] => (!isDown ? 'flowing' : failing > 0 ? 'failing' : 'none');

/** The overview of a federation: the host above its members, and the visitors below them. */
export function FederationView(): React.JSX.Element {
  const { t } = useTranslation('federation');
  const federation = useAnswer({ type: 'federation' });
  const focus = useWorld((state) => state.story?.step.focus) ?? NO_FOCUS;
  const isPlaying = useWorld((state) => state.playing);
  const [chosen, choose] = useState('');
  if (!federation) return <div className={styles['view']} />;
  const { members, entrance, visitors } = federation;
  const path = shownPath(federation, focus, chosen);
  const applyWire = ({ name, isCut }: MemberCard): Wire => ({
    member: name,
    state: isCut ? 'cut' : focus.includes(`apply/${name}`) ? 'now' : path?.works[name] ? 'on' : 'none',
  });
  const visitorWire = ({ name, isCut, traffic }: MemberCard): Wire => ({
    member: name,
    state: isCut ? 'cut' : visitors?.rate && traffic ? trafficState(traffic.isDown, visitors.failing) : 'none',
  });
  return (
    <section className={styles['view']} aria-label={t('label')} data-testid="federation" data-playing={isPlaying || undefined}>
      <div className={styles['scene']}>
        <Host federation={federation} path={path} focus={focus} onChoose={choose} />
        <Wires name="apply" wires={members.map(applyWire)} />
        <div className={`${styles['columns']} ${styles['members']}`}>
          {members.map((member) => (
            <Member key={member.name} member={member} isInFocus={focus.includes(`member/${member.name}`)} />
          ))}
        </div>
        <Wires name="visitors" wires={members.map(visitorWire)} hub={{ x: 50, side: 'bottom' }} />
        <Visitors entrance={entrance} visitors={visitors} />
      </div>
    </section>
  );
}
