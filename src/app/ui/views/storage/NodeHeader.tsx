import { useTranslation } from 'react-i18next';
import type { NodeSummary } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { OUT_OF_SERVICE, outOfServiceArgs } from '#app/scenes/storage/commands.ts';
import { zoneSpans } from '#app/scenes/storage/layout.ts';
import { Button } from '../../kit/Button.tsx';
import { runKubectl } from '../../actions/objects.ts';
import { NodeControls } from '../../diagram/NodeControls.tsx';
import { Machine } from '../../diagram/Machine.tsx';
import { nodeState } from '#app/scenes/diagram/pods.ts';
import { columns } from './grid.ts';
import styles from './Storage.module.css';

const isOutOfService = (node: NodeSummary): boolean => node.taints.some((taint) => taint.startsWith(OUT_OF_SERVICE));

function NodeCard({ node, column }: { readonly node: NodeSummary; readonly column: number }): React.JSX.Element {
  const { t } = useTranslation('storage');
  const { name, up, ready } = node;
  const isTainted = isOutOfService(node);
  return (
    <Machine
      name={name}
      objectKey={`nodes//${name}`}
      state={nodeState(node)}
      className={styles['node']}
      style={columns({ from: column, count: 1 })}
      data-testid={`storage-node-${name}`}
      controls={<NodeControls node={node} isNode />}
    >
      {(isTainted || (!up && ready !== 'True')) && (
        <Button
          small
          look="outlined"
          hint={t(isTainted ? 'node.untaintHint' : 'node.taintHint')}
          data-testid={isTainted ? 'storage-untaint' : 'storage-taint'}
          data-no-export
          onClick={() => runKubectl(outOfServiceArgs(name, isTainted))}
        >
          {t(isTainted ? 'node.untaint' : 'node.taint')}
        </Button>
      )}
    </Machine>
  );
}

/** The column heads: the nodes, grouped by zone. */
export function NodeHeader({ nodes }: { readonly nodes: readonly string[] }): React.JSX.Element {
  const { t } = useTranslation('storage');
  const known = useWorld(({ model }) => model.nodes);
  const hidden = known.size - nodes.length;
  return (
    <div className={styles['head']}>
      <p className={styles['idea']}>
        {t('idea')} {hidden > 0 && t('moreNodes', { count: hidden })}
      </p>
      {zoneSpans(nodes.map((name) => known.get(name)?.zone ?? '')).map((span) => (
        <div key={span.from} className={styles['zone']} style={columns(span)}>
          {span.zone}
        </div>
      ))}
      {nodes.map((name, column) => {
        const node = known.get(name);
        return node && <NodeCard key={name} node={node} column={column} />;
      })}
    </div>
  );
}
