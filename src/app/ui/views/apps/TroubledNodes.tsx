import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeSummary } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { useViews } from '#app/state/views.ts';
import { drawnTaints, isAlsoNotReady, nodeState, shortTaint, troubledNodes } from '#app/scenes/diagram/pods.ts';
import { Chip, Note } from '../../diagram/Card.tsx';
import { Machine } from '../../diagram/Machine.tsx';
import styles from './TroubledNodes.module.css';

const MAX_NODES = 2;

function TroubledNode({ node }: { readonly node: NodeSummary }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const taints = drawnTaints(node);
  return (
    <Machine
      name={node.name}
      objectKey={`nodes//${node.name}`}
      state={nodeState(node)}
      aside={isAlsoNotReady(node) && <Chip tone="bad">NotReady</Chip>}
      className={styles['node']}
      data-testid={`apps-node-${node.name}`}
    >
      {taints[0] && (
        <Chip tone="warn" className={styles['taint']} title={taints.join('\n')}>
          {t('node.taint', { taint: shortTaint(taints[0]) })}
          {taints.length > 1 && ` +${taints.length - 1}`}
        </Chip>
      )}
    </Machine>
  );
}

/** The nodes whose state explains what happens to the pods in the picture. Nodes that are in order are not drawn. */
export function TroubledNodes(): React.ReactNode {
  const nodes = useWorld(({ model }) => model.nodes);
  const podsByNode = useWorld(({ model }) => model.podsByNode);
  const showSystem = useViews((state) => state.showSystem);
  const troubled = useMemo(() => troubledNodes({ nodes, podsByNode }, showSystem), [nodes, podsByNode, showSystem]);
  if (troubled.length === 0) return undefined;

  return (
    <div className={styles['nodes']}>
      {troubled.slice(0, MAX_NODES).map((node) => (
        <TroubledNode key={node.name} node={node} />
      ))}
      {troubled.length > MAX_NODES && <Note>{`+${troubled.length - MAX_NODES}`}</Note>}
    </div>
  );
}
