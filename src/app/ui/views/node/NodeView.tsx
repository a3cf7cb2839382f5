import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { LinuxSnapshot, NodeInternalsAnswer } from '#protocol/index.ts';
import { select, useSelection } from '#app/state/selection.ts';
import { useWorld } from '#app/state/store.ts';
import { NODE_SECTIONS } from '#app/state/view-sections.ts';
import { showHostProcesses, showNodeSection, showPodInside, useViews } from '#app/state/views.ts';
import { nodeState } from '#app/scenes/diagram/pods.ts';
import { nodeScene } from '#app/scenes/node/scene.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { Button } from '../../kit/Button.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { NodeBars } from '../../diagram/NodeBars.tsx';
import { Canvas, type Room } from '../../diagram/Canvas.tsx';
import { Note } from '../../diagram/Card.tsx';
import { Machine } from '../../diagram/Machine.tsx';
import { Segments, ViewHeader } from '../../diagram/ViewHeader.tsx';
import { Cgroups } from './Cgroups.tsx';
import { Docker } from './Docker.tsx';
import { Images } from './Images.tsx';
import { MachineInside } from './MachineInside.tsx';
import styles from './NodeView.module.css';
import './texts.ts';
import { useIsDetailShown } from './useIsDetailShown.ts';
import { useShowsHost } from './useShowsHost.ts';
import { useShownNode } from './useShownNode.ts';
import { VirtualMachines } from './VirtualMachines.tsx';
import { useMachines } from './useMachines.ts';

/** CPU and memory change with time alone, so the view also refreshes at this interval of virtual time. */
const REFRESH_US = 250_000;
/** The width of a tile that shows both CPU and memory. */
const BARS_WIDTH = 400;
const IDEA_FROM_HEIGHT = 420;
const IDEAS = { processes: 'idea', docker: 'docker.idea', 'virtual-machines': 'machines.idea' } as const;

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
      data-no-export
      data-secondary
      value={node}
      onChange={(event) => select({ type: 'object', key: `nodes//${event.target.value}` })}
    >
      {options}
    </select>
  );
}

function HostSwitch(): React.JSX.Element {
  const { t } = useTranslation('node');
  const showsHost = useShowsHost();
  return (
    <Button
      small
      look="outlined"
      hint={t('hostSwitchHint')}
      aria-pressed={showsHost}
      data-testid="node-host-processes"
      data-no-export
      data-secondary
      onClick={() => showHostProcesses(!showsHost)}
    >
      {t('hostSwitch')}
    </Button>
  );
}

interface ContentsProps {
  readonly answer: NodeInternalsAnswer;
  readonly linux: LinuxSnapshot;
  readonly room: Room;
}

function Contents({ answer, linux, room }: ContentsProps): React.JSX.Element {
  const { workloads, images } = answer;
  const { showSystem, nodeSection } = useViews();
  const showsCgroups = useIsDetailShown('cgroups');
  const selected = useSelection(({ selection }) =>
    selection?.type === 'object' && selection.key.startsWith('pods/') ? selection.key.slice('pods/'.length) : '',
  );
  const scene = useMemo(() => nodeScene(linux, workloads, showSystem, selected), [linux, workloads, showSystem, selected]);
  if (nodeSection === 'docker') return <Docker answer={answer} />;
  if (nodeSection === 'virtual-machines') return <VirtualMachines linux={linux} workloads={scene.workloads} images={images} />;
  return (
    <>
      <MachineInside scene={scene} answer={answer} selected={selected} room={room} />
      {showsCgroups && <Cgroups linux={linux} workloads={scene.workloads} />}
    </>
  );
}

function Inside({ node, section }: { readonly node: string; readonly section: keyof typeof IDEAS }): React.ReactNode {
  const { t } = useTranslation('node');
  const isIllustration = useViewRules((rules) => rules.isIllustration);
  const tick = useWorld(({ model }) => Math.floor(model.nowUs / REFRESH_US));
  const answer = useAnswer({ type: 'nodeInternals', node }, true, tick);
  const summary = useWorld(({ model }) => model.nodes.get(node));
  const showsCgroups = useIsDetailShown('cgroups');
  const hidesIdea = useViewRules((rules) => rules.isQuiet) && section === 'docker';
  const idea = section === 'processes' && !showsCgroups ? 'plainIdea' : IDEAS[section];
  if (!answer) return null;

  // The page's picture may have to be panned, so its controls are at the top and not on the plate.
  const controls = (
    <>
      {section === 'processes' && <HostSwitch />}
      <NodePicker node={node} />
    </>
  );
  return (
    <Canvas key={section} label={t(section === 'docker' ? 'section.docker' : 'label')}>
      {(room) => (
        <Machine
          name={node}
          state={summary ? nodeState(summary) : 'bare'}
          className={styles['machine']}
          data-compact={isIllustration || undefined}
          aside={summary?.up && room.width > 1.5 * BARS_WIDTH && <NodeBars summary={summary} width={BARS_WIDTH} />}
          controls={isIllustration && controls}
        >
          {!isIllustration && (
            <div className={styles['toolbar']}>
              {room.height > IDEA_FROM_HEIGHT && !hidesIdea && <Note>{t(idea)}</Note>}
              {controls}
            </div>
          )}
          {answer.linux ? <Contents key={answer.node} answer={answer} linux={answer.linux} room={room} /> : <p>{t('off', { node })}</p>}
        </Machine>
      )}
    </Canvas>
  );
}

/** Opens the selected pod in the Cluster view, or else one of this node. */
function openPodsOf(node: string): void {
  const { selection } = useSelection.getState();
  const key = selection?.type === 'object' ? selection.key : '';
  const isOnNode = useWorld
    .getState()
    .model.podsByNode.get(node)
    ?.some((pod) => `pods/${pod.key}` === key);
  if (!isOnNode && node !== '') select({ type: 'object', key: `nodes//${node}` });
  showPodInside();
}

/** One node from the inside: its processes and cgroups, its images, its Docker containers, or the same workloads as virtual machines. */
export function NodeView(): React.JSX.Element {
  const { t } = useTranslation('node');
  const node = useShownNode();
  const section = useViews((state) => state.nodeSection);
  const options = NODE_SECTIONS.map((id) => ({
    id,
    label: t(`section.${id}`),
    ...(id === 'virtual-machines' ? { hint: t('machines.compare'), testId: 'compare-vms' } : { testId: `node-section-${id}` }),
  }));
  const picture = section === 'images' ? <Images node={node} /> : <Inside node={node} section={section} />;
  return (
    <div className={styles['view']} data-testid="node-view" data-node={node}>
      <ViewHeader>
        <Segments
          label={t('section.label')}
          options={options}
          value={section}
          onChange={(id) => (id === 'pods' ? openPodsOf(node) : showNodeSection(id === section ? 'processes' : id))}
        />
      </ViewHeader>
      {node === '' ? <EmptyState text={t('noNodes')} /> : picture}
    </div>
  );
}
