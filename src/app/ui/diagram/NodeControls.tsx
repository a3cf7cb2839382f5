import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeSummary } from '#protocol/index.ts';
import { showTerminalBeside } from '../actions/layout.ts';
import { useInject } from '../actions/useInject.ts';
import { IconButton } from '../kit/Button.tsx';
import { notify, reasonOf } from '../kit/notices.ts';
import styles from './Card.module.css';

export function runInTerminal(command: string): void {
  showTerminalBeside();
  import('../actions/terminal/session.ts').then(
    ({ start }) => start(command),
    (error: unknown) => notify(reasonOf(error), { kind: 'problem' }),
  );
}

interface ControlsProps {
  readonly node: Pick<NodeSummary, 'name' | 'up' | 'unschedulable'>;
  /** False for a machine that has not joined the cluster, which cannot be cordoned. */
  readonly isNode: boolean;
}

/** Cordoning runs kubectl in the terminal. The power switch is a fault, like those in the Faults menu. */
export const NodeControls = memo(function NodeControls({ node: { name, up, unschedulable }, isNode }: ControlsProps): React.JSX.Element {
  const { t } = useTranslation('stage');
  const inject = useInject();
  const verb = unschedulable ? 'uncordon' : 'cordon';
  const controls = [
    { id: 'cordon', isActive: unschedulable, text: t(`node.${verb}`, { node: name }), run: () => runInTerminal(`kubectl ${verb} ${name}`) },
    {
      id: 'power',
      isActive: !up,
      text: t(up ? 'node.powerOff' : 'node.powerOn', { node: name }),
      run: () => inject?.({ type: up ? 'nodeStop' : 'nodeStart', node: name }),
    },
  ] as const;
  return (
    <span className={styles['switches']} data-switches data-no-export>
      {controls.slice(isNode ? 0 : 1).map(({ id, isActive, text, run }) => (
        <IconButton
          key={id}
          small
          icon={id}
          label={text}
          data-control={id}
          data-secondary={(id === 'cordon' && !isActive) || undefined}
          data-active={isActive || undefined}
          data-testid={`${id}-${name}`}
          onClick={run}
        />
      ))}
    </span>
  );
});
