import { useTranslation } from 'react-i18next';
import type { NodeSummary } from '../../../protocol/index.ts';
import type { Box } from '../../../view/diagram/curve.ts';
import { Chip } from '../../diagram/Card.tsx';
import { drawnTaints } from '../../../view/diagram/pods.ts';
import { taintsBox } from '../../../view/flow/taints.ts';
import styles from './NodeTaints.module.css';

interface NodeTaintsProps {
  readonly summary: NodeSummary | undefined;
  /** The area of the node's pods, relative to its tile. */
  readonly area: Box;
  readonly podCount: number;
}

/** Shows a node's first taint below its pods, and counts the others. */
export function NodeTaints({ summary, area, podCount }: NodeTaintsProps): React.ReactNode {
  const { t } = useTranslation('stage');
  const taints = drawnTaints(summary);
  const [first, ...others] = taints;
  const box = first && taintsBox(area, podCount);
  if (!box) return undefined;
  return (
    <Chip
      tone="warn"
      className={styles['taints']}
      style={{ left: box.x - 1, top: box.y + 1, maxWidth: box.width }}
      title={taints.join('\n')}
      data-testid="node-taints"
    >
      <span>{t('node.taint', { taint: first.replace(/^[^/]+\//, '…/') })}</span>
      {others.length > 0 && <b>+{others.length}</b>}
    </Chip>
  );
}
