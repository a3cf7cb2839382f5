// Marks the cards and links of the Apps view with the findings of their objects.
import { type Finding, lacksIngressController } from '#protocol/diagnosis.ts';
import type { Phrase } from '#protocol/index.ts';
import { commandFindings } from '../../diagnosis/access/command-findings.ts';
import type { Diagnosis } from '../../diagnosis/diagnosis.ts';
import { isWorkloadKind } from '../../reading/owners.ts';
import { builtInKindOf } from '../../reading/picture-kinds.ts';
import { phrase } from './cluster.ts';
import type { Graph } from './graph.ts';

/** A few words for the card at `key`, and the other ends of the broken links. */
interface Mark {
  readonly key: string;
  readonly problem: Phrase;
  readonly links: readonly string[];
}

function markOf(finding: Finding): Mark | undefined {
  const { subject, symptom, cause, fields, pods } = finding;
  const { key } = subject;
  const otherEnd = fields.at(-1)?.key ?? '';
  switch (cause?.code) {
    case 'targetPort':
      return { key, problem: phrase('wrongPort', cause.params), links: pods };
    case 'loopback':
      return { key, problem: phrase('loopbackPort', cause.params), links: pods };
    case 'selectorTooWide':
      return { key, problem: phrase('alsoSelects', cause.params), links: pods };
    case 'ingressPort':
      return { key, problem: phrase('unknownServicePort', { name: cause.params.service, port: cause.params.port }), links: [otherEnd] };
    case 'commandRefused':
      return { key: fields[0]?.key ?? key, problem: phrase('mayNot', cause.params), links: [] };
    case 'mountKey':
      return { key: otherEnd, problem: phrase('missingKey', { key: cause.params.entry }), links: [otherEnd] };
    default:
  }

  switch (symptom?.code) {
    case 'closedPort':
      return { key, problem: phrase('closedPort', symptom.params), links: pods };
    case 'portName':
      return { key, problem: phrase('unknownPortName', symptom.params), links: pods };
    case 'ingressUntaken':
      return { key, problem: phrase(lacksIngressController(finding) ? 'noController' : 'untaken'), links: [] };
    case 'missingKey':
      return { key: otherEnd, problem: phrase('missingKey', { key: symptom.params.entry }), links: [otherEnd] };
    case 'initRunning':
      return {
        key,
        problem:
          cause && 'host' in cause.params ? phrase('waitsForHost', { host: cause.params.host }) : phrase('waitsForInit', symptom.params),
        links: [],
      };
    case 'claimNoClass':
    case 'claimNoVolume':
      return { key, problem: phrase('noVolume'), links: [] };
    case 'quota':
    case 'quotaNeedsResources':
    case 'createRefused':
      return { key, problem: phrase('text', { text: symptom.message ?? '' }), links: [] };
    default:
      return undefined;
  }
}

function markFinding(graph: Graph, finding: Finding): void {
  const mark = markOf(finding);
  if (mark) graph.update(mark.key, { problem: mark.problem });
  for (const to of mark?.links ?? []) graph.breakLink(finding.subject.key, to);

  // The references to an object at fault, such as from a workload to its unbound claim.
  for (const from of [...finding.affected.map(({ key }) => key), ...finding.pods]) graph.breakLink(from, finding.subject.key, 'uses');
}

export function markProblems(graph: Graph, diagnosis: Diagnosis): void {
  for (const stored of graph.shown) {
    const { object, key } = stored;
    const role = graph.objects.get(key)?.role;
    const owner = graph.cluster.controller(stored)?.object;
    const isTopWorkload = isWorkloadKind(builtInKindOf(object)) && !(owner && isWorkloadKind(owner.kind));
    if (!isTopWorkload && role !== 'service' && role !== 'entry' && role !== 'binding') continue;

    const findings = isTopWorkload ? [...diagnosis.failuresOf(object), ...commandFindings(diagnosis, object)] : diagnosis.of(object);
    for (const finding of findings) if (finding.verdict === 'problem' || lacksIngressController(finding)) markFinding(graph, finding);
  }
}
