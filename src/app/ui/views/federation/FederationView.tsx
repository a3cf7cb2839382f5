import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { FederationAnswer, MemberCard, PropagationPath } from '#protocol/index.ts';
import { shownPath, workAnchor } from '#app/scenes/motion/sections/federation.ts';
import { useShown } from '#app/state/shown.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Canvas } from '../../diagram/Canvas.tsx';
import { Edges, type Link } from '../../diagram/Edge.tsx';
import { Transfers } from '../../diagram/Transfers.tsx';
import { useSectionLeg } from '../../diagram/useSectionLeg.ts';
import styles from './Federation.module.css';
import { Host } from './Host.tsx';
import { Member } from './Member.tsx';
import { Visitors } from './Visitors.tsx';

const NO_FOCUS: readonly string[] = [];

function linksOf({ members, visitors }: FederationAnswer, path: PropagationPath | undefined, focus: readonly string[]): readonly Link[] {
  const into = (from: string, to: string, exists: unknown, key = ''): Link => ({
    from,
    to,
    end: 'arrow',
    state: focus.includes(key) ? 'now' : exists ? 'selected' : 'faint',
  });
  const ofMember = ({ name, isCut, traffic }: MemberCard): readonly Link[] => {
    const isVisited = Boolean(visitors?.rate && traffic);
    // A member that the load balancer avoids is drawn as failing only while visitors notice.
    const isFailing = isVisited && traffic?.isDown && (visitors?.failing ?? 0) > 0;
    const isServing = isVisited && !traffic?.isDown && !isCut;
    const cut = { state: 'refused', end: 'cross' } as const;
    const isTarget = path?.binding?.targets.some((target) => target.name === name);
    return [
      {
        ...into('binding', workAnchor(name), isTarget, path?.works[name]?.key),
        route: 'down',
        end: 'none',
        testId: `wire-binding-${name}`,
      },
      { ...into(workAnchor(name), name, path?.works[name], `apply/${name}`), ...(isCut && cut), testId: `wire-apply-${name}` },
      {
        ...into('visitors', name, isServing),
        ...((isCut || isFailing) && cut),
        route: 'down',
        isBusy: isServing,
        testId: `wire-visitors-${name}`,
      },
    ];
  };
  return [
    into('template', 'policy', path?.policy, path?.policy?.key),
    into('policy', 'binding', path?.binding, path?.binding?.key),
    ...members.flatMap(ofMember),
  ];
}

/** The overview of a federation: the host above its members, and the visitors below them. */
export function FederationView(): React.JSX.Element {
  const { t } = useTranslation('federation');
  const asked = useAnswer({ type: 'federation' });
  const { answer: federation = asked, leg } = useSectionLeg('federation');
  const focus = useShown((state) => state.story?.focus) ?? NO_FOCUS;
  const isIllustration = useViewRules((rules) => rules.isIllustration);
  const [chosen, choose] = useState('');
  if (!federation) return <div />;
  const { members, entrance, visitors } = federation;
  const path = shownPath(federation, focus, chosen);
  return (
    <Canvas label={t('label')} className={styles['scene']} data-illustration={isIllustration || undefined} data-testid="federation">
      <Host federation={federation} path={path} onChoose={choose} />
      <div className={styles['columns']}>
        {members.map((member) => (
          <Member key={member.name} member={member} />
        ))}
      </div>
      <Visitors entrance={entrance} visitors={visitors} />
      <Edges links={linksOf(federation, path, focus)} />
      {leg && <Transfers leg={leg} />}
    </Canvas>
  );
}
