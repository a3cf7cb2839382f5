import { memo, useEffect, useMemo, useRef } from 'react';
import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import { useShown } from '#app/state/shown.ts';
import { identityOf } from '#app/state/identity.ts';
import { useFollowedPod } from '#app/state/followed-pod.ts';
import { useViews } from '#app/state/views.ts';
import { objectTree } from '#app/scenes/flow/tree.ts';
import type { TreeRow } from '#app/scenes/flow/tree.ts';
import { spanOfWaves } from '#app/scenes/flow/story.ts';
import { type Span, travelOf } from '#app/scenes/motion/motion.ts';
import type { Model } from '#app/scenes/model.ts';
import { versionOf } from '#app/scenes/diagram/revisions.ts';
import { cx } from '../../kit/classNames.ts';
import { PhaseGlyph } from '../../kit/PhaseGlyph.tsx';
import { Countdown } from '../../diagram/Countdown.tsx';
import { useIsOutcome } from './decision.ts';
import { setRowHeights, useFocus, useWait, useStored } from './focus.ts';
import { ObjectCard } from '../../diagram/Card.tsx';
import { KindIcon, ShapeIcon } from '../../diagram/icons.tsx';
import { PodIcon } from '../../diagram/PodIcon.tsx';
import { useIsInspected } from '../../diagram/subject.ts';
import { useProgress } from '../../diagram/useProgress.ts';
import { inspectComponent, inspectObject } from '../../actions/inspect.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { PodName } from '../../diagram/Name.tsx';
import { useAfterPaint } from '../../kit/useAfterPaint.ts';
import styles from './ObjectTree.module.css';
import { LEAST_LETTERS } from '#app/scenes/diagram/names.ts';
import { useIsSubject } from '../../actions/useViewRules.ts';

/** The minimum, preferred and maximum height of a row, including its gap. */
const PITCH = { least: 18, comfortable: 21, most: 30 } as const;

/** The space between the list and the bottom of etcd's card. */
const LIST_BOTTOM_PX = 7;

/** Tells the tokens where the rows are. The rows of a list that scrolls have no fixed place. */
function usePublishedRows(rows: readonly TreeRow[], pitch: number, listHeight: number, overflows: boolean): void {
  useEffect(() => {
    const rowHeights = new Map<string, number>();
    let top = listHeight + LIST_BOTTOM_PX;
    for (const { covers, lines } of overflows ? [] : rows) {
      for (const key of covers) rowHeights.set(key, top - pitch / 2);
      top -= lines * pitch;
    }
    setRowHeights(rowHeights);
  }, [rows, pitch, listHeight, overflows]);
}

/** Returns a function that gives the time in which a row makes room for its object, while that is on its way. */
function useRowEntry(): (row: TreeRow) => Span | undefined {
  const arriving = useFocus(({ stored }) => stored?.arriving);
  const arrived = useFocus((state) => state.arrived);
  const cue = useShown((state) => state.cue);
  const waves = useShown(({ story }) => story?.waves);

  const span = useMemo(() => cue && waves && spanOfWaves(waves, travelOf(cue), arrived), [cue, waves, arrived]);
  return ({ covers }) => (covers.every((key) => arriving?.includes(key)) ? span : undefined);
}

/** The user's objects by owner, in `height` px. A narrow tree has shorter details. */
export function ObjectTree({ width, height }: { readonly width: number; readonly height: number }): React.ReactNode {
  const { t } = useTranslation('stage');
  // The rows change one frame after the rest of a step, because together they would make one long frame.
  const objects = useAfterPaint(useStored((model) => model.objects));
  const pods = useAfterPaint(useStored((model) => model.pods));
  const showSystem = useViews((state) => state.showSystem);
  const recent = useAfterPaint(useFocus((state) => state.recent));
  const focus = useAfterPaint(useFocus((state) => state.objects));
  // While one pod is followed, the other workloads are only counted.
  const followed = useAfterPaint(useFollowedPod());
  const isAtRest = useAfterPaint(useIsOutcome());
  const isNarrow = width < 340;
  const least = height < 130 ? PITCH.least : PITCH.comfortable;
  const room = Math.floor(height / least);
  const rows = useMemo(
    () => objectTree({ objects, pods }, { showSystem, room, width: followed ? 0 : width, focus: recent, followed, isAtRest }),
    [objects, pods, showSystem, room, width, recent, followed, isAtRest],
  );
  const lines = rows.reduce((sum, row) => sum + row.lines, 0);
  // A list that scrolls shows a whole number of rows.
  const pitch = Math.max(least, Math.min(PITCH.most, Math.floor(height / Math.max(1, lines))));
  const listHeight = lines > room ? Math.max(1, room) * pitch : height;
  const isFocused = (row: TreeRow): boolean => focus.size > 0 && row.covers.some((key) => focus.has(key));
  const firstFocused = rows.findIndex(isFocused);
  const subjects = useViewRules((rules) => rules.subjects);
  const firstSubject = rows.findIndex(({ covers }) => covers.some((key) => subjects?.includes(key)));
  // At rest the list shows its top, unless a demo's step is about another row.
  const rowInSight = firstSubject >= 0 ? firstSubject : isAtRest ? 0 : firstFocused;
  const overflows = lines > room;
  const list = useRef<HTMLUListElement>(null);
  useEffect(() => {
    const row = list.current?.children[rowInSight];
    const aboveRowPx = rowInSight === 0 || room > 1 ? pitch : 0;
    if (overflows && row instanceof HTMLElement) list.current?.scrollTo({ top: row.offsetTop - aboveRowPx, behavior: 'smooth' });
  }, [overflows, rowInSight, room, pitch]);
  usePublishedRows(rows, pitch, listHeight, overflows);
  const entryOf = useRowEntry();
  if (rows.length === 0) return null;
  return (
    <ul
      ref={list}
      className={cx(styles['tree'], overflows && 'nowheel')}
      style={{ '--pitch': `${pitch}px`, height: listHeight } as CSSProperties}
      data-narrow={isNarrow || undefined}
      aria-label={t('tree.label')}
      data-testid="etcd-tree"
    >
      {rows.map((row) => (
        <Row key={row.key} row={row} isFocused={isFocused(row)} isNarrow={isNarrow} entry={entryOf(row)} />
      ))}
    </ul>
  );
}

