import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { useWorld } from '../../../state/store.ts';
import type { ShownStep } from '../../../state/store.ts';
import type { StartStage, WorkloadScene } from '../../../view/node/scene.ts';
import { formatBytes } from '../../../view/node/units.ts';
import { PhaseGlyph } from '../../kit/PhaseGlyph.tsx';
import { Countdown } from '../../diagram/Countdown.tsx';
import { fidelityLabel } from '../../../view/diagram/pods.ts';
import { inspectPod } from '../../actions/inspect.ts';
import styles from './Boxes.module.css';
import { ContainerBox, PauseBox } from './ContainerBox.tsx';
import { Namespaces } from './Processes.tsx';
import { useIdentity } from './useIdentity.ts';
import { useReveal } from './useReveal.ts';

/** If a container would be narrower than this, the containers wrap and lose their lines to the volumes. */
const MIN_COLUMN_REM = 9.5;
const NAMED_FILES = 2;

/** The pause container, init containers and sidecars get narrower columns. */
function columnsOf({ kind, containers }: WorkloadScene): string {
  const shares = [...(kind === 'pod' ? [9] : []), ...containers.map((container) => (container.kind === 'container' ? 13 : 9))];
  return shares.map((share) => `minmax(0, ${share}fr)`).join(' ');
}

function Stages({ stages }: { readonly stages: readonly StartStage[] }): React.JSX.Element {
  const { t } = useTranslation('node');
  return (
    <ol className={styles['stages']} aria-label={t('stage.label')} data-testid="pod-stages">
      {stages.map(({ name, state }) => (
        <li key={name} data-state={state} aria-current={state === 'now' ? 'step' : undefined}>
          {state === 'done' && '✓ '}
          {t(`stage.${name}`)}
        </li>
      ))}
    </ol>
  );
}

function Title({ workload, wait }: { readonly workload: WorkloadScene; readonly wait: ShownStep | undefined }): React.JSX.Element {
  const { t } = useTranslation(['node', 'apps']);
  const { kind, namespace, name, shared, ofHost } = workload;
  const pod = useWorld(({ model }) => model.pods.get(`${namespace}/${name}`));
  const fidelity = pod && fidelityLabel(pod);
  const text = (
    <>
      {t(`kind.${kind}`)} <code>{name}</code>
    </>
  );
  return (
    <div className={styles['title']}>
      {pod ? (
        <button type="button" className={styles['name']} onClick={() => inspectPod(pod.key)}>
          <PhaseGlyph phase={pod.phase} />
          <span>{text}</span>
        </button>
      ) : (
        <span className={styles['name']}>{text}</span>
      )}
      {pod && pod.status !== 'Running' && <span>{pod.status}</span>}
      {fidelity && <em title={t(`apps:${fidelity}Hint`)}>{t(`apps:${fidelity}`)}</em>}
      {wait && <Countdown shown={wait} />}
      <Namespaces label={t('shares')} types={shared} />
      <Namespaces label={t('ofHost')} types={ofHost} />
    </div>
  );
}

/** Each volume has a grid row of its own, and spans the containers that mount it. */
function Volumes({ workload, firstColumn }: { readonly workload: WorkloadScene; readonly firstColumn: number }): React.ReactNode {
  const { t } = useTranslation('node');
  return workload.volumes.map(({ name, type, phase, files }, i) => {
    const columns = workload.containers.flatMap(({ mounts }, c) => (mounts.some(({ volume }) => volume === name) ? [firstColumn + c] : []));
    const row = i + (workload.kind === 'pod' ? 2 : 3);
    const span = columns.length > 0 ? `${columns[0]} / ${(columns.at(-1) ?? 0) + 1}` : `${firstColumn} / -1`;
    const status = phase === 'mounted' && columns.length === 0 ? 'unused' : phase;
    const contents = files.slice(0, NAMED_FILES).map(({ path, sizeBytes }) => `${path} ${formatBytes(sizeBytes)}`);
    return (
      <Fragment key={name}>
        {columns.map((column) => (
          <span
            key={column}
            className={styles['mountLine']}
            style={{ gridArea: `2 / ${column} / ${row + 1}`, right: `${1 + (i % 8) / 2}rem` }}
          />
        ))}
        <p className={styles['volume']} style={{ gridRow: row, gridColumn: span }} data-testid="sandbox-volume" data-phase={phase}>
          <span>
            {type} <b>{name}</b>
          </span>
          {phase === 'mounted' && files.length > 0 ? <code>{contents.join(', ')}</code> : <span>{t(`volume.${status}`)}</span>}
          {files.length > NAMED_FILES && <span>+{files.length - NAMED_FILES}</span>}
        </p>
      </Fragment>
    );
  });
}

interface WorkloadBoxProps {
  readonly workload: WorkloadScene;
  /** In px. */
  readonly width: number;
  readonly isSelected: boolean;
}

/** Draws a pod with its containers, or a Docker container. */
export function WorkloadBox({ workload, width, isSelected }: WorkloadBoxProps): React.JSX.Element {
  const { t } = useTranslation('node');
  const { kind, namespace, name, containers, network, hostNetwork, stages } = workload;
  const key = `${namespace}/${name}`;
  const phase = useWorld(({ model }) => model.pods.get(key)?.phase);
  const story = useWorld((state) => (state.story?.step.focus.includes(`pods/${key}`) ? state.story : undefined));
  const isPlaying = useWorld((state) => state.playing);
  const wait = story?.step.wait && story;
  const ref = useReveal<HTMLDivElement>(story?.step.focus[0] === `pods/${key}` ? 'story' : isSelected ? 'selection' : '');
  const firstColumn = kind === 'pod' ? 2 : 1;
  const columns = containers.length + firstColumn - 1;
  const remPx = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  const isWrapped = width > 0 && width < columns * MIN_COLUMN_REM * remPx;
  return (
    <div
      ref={ref}
      className={styles['workload']}
      data-testid={kind === 'pod' ? `pod-${name}` : `docker-${name}`}
      data-phase={phase}
      data-identity={useIdentity(workload)}
      data-selected={isSelected || undefined}
      data-now={(isPlaying && story !== undefined) || undefined}
    >
      <Title workload={workload} wait={wait} />
      {stages.length > 0 && <Stages stages={stages} />}
      <div
        className={styles['inside']}
        style={isWrapped ? undefined : { gridTemplateColumns: columnsOf(workload) }}
        data-wrapped={isWrapped || undefined}
      >
        {kind === 'pod' && <PauseBox workload={workload} />}
        {containers.map((container) => (
          <ContainerBox key={container.name} container={container} showsBackoff={!wait} />
        ))}
        {network && (
          <p
            className={styles['interface']}
            data-testid="veth"
            title={t('vethHint', { name: network.hostVeth || 'veth', bridge: network.bridge })}
          >
            <span className={styles['veth']}>veth</span>
            <code>eth0 {network.ip}</code>
          </p>
        )}
        {hostNetwork && <p className={styles['interface']}>{t('hostNetwork')}</p>}
        <Volumes workload={workload} firstColumn={firstColumn} />
      </div>
    </div>
  );
}
