import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { LinuxSnapshot, NodeInternalsAnswer } from '../../../protocol/index.ts';
import { select, useSelection } from '../../../state/selection.ts';
import { useWorld } from '../../../state/store.ts';
import { useViews } from '../../../state/views.ts';
import { visibleImages } from '../../../view/node/images.ts';
import { nodeScene } from '../../../view/node/scene.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { Button } from '../../kit/Button.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { NodeBars } from '../../diagram/NodeBars.tsx';
import { Cgroups } from './Cgroups.tsx';
import { ImageCache } from './ImageCache.tsx';
import { Machine } from './Machine.tsx';
import styles from './NodeView.module.css';
import './texts.ts';
import { useShownNode } from './useShownNode.ts';
import { VirtualMachines } from './VirtualMachines.tsx';
import { useMachines } from './useMachines.ts';

/** CPU and memory change with time alone, so the view also refreshes at this interval of virtual time. */
const REFRESH_US = 250_000;
/** The width of a tile that shows both CPU and memory. */
const BARS_WIDTH = 400;

function NodePicker({ node }: { readonly node: string }): React.JSX.Element {
  const { t } = useTranslation('node');
  const nodes = useMachines();
  const options = useMemo(
    () => [...nodes.keys()].toSorted(new Intl.Collator('en', { numeric: true }).compare).map((name) => <option key={name}>{name}</option>),
    [nodes],
  );
  return (
    <select
      aria-label={t('pick')}
      data-testid="node-view-pick"
      value={node}
      onChange={(event) => select({ type: 'object', key: `nodes//${event.target.value}` })}
    >
      {options}
    </select>
  );
}

interface ContentsProps {
  readonly answer: NodeInternalsAnswer;
  readonly linux: LinuxSnapshot;
  readonly isComparing: boolean;
}

function Contents({ answer: { workloads, images, pulls }, linux, isComparing }: ContentsProps): React.JSX.Element {
  const showSystem = useViews((state) => state.showSystem);
  const selected = useSelection(({ selection }) =>
    selection?.type === 'object' && selection.key.startsWith('pods/') ? selection.key.slice('pods/'.length) : '',
  );
  const scene = useMemo(() => nodeScene(linux, workloads, showSystem, selected), [linux, workloads, showSystem, selected]);
  if (isComparing) return <VirtualMachines linux={linux} workloads={scene.workloads} images={images} />;
  return (
    <>
      <Machine scene={scene} selected={selected} />
      <div className={styles['dock']}>
        <Cgroups linux={linux} workloads={scene.workloads} />
        <ImageCache images={showSystem ? images : visibleImages(images, scene.workloads)} pulls={pulls} />
      </div>
    </>
  );
}

/** One node from the inside: its processes in their namespaces, its cgroups and its images. */
export function NodeView(): React.JSX.Element {
  const { t } = useTranslation('node');
  const node = useShownNode();
  const tick = useWorld(({ model }) => Math.floor(model.nowUs / REFRESH_US));
  const answer = useAnswer({ type: 'nodeInternals', node }, false, tick);
  const summary = useWorld(({ model }) => model.nodes.get(node));
  const isComparing = useViews((state) => state.showVirtualMachines);
  return (
    <div className={styles['view']} data-testid="node-view" data-node={node}>
      <div className={styles['page']}>
        {node !== '' && (
          <div className={styles['header']}>
            <NodePicker node={node} />
            {summary?.up && <NodeBars summary={summary} width={BARS_WIDTH} />}
            <p>{t(isComparing ? 'machines.idea' : 'idea')}</p>
            <Button
              small
              look="outlined"
              aria-pressed={isComparing}
              data-testid="compare-vms"
              data-no-export
              onClick={() => useViews.setState({ showVirtualMachines: !isComparing })}
            >
              {t('machines.compare')}
            </Button>
          </div>
        )}
        {answer?.linux && <Contents key={node} answer={answer} linux={answer.linux} isComparing={isComparing} />}
        {answer && !answer.linux && <EmptyState text={node === '' ? t('noNodes') : t('off', { node })} />}
      </div>
    </div>
  );
}
