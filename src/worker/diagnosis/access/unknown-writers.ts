// A missing object is no mistake if a program that is not simulated has been given the right to make it, as a Job that creates a
// certificate's Secret has, or a database that labels its own pods as primary and replica.
import type { Finding } from '#protocol/diagnosis.ts';
import type { Symptom } from '#protocol/symptoms.ts';
import type { PolicyRule } from '#sim/api/generated/types.ts';
import { programLabel } from '../../reading/assumptions.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { unknownClientsIn } from '../../reading/unknown-clients.ts';
import { isSlip, missingObject } from '../skipped-steps.ts';

interface Write {
  readonly resources: readonly string[];
  readonly verbs: readonly string[];
}

const POD_WRITES: readonly Write[] = [
  { resources: ['pods'], verbs: ['patch', 'update'] },
  { resources: ['pods', 'deployments', 'statefulsets', 'daemonsets'], verbs: ['create'] },
];

/** Lists the requests of which any could end a symptom. */
function writesThatEnd(symptom: Symptom | undefined): readonly Write[] {
  switch (symptom?.code) {
    case 'selectsNothing':
      return POD_WRITES;
    case 'missingObject':
    case 'missingKey': {
      const resources = [symptom.params.kind === 'Secret' ? 'secrets' : 'configmaps'];
      return [{ resources, verbs: symptom.code === 'missingKey' ? ['patch', 'update'] : ['create'] }];
    }
    default:
      return [];
  }
}

/** A rule has to name the resource. A role for everything, such as cluster-admin, says nothing about what its program does. */
function isMeantFor(rule: PolicyRule, { resources, verbs }: Write): boolean {
  return resources.some((resource) => rule.resources?.includes(resource)) && [...verbs, '*'].some((verb) => rule.verbs.includes(verb));
}

export function withUnknownWriter(cluster: ClusterReader, finding: Finding): Finding {
  const { verdict, subject, symptom } = finding;
  const writes = writesThatEnd(symptom);
  if (verdict !== 'problem' || writes.length === 0 || isSlip(finding)) return finding;

  const mayWrite = (rule: PolicyRule): boolean => writes.some((write) => isMeantFor(rule, write));
  const writer = unknownClientsIn(cluster, subject.namespace).find(({ role }) => role.rules?.some(mayWrite));
  const missing = missingObject(finding);
  if (!writer || missing === undefined) return finding;

  const params = { program: programLabel(writer.program), missing };
  const cause = { code: 'unsimulatedWriter', params, kind: subject.kind, name: subject.name } as const;
  return { ...finding, verdict: 'notSimulated', cause, isUnexplained: false };
}
