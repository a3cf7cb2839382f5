import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { AttemptNode, GameTurn } from '#protocol/index.ts';
import { Columns } from '../picture/Columns.tsx';
import { NodeCard } from '../picture/NodeCard.tsx';
import { Neighbours, Unmetered } from '../picture/Residents.tsx';
import { Stamp } from '../picture/Stamp.tsx';
import { NodeTags } from '../picture/Tags.tsx';
import styles from '../picture/Picture.module.css';
import type { SceneNode } from '#app/scenes/scheduling/scene.ts';
import { columnTops } from '#app/scenes/scheduling/blocks.ts';

interface Props {
  readonly nodes: readonly AttemptNode[];
  readonly turn?: GameTurn;
  /** The nodes that rejected the student's pod during this turn. */
  readonly tried?: readonly string[];
  readonly overlay?: (node: string) => React.ReactNode;
}

const NO_GHOST = { workload: '', cpu: 0, memory: 0 };

/** The nodes of the practice cluster. A rejection shows only after the student has tried that node. */
export function Board({ nodes, turn, tried, overlay }: Props): React.JSX.Element {
  const pod = turn ? { ...turn.requests, workload: workloadOf(turn.pod) } : NO_GHOST;
  const ghost = { ...pod, tops: columnTops(nodes) };
  return (
    <div className={styles['nodes']} style={{ '--cards': nodes.length } as React.CSSProperties}>
      {nodes.map((node) => {
        const rejection = tried?.includes(node.name) ? turn?.objections[node.name]?.[0] : undefined;
        const scene: SceneNode = { node, verdict: rejection ? 'rejected' : 'pending', rejection, victims: [] };
        const tags = (
          <>
            <NodeTags scene={scene} />
            <Neighbours scene={scene} step={undefined} />
            <Unmetered scene={scene} ghost={ghost} />
            {overlay?.(node.name)}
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
