// The Cluster view: machines with their pods, and below them the lanes of what has happened.
import { use, useMemo, useState } from 'react';
import type { SlotMemory } from '#app/scenes/cluster/slots.ts';
import { useSelection } from '#app/state/selection.ts';
import { useViews } from '#app/state/views.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { FittedCluster } from '../../diagram/cluster/FittedCluster.tsx';
import { KeptRoomContext } from '../../diagram/cluster/kept-room.ts';
import { Lanes } from '../../diagram/lanes/Lanes.tsx';
import { ViewHeader } from '../../diagram/ViewHeader.tsx';
import styles from './ClusterView.module.css';
import { CONTROLS } from './controls.tsx';
import { LayersMenu } from './LayersMenu.tsx';
import { useSnapshot } from './useSnapshot.ts';

/** The share of the view that the lanes never take. */
const PICTURE_SHARE = '62%';

/** Pods keep their places while another view is open. */
const memory: { slots: SlotMemory } = { slots: new Map() };

function Picture({ onLeastHeight }: { readonly onLeastHeight: (height: number) => void }): React.JSX.Element {
  const showSystem = useViews((state) => state.showSystem);
  const chosen = useViews((state) => state.clusterLayers);
  const implied = useViews((state) => state.impliedLayers);
  const choices = useMemo(() => ({ ...Object.fromEntries(implied.map((layer) => [layer, true])), ...chosen }), [implied, chosen]);
  const selected = useSelection(({ selection }) => (selection?.type === 'object' ? selection.key : undefined));
  const showsCauses = useViewRules((rules) => !rules.hidesCauses);
  const canAct = useViewRules((rules) => rules.canAct);
  const { model, answer: full } = useSnapshot(showSystem);
  // A stop that wants no arrow does not want that of an earlier request or of one to localhost either.
  const isMinor = full.request?.isOutdated === true || full.request?.loopback !== undefined;
  const dropsRequest = useViewRules((rules) => rules.cause?.kind === 'none') && isMinor;
  const answer = useMemo(() => (dropsRequest ? { ...full, request: undefined } : full), [full, dropsRequest]);
  const kept = use(KeptRoomContext)?.footprint;

  return (
    <FittedCluster
      {...{ model, answer, choices, showSystem, showsCauses, selected, kept, memory, onLeastHeight }}
      controls={canAct ? CONTROLS : undefined}
    >
      {({ layers }) => (
        <ViewHeader>
          <LayersMenu shown={layers} />
        </ViewHeader>
      )}
    </FittedCluster>
  );
}

export function ClusterView(): React.JSX.Element {
  const [leastHeight, setLeastHeight] = useState(0);
  const keptHeight = use(KeptRoomContext)?.heightPx;
  const mayHaveLanes = useViewRules((rules) => rules.isSimulated && rules.showsLanes && !rules.hidesCauses);

  // The picture leaves the lanes their room whether they use it or not, so that the machines stay where they are.
  const usualHeight = mayHaveLanes ? PICTURE_SHARE : '100%';
  const height = `max(${leastHeight}px, ${keptHeight === undefined ? usualHeight : `${keptHeight}px`})`;
  return (
    <div className={styles['view']} data-testid="cluster-view">
      <div className={styles['picture']} style={{ flexBasis: height }}>
        <Picture onLeastHeight={setLeastHeight} />
      </div>
      <Lanes keptFree={Math.max(leastHeight, keptHeight ?? 0)} />
    </div>
  );
}
