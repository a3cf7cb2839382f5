import { useTranslation } from 'react-i18next';
import type { NodeSummary } from '../../protocol/index.ts';
import { showTerminalBeside } from '../actions/layout.ts';
import { useInject } from '../actions/useInject.ts';
import { notify, reasonOf } from '../kit/notices.ts';
import { Tooltip } from '../kit/Tooltip.tsx';
import styles from './NodeTile.module.css';

export const ICONS = {
  cordon: 'M8 2.5a5.5 5.5 0 1 1 0 11 5.5 5.5 0 0 1 0-11ZM4.2 4.2l7.6 7.6',
  power: 'M8 2v5.5M4.8 4a5.3 5.3 0 1 0 6.4 0',
} as const;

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
export function NodeControls({ node: { name, up, unschedulable }, isNode }: ControlsProps): React.JSX.Element {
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
    <div className={styles['controls']}>
      {controls.slice(isNode ? 0 : 1).map(({ id, isActive, text, run }) => (
        <Tooltip key={id} text={text}>
          <button
            type="button"
            aria-label={text}
            data-control={id}
            data-active={isActive || undefined}
            data-testid={`${id}-${name}`}
            onClick={run}
          >
            <svg viewBox="0 0 16 16" aria-hidden="true">
              <path d={ICONS[id]} />
            </svg>
          </button>
        </Tooltip>
      ))}
    </div>
  );
}
