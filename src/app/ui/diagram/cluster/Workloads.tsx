// One card for each workload: what it wants, and the places that its pods have filled.
import type { WorkloadProgress } from '#protocol/cluster.ts';
import { WORKLOAD_GAP_PX } from '#app/scenes/cluster/layout.ts';
import type { ClusterScene, DrawnWorkload } from '#app/scenes/cluster/scene.ts';
import type { ClusterText } from '#app/scenes/cluster/tile-words.ts';
import { textWidth } from '#app/scenes/diagram/text-width.ts';
import { identityOf } from '#app/state/identity.ts';
import { useViews } from '#app/state/views.ts';
import { inspectObject } from '../../actions/inspect.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { highlightAttributes, useObjectHighlight } from '../subject.ts';
import styles from './Cluster.module.css';
import { type Drawing, boxStyle, useDrawing } from './context.ts';
import { Places, type PlacesWording, placesWidth } from './Places.tsx';
import { useClusterText } from './texts.ts';
import { Tools, useTools } from './Tools.tsx';

const TWO_LINES_FROM_PX = 38;
/** The room for the padding, and for the buttons. */
const EXTRA_PX = { frame: 34, buttons: 58 };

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
  const { progress, refusal, autoscaler, budget } = workload;
  if (refusal && showsCauses) return t(`workload.refusal.${refusal}`);
  if (progress.type === 'job' && progress.parallelism > 1) return t('workload.parallelism', { number: progress.parallelism });
  if (autoscaler) return t('workload.autoscaler', { ...autoscaler });
  return budget && t('workload.budget', { ...budget });
}

/** One way to word the cards. All cards of a picture are worded alike. */
interface Wording extends PlacesWording {
  readonly hasKind: boolean;
  /** Without it, the card has only counts. */
  readonly hasSentence: boolean;
  readonly hasNote: boolean;
  readonly hasPlaces: boolean;
  /** Without room on the card, the buttons appear on hover and focus. */
  readonly hasButtons: boolean;
}

const FULLEST: Wording = {
  hasKind: true,
  hasSentence: true,
  hasNote: true,
  hasPlaces: true,
  hasButtons: true,
  namesRevisions: true,
  hasWords: true,
  isBar: false,
};

/** The parts of a workload's card that are dropped when space is short, in this order. */
const SAVINGS: readonly Partial<Wording>[] = [
  {},
  { hasButtons: false },
  { hasKind: false },
  { namesRevisions: false },
  { isBar: true },
  { hasWords: false, isBar: false },
  { hasSentence: false },
  { isBar: true },
  { hasPlaces: false },
  { hasNote: false },
];
const WORDINGS = SAVINGS.map((_, index): Wording => Object.assign({ ...FULLEST }, ...SAVINGS.slice(0, index + 1)) as Wording);

/** The places show what a workload has, so the words say only what it wants. */
function wishOf(progress: WorkloadProgress, t: ClusterText): string {
  return progress.type === 'replicas' || progress.type === 'perNode'
    ? t(`workload.wants.${progress.type}`, { ...progress })
    : sentenceOf(progress, t);
}

function progressText(workload: DrawnWorkload, { hasSentence, hasNote, isBar }: Wording, showsCauses: boolean, t: ClusterText): string {
  const sentence = isBar ? sentenceOf(workload.progress, t) : wishOf(workload.progress, t);
  return [hasSentence ? sentence : countsOf(workload.progress), hasNote && noteOf(workload, showsCauses, t)].filter(Boolean).join(' · ');
}

/** Says in words what the places show. */
function fullText(workload: DrawnWorkload, showsCauses: boolean, t: ClusterText): string {
  const { progress, updatedReady } = workload;
  const rollout =
    updatedReady !== undefined && 'ready' in progress && t('workload.rollout', { ready: updatedReady, wanted: progress.wanted });
  return [sentenceOf(progress, t), rollout, noteOf(workload, showsCauses, t)].filter(Boolean).join(' · ');
}

const nameOf = ({ namespace, name }: DrawnWorkload, { layers }: ClusterScene): string =>
  layers.has('namespaces') || namespace !== 'default' ? `${namespace}/${name}` : name;

