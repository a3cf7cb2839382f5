// What the diagnosis has found wrong with things that look healthy in the picture.
import { useMemo } from 'react';
import type { Finding } from '#protocol/diagnosis.ts';
import { type Text, textOf } from '#app/scenes/cluster/fit-words.ts';
import type { Tile } from '#app/scenes/cluster/tiles.ts';
import { useShownFindings } from '../../actions/findings.ts';
import { useDrawing } from './context.ts';
import { useClusterText } from './texts.ts';

/** Returns a Service by its key, and any other subject as the workload that pods name. */
const subjectIdOf = ({ subject }: Finding): string => (subject.kind === 'Service' ? subject.key : `${subject.namespace}/${subject.name}`);

function useProblems(): readonly Finding[] {
  const findings = useShownFindings();
  const { showsCauses } = useDrawing();
  return useMemo(() => findings.filter(({ verdict }) => showsCauses && verdict === 'problem'), [findings, showsCauses]);
}

/** Lists the Services and the workloads that are at fault. */
export function useFaultyIds(): readonly string[] {
  const problems = useProblems();
  return useMemo(() => problems.map(subjectIdOf), [problems]);
}

/** Says that a ready pod cannot reach a host that its settings name. */
export function useFailedCallWords({ look, workload }: Tile): readonly Text[] {
  const t = useClusterText();
  const own = useProblems().filter(
    (problem) => look === 'ready' && subjectIdOf(problem) === workload && problem.subject.kind !== 'Ingress',
  );
  const [host] = own.flatMap(({ cause }) => (cause && 'host' in cause.params ? (cause.params.host ?? []) : []));

  return textOf('state', host !== undefined && [t('pod.callFailsTo', { host }), t('pod.callFails')], { tone: 'bad' });
}
