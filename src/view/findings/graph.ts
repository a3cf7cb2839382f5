// Brings the graph of the Apps view in line with the diagnosis.
import type { Finding } from '../../protocol/diagnosis.ts';
import type { AppsAnswer } from '../../protocol/index.ts';

/** Marks the references to an object at fault, such as from a pod to its unbound claim. */
export function withBrokenLinks(graph: AppsAnswer, findings: readonly Finding[]): AppsAnswer {
  const faulty = new Set(findings.filter(({ isNote, affected }) => !isNote && affected.length > 0).map(({ subject }) => subject.key));
  if (faulty.size === 0) return graph;
  return {
    ...graph,
    links: graph.links.map((link) => (link.type === 'uses' && faulty.has(link.to) ? { ...link, state: 'broken' } : link)),
  };
}

/** Removes the explanations, the placeholders for missing objects, and the marks on links. */
export function withoutCauses(graph: AppsAnswer): AppsAnswer {
  const isStored = (key: string): boolean => !/^(?:missing|unmatched):/.test(key);
  return {
    ...graph,
    objects: graph.objects.filter(({ key }) => isStored(key)).map(({ problem: _problem, ...object }) => object),
    links: graph.links
      .filter(({ from, to }) => isStored(from) && isStored(to))
      .map((link) => (link.state === 'broken' ? { ...link, state: 'idle' } : link)),
  };
}
