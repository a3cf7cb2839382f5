import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeInternalsAnswer } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { showNodeSection, showSystemNamespaces, useViews } from '#app/state/views.ts';
import { isUserDefined } from '#app/scenes/node/docker.ts';
import { storedBytes, totalBytes, visibleImages } from '#app/scenes/node/images.ts';
import { type NamespaceGroup, type NodeScene, type WorkloadScene, unfoldedWorkloads } from '#app/scenes/node/scene.ts';
import { formatBytes } from '#app/scenes/node/units.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Note, ObjectCard, Row, Zone } from '../../diagram/Card.tsx';
import { Edges, type Link } from '../../diagram/Edge.tsx';
import { Button } from '../../kit/Button.tsx';
import type { Room } from '../../diagram/Canvas.tsx';
import { KindIcon } from '../../diagram/icons.tsx';
import { useIsQuiet } from '../../diagram/quiet.ts';
import styles from './NodeView.module.css';
import { Namespaces, Processes } from './Processes.tsx';
import { useIsDetailShown } from './useIsDetailShown.ts';
import { useShowsHost } from './useShowsHost.ts';
import { WorkloadCard, WorkloadBox } from './WorkloadBox.tsx';

/** The usual height of an unfolded pod, and of everything else in the picture, in scene px. */
const HEIGHT = { workload: 140, rest: 180 } as const;
/** The least width of a container, of the host's processes, and of the frames around them. */
const WIDTH = { container: 165, host: 180, frames: 60 } as const;
/** The Docker picture has the others. */
const VOLUMES_MAX = 3;

function GroupBox({ group }: { readonly group: NamespaceGroup }): React.JSX.Element {
  const { t } = useTranslation('node');
  return (
    <ObjectCard
      size="line"
      name={group.own.length > 0 ? 'unshare' : 'nsenter'}
      className={styles['container']}
      data-testid="namespace-group"
      data-subject="now"
    >
      <Namespaces label={t('own')} types={group.own} />
      <Namespaces label={t('joins', { name: group.joinedName })} types={group.joined} />
      <Processes rows={group.processes} />
      {group.hostname !== undefined && <Note>hostname {group.hostname}</Note>}
    </ObjectCard>
  );
}

function ImageCache({
  answer,
  workloads,
}: {
  readonly answer: NodeInternalsAnswer;
  readonly workloads: readonly WorkloadScene[];
}): React.JSX.Element {
  const { t } = useTranslation('node');
  const images = useViews((state) => state.showSystem) ? answer.images : visibleImages(answer.images, workloads);
  const stored = storedBytes(images);
  const saved = totalBytes(images) - stored;
  return (
    <ObjectCard
      size="line"
      name={t('images.title')}
      icon={<KindIcon kind="Image" />}
      aside={formatBytes(stored)}
      title={[...images.map(({ name }) => name), ...(saved > 0 ? [t('images.saved', { size: formatBytes(saved) })] : [])].join('\n')}
      highlight={answer.pulls.length > 0 ? 'now' : undefined}
      data-testid="image-cache"
      onSelect={() => showNodeSection('images')}
    />
  );
}

interface HostProps {
  /** Undefined while the host's processes and its image cache are hidden. */
  readonly rows: NodeScene['host'] | undefined;
  readonly answer: NodeInternalsAnswer;
  readonly workloads: readonly WorkloadScene[];
  readonly bridges: readonly string[];
}

/** The things on the machine that are outside every container. */
function Host({ rows, answer, workloads, bridges }: HostProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const isQuiet = useIsQuiet();
  const networks = answer.networks.filter(isUserDefined);
  return (
    <Zone className={styles['zone']} label={rows && t(isQuiet ? 'plainHost' : 'host')} data-testid="host-namespaces">
      {rows && <Processes rows={rows} />}
      {rows && <ImageCache answer={answer} workloads={workloads} />}
      {bridges.map((bridge) => (
        <Row key={bridge} anchor={bridge} title={t('bridgeHint')}>
          <code>{networks.find((each) => each.bridge === bridge)?.name ?? bridge}</code> <Note>{t('bridge')}</Note>
        </Row>
      ))}
      {answer.volumes.slice(0, VOLUMES_MAX).map(({ name }) => (
        <ObjectCard
          key={name}
          size="line"
          name={name}
          aside={t('docker.volume')}
          icon={<KindIcon kind="Volume" />}
          onSelect={() => showNodeSection('docker')}
        />
      ))}
    </Zone>
  );
}

