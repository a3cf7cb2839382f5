// One line for each workload: what it wants, and what it has.
import type { WorkloadProgress } from '#protocol/cluster.ts';
import { WORKLOAD_GAP_PX } from '#app/scenes/cluster/layout.ts';
import type { ClusterScene, DrawnWorkload } from '#app/scenes/cluster/scene.ts';
import type { ClusterText } from '#app/scenes/cluster/tile-words.ts';
import { textWidth } from '#app/scenes/diagram/text-width.ts';
import { identityOf } from '#app/state/identity.ts';
import { inspectObject } from '../../actions/inspect.ts';
import { highlightAttributes, useObjectHighlight } from '../subject.ts';
import styles from './Cluster.module.css';
import { type Drawing, boxStyle, useDrawing } from './context.ts';
import { useClusterText } from './texts.ts';
import { Tools, useTools } from './Tools.tsx';

const TWO_LINES_FROM_PX = 38;
/** The room for the swatch and the padding, and for the buttons. */
const EXTRA_PX = { frame: 46, buttons: 58 };

function sentenceOf(progress: WorkloadProgress, t: ClusterText): string {
  switch (progress.type) {
    case 'replicas':
    case 'perNode':
      return t(`workload.${progress.type}`, { ...progress });
    case 'cron':
      return progress.isSuspended ? t('workload.suspended') : t('workload.cron', { ...progress });
    case 'job': {
      if (progress.state === 'suspended') return t('workload.suspended');
      if (progress.state === 'failed') return t('workload.jobFailed', { ...progress });
      const failures = progress.failed > 0 && t('workload.jobFailures', { ...progress });
      return [t('workload.job', { ...progress }), failures].filter(Boolean).join(' ');
    }
  }
}

/** Returns the counts as kubectl prints them, such as `3/4`. */
function countsOf(progress: WorkloadProgress): string {
  if (progress.type === 'cron') return String(progress.active);
  return `${progress.type === 'job' ? progress.succeeded : progress.ready}/${progress.wanted}`;
}

function toneOf({ progress, refusal, updatedReady }: DrawnWorkload): 'warn' | 'bad' | undefined {
  if (refusal || (progress.type === 'job' && progress.state === 'failed')) return 'bad';
  return 'ready' in progress && (updatedReady ?? progress.ready) < progress.wanted ? 'warn' : undefined;
}

function noteOf(workload: DrawnWorkload, showsCauses: boolean, t: ClusterText): string | undefined {
  const { progress, refusal, updatedReady, autoscaler, budget } = workload;
  if (refusal && showsCauses) return t(`workload.refusal.${refusal}`);
  if (updatedReady !== undefined && 'ready' in progress) return t('workload.rollout', { ready: updatedReady, wanted: progress.wanted });
  if (progress.type === 'job' && progress.parallelism > 1) return t('workload.parallelism', { number: progress.parallelism });
  if (autoscaler) return t('workload.autoscaler', { ...autoscaler });
  return budget && t('workload.budget', { ...budget });
}

/** One way to word the lines. All lines of a picture are worded alike. */
interface Wording {
  readonly hasKind: boolean;
  readonly hasSentence: boolean;
  readonly hasNote: boolean;
  /** Without room on the line, the buttons appear on hover and focus. */
  readonly hasButtons: boolean;
}

const SHORTEST: Wording = { hasKind: false, hasSentence: false, hasNote: false, hasButtons: false };
const WORDINGS: readonly Wording[] = [
  { hasKind: true, hasSentence: true, hasNote: true, hasButtons: true },
  { hasKind: true, hasSentence: true, hasNote: true, hasButtons: false },
  { hasKind: true, hasSentence: false, hasNote: true, hasButtons: true },
  { hasKind: true, hasSentence: false, hasNote: true, hasButtons: false },
  { ...SHORTEST, hasNote: true },
];

function progressText(workload: DrawnWorkload, { hasSentence, hasNote }: Wording, showsCauses: boolean, t: ClusterText): string {
  const progress = hasSentence ? sentenceOf(workload.progress, t) : countsOf(workload.progress);
  return [progress, hasNote && noteOf(workload, showsCauses, t)].filter(Boolean).join(' · ');
}

