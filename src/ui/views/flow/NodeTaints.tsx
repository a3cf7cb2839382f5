import { useTranslation } from 'react-i18next';
import type { NodeSummary } from '../../../protocol/index.ts';
import type { Box } from '../../../view/diagram/curve.ts';
import { Chip } from '../../diagram/Card.tsx';
import { drawnTaints, isAlsoNotReady, shortTaint } from '../../../view/diagram/pods.ts';
import { hasTaintsRow } from '../../../view/flow/taints.ts';
import styles from './NodeTaints.module.css';

interface NodeTaintsProps {
  readonly summary: NodeSummary | undefined;
  /** The area that pods and taints share, and the part of it that the pods have. Both are relative to the tile. */
  readonly area: Box;
  readonly podBox: Box;
}

/** Shows a node's first taint below its pods, and counts the others. A node that is tainted for being NotReady says both. */
export function NodeTaints({ summary, area, podBox }: NodeTaintsProps): React.ReactNode {
  const { t } = useTranslation('stage');
  const taints = drawnTaints(summary);
  const [first, ...others] = taints;
  if (!first || !hasTaintsRow(area, podBox)) return undefined;

  const isLost = isAlsoNotReady(summary);
  return (
    <Chip
      tone={isLost ? 'bad' : 'warn'}
      className={styles['taints']}
      style={{ left: area.x - 1, top: area.y + podBox.height + 1, maxWidth: area.width }}
      title={taints.join('\n')}
      data-testid="node-taints"
    >
      {isLost && <b>NotReady</b>}
      <span>{t('node.taint', { taint: shortTaint(first) })}</span>
      {others.length > 0 && <b>+{others.length}</b>}
    </Chip>
  );
}
