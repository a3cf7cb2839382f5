// The diagnosis's findings about things that look healthy in the picture.
import { useMemo } from 'react';
import type { Finding } from '#protocol/diagnosis.ts';
import { type Text, textOf } from '#app/scenes/cluster/fit-words.ts';
import { type Tile, podKeysOf } from '#app/scenes/cluster/tiles.ts';
import { useShown } from '#app/state/shown.ts';
import { useShownFindings } from '../../actions/findings.ts';
import { useDrawing } from './context.ts';
import { useClusterText } from './texts.ts';

/** Returns a Service by its key, and any other subject as the workload that pods name. */
const subjectIdOf = ({ subject }: Finding): string => (subject.kind === 'Service' ? subject.key : `${subject.namespace}/${subject.name}`);

function useProblems(): readonly Finding[] {
  const findings = useShownFindings();
  const { showsCauses } = useDrawing();

  // The findings are those of the last rest, and the action under way may be their cure.
  // The selector also asks whether there are any: `frame` changes at each move of a drag, and that alone must not render every pod again.
  const isShown = useShown(({ frame }) => findings.length > 0 && showsCauses && (frame === undefined || frame.result !== undefined));
  return useMemo(() => findings.filter(({ verdict }) => isShown && verdict === 'problem'), [findings, isShown]);
}

/** Lists the Services and the workloads that are at fault. */
export function useFaultyIds(): readonly string[] {
  const problems = useProblems();
  return useMemo(() => problems.map(subjectIdOf), [problems]);
}

/** Adds to a tile's words that a ready pod cannot reach a host that its settings name, or that one which seems to be starting is stuck. */
export function useWordsWithProblems(tile: Tile, texts: readonly Text[]): readonly Text[] {
  const t = useClusterText();
  const problems = useProblems();

  const isStuck = problems.some(({ pods }) => podKeysOf(tile).some((key) => pods.includes(`pods/${key}`)));
  const own = texts.flatMap((text) =>
    isStuck && text.forms[0] === t('pod.starting') ? textOf('state', t('pod.cannotStart'), { tone: 'bad' }) : text,
  );

  const ofWorkload = problems.filter((problem) => subjectIdOf(problem) === tile.workload && problem.subject.kind !== 'Ingress');
  const [host] = ofWorkload.flatMap(({ cause }) => (cause && 'host' in cause.params ? (cause.params.host ?? []) : []));
  const hasFailedCall = tile.look === 'ready' && host !== undefined;
  return [...own, ...textOf('state', hasFailedCall && [t('pod.callFailsTo', { host }), t('pod.callFails')], { tone: 'bad' })];
}
