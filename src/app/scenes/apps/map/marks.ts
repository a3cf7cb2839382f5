// Says on an edge why it fails: a call that does not arrive, or a Service that sends to the wrong port of its pods.
import type { Finding } from '#protocol/diagnosis.ts';
import type { AppObject, Phrase } from '#protocol/index.ts';
import type { LinkIndex } from '../bands.ts';
import type { EdgeMark, MapEdge } from './edge.ts';

const PORT_PROBLEMS: ReadonlySet<Phrase['code'] | undefined> = new Set(['wrongPort', 'closedPort', 'unknownPortName']);

function portMark({ key, problem, targetPort = '' }: AppObject, findings: readonly Finding[]): EdgeMark | undefined {
  if (PORT_PROBLEMS.has(problem?.code)) return { code: 'targetPort', port: problem?.params['port'] ?? targetPort, isDoubt: false };

  const cause = findings.find((finding) => finding.subject.key === key && finding.cause?.code === 'declaredPort')?.cause;
  return cause?.code === 'declaredPort' ? { code: 'targetPort', port: cause.params.port, isDoubt: true } : undefined;
}

function markOf(edge: MapEdge, index: LinkIndex, findings: readonly Finding[]): EdgeMark | undefined {
  const fault = edge.state === 'broken' ? edge.outlet?.calls[0]?.fault : undefined;
  // The card behind the cross says why nobody answers.
  if (fault !== undefined && fault !== 'noAnswer') return { code: fault };

  const end = index.get(edge.service ?? edge.to);
  return end?.role === 'service' && edge.type !== 'uses' ? portMark(end, findings) : undefined;
}

/** Marks the edges that fail. Of several that fail alike at one card, all are broken, and only the first has the words. */
export function withMarks(edges: readonly MapEdge[], index: LinkIndex, findings: readonly Finding[]): readonly MapEdge[] {
  const said = new Set<string>();
  return edges.map((edge) => {
    const mark = markOf(edge, index, findings);
    if (!mark) return edge;

    const words = `${edge.to} ${mark.code}`;
    const isFirst = !said.has(words);
    said.add(words);
    const isDoubt = mark.code === 'targetPort' && mark.isDoubt;
    return { ...edge, state: isDoubt ? edge.state : 'broken', ...(isFirst && { mark }) };
  });
}