/** The end of a provisioned volume's name, which is too long for any row. */
const VOLUME_UID = /[\da-f]{4}(?:-[\da-f]{4}){3}-[\da-f]{12}$/;

const SHORT_KINDS: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'PVC',
  PersistentVolume: 'PV',
  HorizontalPodAutoscaler: 'HPA',
  PodDisruptionBudget: 'PDB',
  CustomResourceDefinition: 'CRD',
};

/** A longer detail, such as an image or a role, gives way to the name. */
const STATUS_LETTERS = { narrow: 11, wide: 18 } as const;

function nameOf(row: TreeRow): string {
  if (row.type === 'group') return `×${row.count}`;
  if (row.type === 'object') return row.object.name;
  return row.pod.name;
}

/** Returns the key of the object for which a row is the only card. A scheduled pod has its card on its node. */
function cardKeyOf(row: TreeRow): string | undefined {
  const isOnNode = row.type === 'pod' && row.pod.node !== '';
  return row.type === 'group' || isOnNode ? undefined : row.key;
}

/** Returns the version of a ReplicaSet's pods, or the one that the pods of a group share. */
function versionOfRow(row: TreeRow, { objects, pods }: Model): number {
  if (row.type === 'object') return versionOf({ namespace: row.object.namespace, revisionName: row.object.name }, objects);

  const versions = new Set(row.covers.map((key) => versionOf(pods.get(key.slice('pods/'.length)) ?? {}, objects)));
  const [version = 0] = versions;
  return versions.size === 1 ? version : 0;
}

const areUnscheduled = (keys: readonly string[], { pods }: Model): boolean =>
  keys.every((key) => pods.get(key.slice('pods/'.length))?.node === '');

function RowIcon({ row }: { readonly row: TreeRow }): React.JSX.Element {
  const hasVersion = row.kind === 'ReplicaSet' || (row.kind === 'Pod' && row.type === 'group');
  const version = useShown(({ model }) => (hasVersion ? versionOfRow(row, model) : 0));
  const hasNoNode = useShown(({ model }) => row.type === 'group' && row.kind === 'Pod' && areUnscheduled(row.covers, model));

  if (hasNoNode) return <ShapeIcon kind="record" />;
  if (row.type === 'pod') return <PodIcon pod={row.pod} />;
  if (row.type === 'group') return <KindIcon kind={row.kind} version={version} look={row.ready === row.count ? 'ready' : 'notReady'} />;
  if (row.kind === 'ReplicaSet' && (version > 0 || row.isOlder)) return <ShapeIcon kind="container" version={version} />;
  return <KindIcon kind={row.kind} />;
}

