import type { TFunction } from 'i18next';
import { useTranslation } from 'react-i18next';
import type { ContainerPart, PartProblem, PodPart, ProbePart } from '#protocol/index.ts';
import { useShown } from '#app/state/shown.ts';
import { formatBytes } from '#app/scenes/node/units.ts';
import { Note } from '../Card.tsx';
import { Countdown, CountdownRing } from '../Countdown.tsx';
import { KindIcon } from '../icons.tsx';
import { PROBE_LOOKS } from '../probe-looks.ts';
import type { Tone } from '../subject.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { VolumeFiles } from '../VolumeFiles.tsx';
import styles from './PodParts.module.css';
import { ProcessIds, Processes } from './Processes.tsx';

interface ContainerProps {
  readonly container: ContainerPart;
  /** Set if the story's step is about this container. */
  readonly active: PodPart | undefined;
}

/** Kubernetes' reason for a part's failure, and its cause in the reader's language. */
export function Problem({ problem: { reason, message, cause } }: { readonly problem: PartProblem }): React.JSX.Element {
  const { t } = useTranslation('story');
  const hidesCauses = useViewRules((rules) => rules.hidesCauses);
  return (
    <Note tone="bad" className={styles['problem']} title={hidesCauses ? undefined : message} data-testid="part-problem">
      ✕ {reason}
      {cause && !hidesCauses && ` · ${t(`why.${cause['why']}`, { replace: cause, defaultValue: message })}`}
    </Note>
  );
}

function stateOf({ state, exitCode = 0, exits, problem }: ContainerPart, t: TFunction<'stage'>): readonly [text: string, tone?: Tone] {
  switch (state) {
    case 'waiting':
      return [problem ? '' : t('pod.waiting')];
    case 'running':
      return [exits > 0 ? t('pod.runningAgain', { count: exits }) : t('pod.running'), 'good'];
    case 'preStop':
    case 'stopping':
      return [t(`pod.${state}`), 'warn'];
    case 'exited': {
      const text = t(exits > 1 ? 'pod.exitedAgain' : 'pod.exited', { code: exitCode, times: exits });
      return exitCode === 0 && !problem ? [`✓ ${text}`, 'soft'] : [text, 'bad'];
    }
  }
}

function Probe({ probe: { type, target, state, answer } }: { readonly probe: ProbePart }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const { sign, tone } = PROBE_LOOKS[state];
  return (
    <Note tone={tone} title={target} data-testid="container-probe" data-type={type} data-state={state}>
      {sign} {t(`pod.probe.${type}`)} {state === 'failing' && `${target} ${answer}`}
    </Note>
  );
}

function Mount({ path, hasWritten }: { readonly path: string; readonly hasWritten: boolean }): React.JSX.Element {
  const { t } = useTranslation('cluster');
  return (
    <code className={styles['mount']} data-wrote={hasWritten || undefined}>
      {hasWritten ? t('pod.wroteTo', { path }) : path}
    </code>
  );
}

/** The story's wait if it is about this container, or else the time left of its back-off or grace period. */
function Deadline({ container: { deadline }, active }: ContainerProps): React.ReactNode {
  const { t } = useTranslation(['stage', 'story']);
  const story = useShown((state) => (active && state.story?.wait ? state.story : undefined));
  if (story?.wait)
    return (
      <span className={styles['deadline']} data-waiting>
        {t(`story:wait.${story.wait.reason}`)} <Countdown step={story} />
      </span>
    );
  if (!deadline) return undefined;
  const label = t(`pod.until.${deadline.until}`, { seconds: Math.round(deadline.totalUs / 1e6) });
  return (
    <span className={styles['deadline']} data-testid="container-deadline">
      {label} <CountdownRing left={deadline.leftUs / deadline.totalUs} seconds={Math.round(deadline.leftUs / 1e6)} title={label} />
    </span>
  );
}

interface ContainerBoxProps extends ContainerProps {
  /** See `versionOf`. */
  readonly version: number;
  readonly showsFiles: boolean;
  readonly showsMounts: boolean;
  readonly showsProcessIds: boolean;
  readonly showsHostIds: boolean;
  /** Its machine has no power, so its last known state says nothing. */
  readonly isDown: boolean;
}

/** A container: its image, its state, its probes and its failure. */
export function ContainerBox(props: ContainerBoxProps): React.JSX.Element {
  const { container, version, active, showsFiles, showsMounts, showsProcessIds, showsHostIds, isDown } = props;
  const { t } = useTranslation(['stage', 'cluster']);
  const { name, kind, image, imageState, pulledBytes, state, probes, problem, processes, mountPaths, ownFiles } = container;
  const [stateText, tone] = stateOf(container, t);
  const isEnding = state === 'preStop' || state === 'stopping' || state === 'exited';
  const shownProbes = probes.filter((probe) => !isEnding || (probe.state === 'failing' && probe.type !== 'readiness'));
  // A probe often fails while its container starts, which is no failure of the container yet.
  const isStarting = useShown(({ frame }) => active !== undefined && !frame?.rail.failure);
  const failsProbe = !isStarting && shownProbes.some((probe) => probe.state === 'failing');
  return (
    <div
      className={styles['container']}
      data-exists={state !== 'waiting'}
      data-now={active !== undefined}
      data-failed={problem !== undefined || failsProbe}
      data-state={state}
      data-name={name}
      data-testid="sandbox-container"
    >
      <span className={styles['title']}>
        <KindIcon kind="Container" look={state === 'running' && !isDown ? 'ready' : 'notReady'} version={version} />
        <b title={name}>{name}</b>
        {kind !== 'container' && <Note>{t(`pod.kind.${kind}`)}</Note>}
      </span>
      <span
        className={styles['image']}
        title={image}
        data-testid="container-image"
        data-state={imageState}
        data-active={active === 'image' || undefined}
      >
        <span className={styles['layers']}>
          <i />
          <i />
          <i />
        </span>
        <span className={styles['imageName']}>{image.replace(/^.*\//, '').replace(/@.*/, '@…')}</span>
        {imageState !== 'absent' && (
          <Note tone={imageState === 'failed' ? 'bad' : active === 'image' ? 'now' : undefined}>
            {t(`pod.image.${imageState}`, { size: formatBytes(pulledBytes), times: container.failedPulls })}
          </Note>
        )}
      </span>
      {showsHostIds && processes[0] && <ProcessIds process={processes[0]} />}
      {!showsHostIds && processes.length > 0 && <Processes processes={processes} showsIds={showsProcessIds} />}
      {showsFiles && ownFiles.length > 0 && !isDown && (
        <span className={styles['ownFiles']} data-testid="container-files">
          <Note>{t('cluster:pod.ownFilesHeading')}</Note>
          <VolumeFiles files={ownFiles} lines={2} />
        </span>
      )}
      <span className={styles['facts']}>
        {stateText && !isDown && (
          <Note tone={tone} className={styles['state']}>
            {stateText}
          </Note>
        )}
        {problem && <Problem problem={problem} />}
        {shownProbes.map((probe) => (
          <Probe key={probe.type} probe={probe.state === 'failing' && isStarting ? { ...probe, state: 'waiting' } : probe} />
        ))}
        <Deadline container={container} active={active} />
        {showsMounts && mountPaths[0] && <Mount path={mountPaths[0]} hasWritten={container.isLastWriter} />}
      </span>
    </div>
  );
}
