// The containers that a cue has ended. One that has failed topples out of its pod, and takes its own files with it.
import { type ReactNode, useMemo } from 'react';
import { pointInPod } from '#app/scenes/cluster/cause/legs.ts';
import type { Router } from '#app/scenes/cluster/router.ts';
import { type Box, centreOf } from '#app/scenes/diagram/curve.ts';
import { type EndedRun, endedRuns } from '#app/scenes/motion/deaths.ts';
import type { Span } from '#app/scenes/motion/motion.ts';
import { identityOf } from '#app/state/identity.ts';
import { CONTAINER_SIZE } from '../shapes/pod-outlines.tsx';
import { Shape } from '../shapes/Shape.tsx';
import { useHasTravel, useProgress } from '../useProgress.ts';
import { boxStyle } from './context.ts';
import styles from './EndedRuns.module.css';
import { useClusterText } from './texts.ts';
import { routed } from './useCall.ts';
import type { PlayedCue } from './useCause.ts';

/** A container has this share of the width of a closed pod. In an opened one it has a width of its own. */
const CRATE = { shareOfPod: 0.46, openedPx: 84, aspect: CONTAINER_SIZE.width / CONTAINER_SIZE.height };
const RUNS_MAX = 12;

const steadily = (share: number): number => share;

function crateBox({ stop }: EndedRun, router: Router): Box | undefined {
  const shape = router.boxOf(stop);
  if (!shape || stop.type !== 'pod') return shape;

  const { x, y } = pointInPod(stop, router) ?? centreOf(shape);
  const width = Math.min(CRATE.openedPx, shape.width * CRATE.shareOfPod);
  const height = width / CRATE.aspect;
  return { x: x - width / 2, y: y - height / 2, width, height };
}

function Crate({ run, box, span }: { readonly run: EndedRun; readonly box: Box; readonly span: Span }): React.JSX.Element {
  const t = useClusterText();
  const { hasFailed, lostFiles, workload } = run;

  return (
    <i
      ref={useProgress(span, steadily)}
      className={styles['run']}
      style={boxStyle(box)}
      data-failed={hasFailed || undefined}
      data-identity={identityOf(workload)}
      data-testid="cluster-ended-run"
      aria-hidden
    >
      <Shape kind="container" look={hasFailed ? 'failed' : 'ready'} className={styles['crate']} />
      {lostFiles.length > 0 && <b>{t('pod.lostFile', { file: lostFiles.join(', ') })}</b>}
    </i>
  );
}

export function EndedRuns({ played: { cue, phase, before } }: { readonly played: PlayedCue }): ReactNode {
  const runs = useMemo(() => endedRuns(cue.before, cue.after).slice(0, RUNS_MAX), [cue]);
  const span = { startMs: cue.arrivalMs, endMs: cue.endMs };
  if (!useHasTravel() || phase !== 'arrived' || span.endMs <= span.startMs) return undefined;

  return runs.map((run, index) => {
    // A deleted pod's containers go with the pod, and only a SIGKILL tells that they have not ended by themselves.
    const isKilled = cue.event.type === 'act' && cue.event.causes.some(({ deed }) => deed.code === 'killSignal');
    const box = crateBox(run, routed(before).router);
    return box && <Crate key={index} run={{ ...run, hasFailed: run.hasFailed || isKilled }} box={box} span={span} />;
  });
}
