import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { AttemptNode } from '#protocol/index.ts';
import { columnTops } from '#app/scenes/scheduling/blocks.ts';
import type { SceneNode } from '#app/scenes/scheduling/scene.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Canvas } from '../../diagram/Canvas.tsx';
import { Columns } from './picture/Columns.tsx';
import { NodeCard } from './picture/NodeCard.tsx';
import { Neighbours, Unmetered } from './picture/Residents.tsx';
import { Stamp } from './picture/Stamp.tsx';
import { NodeTags } from './picture/Tags.tsx';
import { BoardContext, Slots } from './picture/Target.tsx';
import styles from './picture/Picture.module.css';

interface BoardProps {
  readonly nodes: readonly AttemptNode[];
  readonly overlay: (node: string) => React.ReactNode;
}

function Board({ nodes, overlay }: BoardProps): React.JSX.Element {
  const ghost = { workload: '', cpu: 0, memory: 0, tops: columnTops(nodes) };
  return (
    <div className={styles['nodes']} style={{ '--cards': nodes.length } as React.CSSProperties}>
      {nodes.map((node) => {
        const scene: SceneNode = { node, verdict: 'pending', victims: [] };
        const tags = (
          <>
            <NodeTags scene={scene} />
            <Neighbours scene={scene} step={undefined} />
            <Unmetered scene={scene} ghost={ghost} />
            {overlay(node.name)}
          </>
        );
        return (
          <NodeCard
            key={node.name}
            name={node.name}
            anchor={node.name}
            state="ready"
            tags={tags}
            foot={<Stamp scene={scene} frame={undefined} />}
            data-testid={`decision-node-${node.name}`}
            data-verdict={scene.verdict}
          >
            <Columns scene={scene} ghost={ghost} />
          </NodeCard>
        );
      })}
    </div>
  );
}

/** The nodes with a task's target, before any decision. */
export function TargetBoard(): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { nodes = [], slots = [] } = use(BoardContext) ?? {};
  // In a test, the places never fill.
  const hidesHelp = useViewRules((rules) => rules.hidesHelp);
  return (
    <Canvas label={t('picture.allNodes')} className={styles['scene']}>
      {!hidesHelp && <b>{t('picture.target.says')}</b>}
      <Board nodes={nodes} overlay={(node) => <Slots slots={slots} node={node} />} />
      <Slots slots={slots} node="" />
    </Canvas>
  );
}