/** Returns the fullest wording with which the cards fit. */
function fittingWording({ scene, layout, showsCauses, controls }: Drawing, t: ClusterText): Wording {
  const { shown, lineWidth, lineHeight } = layout.workloads;

  const widthOf = (workload: DrawnWorkload, wording: Wording): number => {
    const name = textWidth(`${wording.hasKind ? workload.kind : ''} `) + textWidth(nameOf(workload, scene), layout.sizes.font);
    const progress = textWidth(progressText(workload, wording, showsCauses, t));
    const places = wording.hasPlaces ? placesWidth(workload, wording, t) : 0;
    const buttons = wording.hasButtons && controls && workload.replicas !== undefined ? EXTRA_PX.buttons : 0;

    const inTwoLines = isWishBesideName(workload) ? Math.max(name + progress, places) : Math.max(name, progress + places);
    return EXTRA_PX.frame + buttons + (lineHeight >= TWO_LINES_FROM_PX ? inTwoLines : name + progress + places);
  };
  const fits = (wording: Wording): boolean => scene.workloads.slice(0, shown).every((workload) => widthOf(workload, wording) <= lineWidth);
  return WORDINGS.find(fits) ?? WORDINGS.at(-1) ?? FULLEST;
}

/** The places of several revisions need a line to themselves. */
const isWishBesideName = ({ groups }: DrawnWorkload): boolean => groups.some(({ badge }) => badge !== '');

function WorkloadLine({ workload, wording }: { readonly workload: DrawnWorkload; readonly wording: Wording }): React.JSX.Element {
  const t = useClusterText();
  const { scene, layout, showsCauses, controls } = useDrawing();
  const { key, kind, name } = workload;
  const highlight = useObjectHighlight(key);
  const tools = useTools();

  const { lineHeight: height } = layout.workloads;
  const text = fullText(workload, showsCauses, t);
  const progress = (
    <span className={styles['progress']} data-tone={toneOf(workload)} aria-hidden>
      {progressText(workload, wording, showsCauses, t)}
    </span>
  );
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
      <button
        type="button"
        title={`${kind} ${name}: ${text}`}
        data-tall={height >= TWO_LINES_FROM_PX || undefined}
        onClick={() => inspectObject(key)}
      >
        <span className={styles['workloadLine']}>
          <span className={styles['workloadName']}>
            {wording.hasKind && kind} <b style={{ fontSize: layout.sizes.font }}>{nameOf(workload, scene)}</b>
          </span>
          {isWishBesideName(workload) && progress}
        </span>{' '}
        <span className={styles['workloadLine']}>
          {!isWishBesideName(workload) && progress}
          {wording.hasPlaces && <Places workload={workload} wording={wording} />}
        </span>
        <span className="sr-only">{text}</span>
      </button>
      {wording.hasButtons ? buttons : tools.isShown && <Tools>{buttons}</Tools>}
    </div>
  );
}

export function Workloads(): React.JSX.Element {
  const t = useClusterText();
  const drawing = useDrawing();
  const { scene, layout } = drawing;
  const { box, shown, columns, lineWidth } = layout.workloads;
  const hidden = scene.workloads.slice(shown);
  // Beside prose, ReplicaSets are named only where the text asks for the versions.
  const isIllustration = useViewRules((rules) => rules.isIllustration);
  const asksForVersions = useViews((state) => state.clusterLayers.versions === true);
  const fitting = fittingWording(drawing, t);
  const wording = { ...fitting, namesRevisions: fitting.namesRevisions && (asksForVersions || !isIllustration) };

  return (
    <div
      className={styles['workloads']}
      style={{ ...boxStyle(box), gap: WORKLOAD_GAP_PX, gridTemplateColumns: `repeat(${columns}, ${lineWidth}px)` }}
    >
      {scene.workloads.slice(0, shown).map((workload) => (
        <WorkloadLine key={workload.key} workload={workload} wording={wording} />
      ))}
      {hidden.length > 0 && <span title={hidden.map(({ name }) => name).join('\n')}>{t('more', { number: hidden.length })}</span>}
    </div>
  );
}