const nameOf = ({ namespace, name }: DrawnWorkload, { layers }: ClusterScene): string =>
  layers.has('namespaces') || namespace !== 'default' ? `${namespace}/${name}` : name;

/** Returns the fullest wording with which the lines fit. Lines in one row may share its width unevenly. */
function fittingWording({ scene, layout, showsCauses, controls }: Drawing, t: ClusterText): Wording {
  const { box, shown, columns, lineWidth, lineHeight } = layout.workloads;

  const widthOf = (workload: DrawnWorkload, wording: Wording): number => {
    const heading = textWidth(`${wording.hasKind ? workload.kind : ''} `) + textWidth(nameOf(workload, scene), layout.sizes.font);
    const progress = textWidth(progressText(workload, wording, showsCauses, t));
    const buttons = wording.hasButtons && controls && workload.replicas !== undefined ? EXTRA_PX.buttons : 0;
    return EXTRA_PX.frame + buttons + (lineHeight >= TWO_LINES_FROM_PX ? Math.max(heading, progress) : heading + progress);
  };
  const fits = (wording: Wording): boolean => {
    const widths = scene.workloads.slice(0, shown).map((workload) => widthOf(workload, wording));
    if (scene.workloads.length > columns) return widths.every((width) => width <= lineWidth);
    return widths.reduce((sum, width) => sum + width + WORKLOAD_GAP_PX, -WORKLOAD_GAP_PX) <= box.width;
  };
  return WORDINGS.find(fits) ?? SHORTEST;
}

function WorkloadLine({ workload, wording }: { readonly workload: DrawnWorkload; readonly wording: Wording }): React.JSX.Element {
  const t = useClusterText();
  const { scene, layout, showsCauses, controls } = useDrawing();
  const { key, kind, name } = workload;
  const highlight = useObjectHighlight(key);
  const tools = useTools();

  const { lineHeight: height } = layout.workloads;
  const title = `${kind} ${name}: ${progressText(workload, { ...wording, hasSentence: true, hasNote: true }, showsCauses, t)}`;
  const buttons = controls?.workload(workload);
  return (
    <div
      className={styles['workload']}
      style={{ height, '--small-control': `${Math.min(26, height - 4)}px` } as React.CSSProperties}
      data-identity={identityOf(workload.workload)}
      data-testid="cluster-workload"
      data-name={name}
      data-shape="object"
      {...highlightAttributes(highlight)}
      {...tools.handlers}
    >
      <button type="button" title={title} data-tall={height >= TWO_LINES_FROM_PX || undefined} onClick={() => inspectObject(key)}>
        <span className={styles['workloadName']}>
          {wording.hasKind && kind} <b style={{ fontSize: layout.sizes.font }}>{nameOf(workload, scene)}</b>
        </span>{' '}
        <span className={styles['progress']} data-tone={toneOf(workload)}>
          {progressText(workload, wording, showsCauses, t)}
        </span>
      </button>
      {wording.hasButtons ? buttons : tools.isShown && <Tools>{buttons}</Tools>}
    </div>
  );
}

export function Workloads(): React.JSX.Element {
  const t = useClusterText();
  const drawing = useDrawing();
  const { scene, layout } = drawing;
  const { box, shown, columns } = layout.workloads;
  const hidden = scene.workloads.slice(shown);
  const wording = fittingWording(drawing, t);

  return (
    <div
      className={styles['workloads']}
      style={{ ...boxStyle(box), gap: WORKLOAD_GAP_PX, gridTemplateColumns: `repeat(${columns}, minmax(0, max-content))` }}
    >
      {scene.workloads.slice(0, shown).map((workload) => (
        <WorkloadLine key={workload.key} workload={workload} wording={wording} />
      ))}
      {hidden.length > 0 && <span title={hidden.map(({ name }) => name).join('\n')}>{t('more', { number: hidden.length })}</span>}
    </div>
  );
}
