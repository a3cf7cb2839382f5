import { useTranslation } from 'react-i18next';
import { CORDONED } from '#protocol/pending/fixes.ts';
import { lampOf, type MachineState } from '#app/scenes/diagram/pods.ts';
import type { DecisionFrame, SceneNode } from '#app/scenes/scheduling/scene.ts';
import { labelTag } from '#app/scenes/scheduling/tags.ts';
import { openInNodeView } from '#app/ui/actions/open-node.ts';
import { Chip } from '#app/ui/diagram/Card.tsx';
import { useNodeState } from '#app/ui/diagram/useNodeState.ts';
import { EditNodeButton, useAddedLabels, useNodeEditor } from '../edit/EditButtons.tsx';
import { Columns, type Ghost } from './Columns.tsx';
import { NodeCard } from './NodeCard.tsx';
import { Neighbours, Residents, Unmetered } from './Residents.tsx';
import { Stamp } from './Stamp.tsx';
import { NodeTags, Tags } from './Tags.tsx';

/** The choices that hold for all nodes of a decision. */
export interface DecisionLook {
  readonly frame: DecisionFrame;
  readonly ghost: Ghost;
  readonly hasColumns: boolean;
  readonly countsPods: boolean;
  readonly hasSmallTiles: boolean;
  readonly isExample: boolean;
  /** The view has no height for a row of buttons. */
  readonly isShort: boolean;
}

interface Props extends DecisionLook, React.PropsWithChildren {
  readonly scene: SceneNode;
  /** The name, shortened to the card's width. */
  readonly name: string;
  /** The anchor of the tag that is joined to a rule of the pod. */
  readonly linked: string | undefined;
  readonly isGuess: boolean;
  /** Defined while the user is asked to predict the winner. */
  readonly onGuess: (() => void) | undefined;
}

/** A node is drawn as the scheduler saw it, except that one that has failed since has no green lamp. */
function useShownState({ node }: SceneNode, isExample: boolean): MachineState {
  const present = useNodeState(node.name);
  if (!isExample && present !== 'bare' && ['red', 'dark'].includes(lampOf(present))) return present;
  return node.taints.some((taint) => taint.startsWith(`${CORDONED}:`)) ? 'cordoned' : 'ready';
}

export function DecisionNode(props: Props): React.JSX.Element {
  const { frame, ghost, hasColumns, countsPods, hasSmallTiles, isExample, isShort, scene, name, linked, isGuess, onGuess, children } =
    props;
  const { t } = useTranslation('scheduling');
  const { step, found } = frame;
  const { node, verdict, victims } = scene;
  const state = useShownState(scene, isExample);
  const openEditor = useNodeEditor(node.name);
  const unasked = useAddedLabels(node.name).filter((label) => !(label.slice(0, label.indexOf('=')) in node.labels));
  const hasTags = node.taints.length + Object.keys(node.labels).length + unasked.length > 0;

  const tags = (
    <>
      <NodeTags scene={scene} linked={linked} />
      <Tags tags={unasked.map(labelTag)} node={node.name} />
      {!isShort && <EditNodeButton node={node.name} hasWords={!hasTags} />}
      {hasColumns && countsPods && <Neighbours scene={scene} step={step} />}
      {hasColumns && <Unmetered scene={scene} ghost={ghost} />}
      {children}
      {isGuess && <Chip tone="warn">{t('picture.guess')}</Chip>}
    </>
  );
  return (
    <NodeCard
      name={name}
      anchor={node.name}
      state={state}
      tags={tags}
      controls={isShort && <EditNodeButton node={node.name} hasWords={false} />}
      foot={<Stamp scene={scene} frame={frame} />}
      highlight={verdict === 'chosen' || (step.kind === 'preempt' && victims.length > 0) ? 'now' : undefined}
      data-testid={`decision-node-${node.name}`}
      data-verdict={verdict}
      onSelect={onGuess ?? openEditor}
      onDoubleClick={isExample || openEditor ? undefined : () => openInNodeView(`nodes//${node.name}`)}
    >
      {hasColumns ? (
        <Columns scene={scene} ghost={ghost} />
      ) : (
        <Residents scene={scene} step={step} isSmall={hasSmallTiles} incoming={{ key: found.attempt.pod, workload: ghost.workload }} />
      )}
    </NodeCard>
  );
}
