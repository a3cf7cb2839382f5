import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { showSystemNamespaces } from '../../../state/views.ts';
import type { NamespaceGroup, NodeScene, WorkloadScene } from '../../../view/node/scene.ts';
import { Button } from '../../kit/Button.tsx';
import { useSize } from '../../kit/useSize.ts';
import boxes from './Boxes.module.css';
import styles from './NodeView.module.css';
import { Namespaces, Processes } from './Processes.tsx';
import { useReveal } from './useReveal.ts';
import { WorkloadBox } from './WorkloadBox.tsx';

/** The number of workloads drawn until the user asks for more. */
const FIRST_WORKLOADS = 12;

function GroupBox({ group }: { readonly group: NamespaceGroup }): React.JSX.Element {
  const { t } = useTranslation('node');
  const ref = useReveal<HTMLDivElement>(group.id);
  return (
    <div ref={ref} className={boxes['container']} data-testid="namespace-group" data-manual>
      <div className={boxes['title']}>
        <b>{group.own.length > 0 ? 'unshare' : 'nsenter'}</b>
        <Namespaces label={t('own')} types={group.own} />
        <Namespaces label={t('joins', { name: group.joinedName })} types={group.joined} />
      </div>
      <Processes rows={group.processes} />
      {group.hostname !== undefined && <p className={boxes['note']}>hostname {group.hostname}</p>}
    </div>
  );
}

interface BridgeProps {
  readonly workloads: readonly WorkloadScene[];
  readonly selected: string;
}

/** Draws workloads beside the bridge that their veth pairs connect to. */
function Bridge({ workloads, selected }: BridgeProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const list = useRef<HTMLDivElement>(null);
  const { width } = useSize(list);
  const bridge = workloads.find(({ network }) => network)?.network?.bridge;
  return (
    <div className={styles['bridged']}>
      {bridge !== undefined && (
        <p className={styles['bridge']} title={t('bridgeHint')}>
          <code>{bridge}</code> {t('bridge')}
        </p>
      )}
      <div ref={list} className={styles['workloads']}>
        {workloads.map((workload) => (
          <WorkloadBox
            key={workload.id}
            workload={workload}
            width={width}
            isSelected={`${workload.namespace}/${workload.name}` === selected}
          />
        ))}
      </div>
    </div>
  );
}

/** Shows the host's processes, and beside them the processes that have their own namespaces. */
export function Machine({ scene, selected }: { readonly scene: NodeScene; readonly selected: string }): React.JSX.Element {
  const { t } = useTranslation('node');
  const { host, groups, workloads, folded } = scene;
  const [showsAll, setShowsAll] = useState(false);
  const shown = workloads.filter(({ namespace, name }, i) => showsAll || i < FIRST_WORKLOADS || `${namespace}/${name}` === selected);
  return (
    <div role="region" className={styles['machine']} aria-label={t('label')} tabIndex={0}>
      <div className={styles['host']} data-testid="host-namespaces">
        <div>
          <h2>{t('host')}</h2>
          <Processes rows={host} />
        </div>
      </div>
      <div className={styles['guests']}>
        {groups.map((group) => (
          <GroupBox key={group.id} group={group} />
        ))}
        {(['docker', 'pod'] as const).map((kind) => {
          const ofKind = shown.filter((workload) => workload.kind === kind);
          return ofKind.length > 0 && <Bridge key={kind} workloads={ofKind} selected={selected} />;
        })}
        {workloads.length + groups.length === 0 && <p className={styles['vacant']}>{t('vacant')}</p>}
        <div className={styles['folded']} data-no-export>
          {shown.length < workloads.length && (
            <Button small look="outlined" onClick={() => setShowsAll(true)}>
              {t('showAll', { number: workloads.length })}
            </Button>
          )}
          {folded.length > 0 && (
            <Button small hint={folded.join(', ')} data-testid="system-pods" onClick={() => showSystemNamespaces(true)}>
              {t('systemPods', { number: folded.length })}
            </Button>
          )}
        </div>
      </div>
    </div>
  );
}