/** Returns the workloads that were last selected, opened or named by a story step, latest first. */
function useRecent(workloads: readonly WorkloadScene[], selected: string): readonly [readonly string[], (key: string) => void] {
  const [state, setState] = useState({ selected: '', focused: '', recent: [] as readonly string[] });
  const focused = useWorld(({ story }) => {
    const keys = workloads.map(({ namespace, name }) => `${namespace}/${name}`);
    return keys.find((key) => story?.focus.includes(`pods/${key}`)) ?? '';
  });
  const open = (key: string): void => setState({ selected, focused, recent: [...new Set([key, ...state.recent])] });
  if (selected !== state.selected) open(selected);
  else if (focused !== state.focused) open(focused);
  return [state.recent, open];
}

interface MachineProps {
  readonly scene: NodeScene;
  readonly answer: NodeInternalsAnswer;
  readonly selected: string;
  readonly room: Room;
}

/** Suggests a first pod, except in a lesson, where that would lead away from the task. */
function Vacant(): React.ReactNode {
  const { t } = useTranslation('node');
  const offersExamples = useViewRules((rules) => rules.offersExamples);
  return offersExamples && <Note className={styles['vacant']}>{t('vacant')}</Note>;
}

/** Shows the host's processes, and beside them the processes that have their own namespaces. */
export function MachineInside({ scene: { host, groups, workloads, folded }, answer, selected, room }: MachineProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const [recent, open] = useRecent(workloads, selected);
  const shown = unfoldedWorkloads(workloads, recent, Math.max(1, Math.floor((room.height - HEIGHT.rest) / HEIGHT.workload)));
  const showsVeth = useIsDetailShown('veth');
  const showsHost = useShowsHost();
  const links = shown.flatMap(({ id, network }): readonly Link[] =>
    network && showsVeth ? [{ from: network.bridge, to: `eth0 ${id}`, route: 'across', state: 'selected' }] : [],
  );
  const bridges = [...new Set([...links.map(({ from }) => from), ...answer.networks.filter(isUserDefined).map(({ bridge }) => bridge)])];
  const hasHost = showsHost || bridges.length + answer.volumes.length > 0;
  const columns = Math.max(1, ...shown.map(({ kind, containers }) => containers.length + Number(kind === 'pod')));
  const spare = room.width - WIDTH.frames - columns * WIDTH.container;
  // One or two pods can grow if they have the whole width.
  const canGrow = useViewRules((rules) => rules.isUnpanned) && shown.length <= 2 && room.height > room.width / 2;
  return (
    <div
      className={styles['processes']}
      data-stacked={!hasHost || spare < WIDTH.host || canGrow || undefined}
      data-hides-host={!showsHost || undefined}
      data-wrapped={spare < 0 || undefined}
    >
      {hasHost && <Host rows={showsHost ? host : undefined} answer={answer} workloads={workloads} bridges={bridges} />}
      <div className={styles['guests']}>
        {groups.map((group) => (
          <GroupBox key={group.id} group={group} />
        ))}
        {shown.map((workload) => (
          <WorkloadBox key={workload.id} workload={workload} />
        ))}
        {workloads.length + groups.length === 0 && <Vacant />}
        <div className={styles['line']}>
          {workloads.map(
            (each) =>
              !shown.includes(each) && (
                <WorkloadCard key={each.id} workload={each} onSelect={() => open(`${each.namespace}/${each.name}`)} />
              ),
          )}
          {folded.length > 0 && (
            <Button
              small
              hint={folded.join(', ')}
              data-testid="system-pods"
              data-no-export
              data-secondary
              onClick={() => showSystemNamespaces(true)}
            >
              {t('systemPods', { number: folded.length })}
            </Button>
          )}
        </div>
      </div>
      <Edges links={links} />
    </div>
  );
}