const Row = memo(function Row({
  row,
  isFocused,
  isNarrow,
  entry,
}: {
  readonly row: TreeRow;
  readonly isFocused: boolean;
  readonly isNarrow: boolean;
  /** The time in which a new row makes room. */
  readonly entry: Span | undefined;
}): React.JSX.Element {
  const progress = useProgress(entry);
  const inspected = useIsInspected(row.key) && row.type !== 'group';
  const cardKey = cardKeyOf(row);
  const isSubject = useIsSubject(cardKey);
  const wait = useWait();
  const isOnNode = useShown(({ story }) => story?.opensNode && story.part && row.kind === 'Pod');
  const fullName = nameOf(row);
  const detail = useDetail(row, isNarrow);
  const isStatus = detail.length <= (isNarrow ? STATUS_LETTERS.narrow : STATUS_LETTERS.wide);
  // A scheduled pod shows its countdown on its node instead.
  const hasCountdown =
    wait && isFocused && (row.type === 'pod' ? row.pod.node === '' : wait.focus.every((key) => !/^(?:pods|nodes)\//.test(key)));
  return (
    <li
      ref={progress}
      data-entering={entry !== undefined || undefined}
      style={{ '--depth': row.depth, '--reach': row.ownerDistance, '--lines': row.lines } as CSSProperties}
      data-named={(row.type === 'group' && row.named.length > 0) || undefined}
      data-owned={row.depth > 0 || undefined}
      data-identity={row.workload === '' ? undefined : identityOf(row.workload)}
    >
      <ObjectCard
        size="line"
        icon={<RowIcon row={row} />}
        kind={((isNarrow || fullName.length > LEAST_LETTERS) && SHORT_KINDS[row.kind]) || row.kind}
        name={row.type === 'pod' ? <PodName name={fullName} /> : fullName.replace(VOLUME_UID, '…')}
        className={styles['row']}
        highlight={isSubject || (isFocused && !isOnNode) ? 'now' : inspected ? 'selected' : undefined}
        data-key={cardKey}
        data-type={row.type}
        data-kind={row.kind}
        data-testid={`stored-${row.kind}-${fullName}`}
        title={`${row.kind} ${fullName}`}
        onSelect={() => (row.type === 'group' ? inspectComponent('etcd') : inspectObject(row.key))}
        extra={!hasCountdown && !isStatus && detail}
        aside={
          <>
            {hasCountdown ? <Countdown step={wait} /> : isStatus && detail}
            {row.type === 'pod' && <PhaseGlyph phase={row.pod.phase} />}
          </>
        }
      />
      {row.type === 'group' &&
        row.named.map(({ key, name, workload }) => (
          <ObjectCard key={key} size="line" name={name} objectKey={key} workload={workload} data-testid={`stored-${row.kind}-${name}`} />
        ))}
    </li>
  );
});

/** First cells that mean nothing without their column's name: counts, `<none>`, timestamps, address families. */
const UNINFORMATIVE = /^\d+$|^<.*>$|^\d{4}-\d\d-|^IPv\d$/;

function countReady(pods: Model['pods'], workload: string): number {
  let count = 0;
  for (const pod of pods.values()) if (pod.workload === workload && pod.owner !== '' && pod.phase === 'Running') count++;
  return count;
}

function useDetail(row: TreeRow, isNarrow: boolean): string {
  const { t } = useTranslation('stage');
  const ready = (count: number, desired: number): string => (isNarrow ? `${count}/${desired}` : t('tree.ready', { ready: count, desired }));
  const attachedTo = useShown(({ model }) =>
    row.kind === 'PersistentVolume'
      ? [...model.objects.values()].find(({ attached }) => attached?.volume === nameOf(row))?.attached?.node
      : undefined,
  );
  // During a story, count the pods that are drawn, because a workload's status lags behind them.
  const readyPods = useShown(({ model, story }) =>
    story && row.type === 'object' && row.object.replicas ? countReady(model.pods, row.workload) : undefined,
  );
  // The rows come a frame late, but a pod must not be on its node before its record says so.
  const storedNode = useStored(({ pods }) => (row.type === 'pod' ? pods.get(row.pod.key)?.node : undefined));
  if (attachedTo) return isNarrow ? attachedTo : t('tree.attached', { node: attachedTo });
  if (row.type === 'object' && row.object.budget) return t('tree.budget', row.object.budget);
  if (row.type === 'group') {
    const pods = row.named.length > 0 ? 0 : row.covers.filter((key) => key.startsWith('pods/')).length;
    if (row.ready !== undefined) return ready(row.ready, row.count);
    return pods > 0 ? `Pod ×${pods}` : '';
  }
  if (row.type === 'pod') {
    const node = storedNode ?? row.pod.node;
    if (row.pod.phase === 'Terminating') return row.pod.phase;
    if (isNarrow && node !== '' && /^Init:\d/.test(row.pod.status)) return row.pod.status;
    if (isNarrow) return node;
    return node === '' ? t('tree.noNode') : `nodeName: ${node}`;
  }
  const { replicas, image = '', owner, brief, readyEndpoints, address } = row.object;
  if (address) return address;
  if (readyEndpoints !== undefined) return t('tree.endpoints', { ready: readyEndpoints });
  if (!replicas) return UNINFORMATIVE.test(brief) ? '' : brief;
  if (owner === '' || row.kind !== 'ReplicaSet') return ready(readyPods ?? replicas.ready, replicas.desired);
  if (replicas.desired + replicas.current === 0 && row.isOlder) return t('tree.noPods');
  return image.slice(Math.max(image.lastIndexOf('/'), isNarrow ? image.lastIndexOf(':') : -1) + 1);
}
