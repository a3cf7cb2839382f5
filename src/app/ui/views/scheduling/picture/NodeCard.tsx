import type { ComponentProps } from 'react';
import type { DecisionFrame, SceneNode } from '#app/scenes/scheduling/scene.ts';
import { MAX_TAGS, nodeTags } from '#app/scenes/scheduling/tags.ts';
import { Machine } from '#app/ui/diagram/Machine.tsx';
import { useNodeState } from '#app/ui/diagram/useNodeState.ts';
import { Columns, type Ghost } from './Columns.tsx';
import { Gauges } from './Gauges.tsx';
import { Arrival, Neighbours, Unmetered } from './Residents.tsx';
import { ScoreColumn } from './ScoreColumn.tsx';
import { Checks, Stamp } from './Stamp.tsx';
import { CappedTags } from './Tags.tsx';
import styles from './Picture.module.css';

/** The decision that a card is part of. The cards of the game have none. */
interface CardDecision {
  readonly frame: DecisionFrame;
  /** Requests do not decide, so pods are cards and resources are gauges. */
  readonly hasGauges: boolean;
  /** Scores differ, so the card keeps room for their column. */
  readonly hasScores: boolean;
  readonly namedPods: number;
  /** Affinity or spreading decides. */
  readonly countsPods: boolean;
}

interface Props extends Partial<ComponentProps<typeof Machine>> {
  readonly scene: SceneNode;
  readonly ghost: Ghost;
  readonly decision?: CardDecision | undefined;
  /** The anchor of the tag that is joined to a rule of the pod. */
  readonly linked?: string | undefined;
  /** Replaces the taints and labels. */
  readonly tags?: React.ReactNode;
}

function Foot({ scene, decision }: Pick<Props, 'scene' | 'decision'>): React.JSX.Element {
  if (decision && scene.tally) return <ScoreColumn frame={decision.frame} tally={scene.tally} isChosen={scene.verdict === 'chosen'} />;
  if (decision?.hasScores && !scene.rejection) return <Checks scene={scene} frame={decision.frame} />;
  return <Stamp scene={scene} frame={decision?.frame} />;
}

export function NodeCard({ scene, ghost, decision, linked, tags, children, ...rest }: Props): React.JSX.Element {
  const { frame, hasGauges = false, namedPods = 2, countsPods = false } = decision ?? {};
  const { node, verdict } = scene;
  const state = useNodeState(node.name);
  const isChosen = verdict === 'chosen';
  const Resources = hasGauges ? Gauges : Columns;
  return (
    <Machine
      name={node.name}
      title={node.name}
      state={decision ? state : 'ready'}
      anchor={node.name}
      className={styles['node']}
      highlight={isChosen || (frame?.step.kind === 'preempt' && scene.victims.length > 0) ? 'now' : undefined}
      data-testid={`decision-node-${node.name}`}
      data-verdict={verdict}
      {...rest}
    >
      <div className={styles['tags']}>
        {tags ?? <CappedTags tags={nodeTags(scene)} max={MAX_TAGS.node} node={node.name} linked={linked} />}
        <Neighbours scene={scene} step={frame?.step} named={namedPods} hasAll={hasGauges} tellsAbsence={countsPods} />
        {hasGauges ? (
          <Arrival scene={scene} ghost={ghost} name={frame?.found.pod.metadata.name ?? ''} />
        ) : (
          <Unmetered scene={scene} ghost={ghost} />
        )}
        {children}
      </div>
      <Resources scene={scene} ghost={ghost} />
      <div className={styles['foot']}>
        <Foot scene={scene} decision={decision} />
      </div>
      <i className={styles['entry']} data-anchor={`entry ${node.name}`} />
    </Machine>
  );
}
