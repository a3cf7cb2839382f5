// Picks the finding that the Scheduling view shows in place of a decision that went well.
import type { Finding } from '#protocol/diagnosis.ts';

/** A problem of a node, such as a blocked drain, is seen on the board, and so is a quota's refusal. A pod without a node has a decision. */
export type PresentProblem = { readonly type: 'node'; readonly finding: Finding } | { readonly type: 'pending'; readonly pod: string };

const POD_PREFIX = 'pods/';

const concernsNode = ({ subject, affected }: Finding): boolean => [subject, ...affected].some(({ kind }) => kind === 'Node');

/** `waitingPods` are the pods (`namespace/name`) that have no node. A node comes first, because it is often why they wait. */
export function presentProblem(findings: readonly Finding[], waitingPods: readonly string[]): PresentProblem | undefined {
  const problems = findings.filter(({ verdict }) => verdict === 'problem');
  const finding = problems.find(concernsNode);
  if (finding) return { type: 'node', finding };

  const troubled = new Set(problems.flatMap(({ pods }) => pods));
  const pod = waitingPods.find((key) => troubled.has(POD_PREFIX + key));
  if (pod !== undefined) return { type: 'pending', pod };

  // The scheduler never sees a pod that a quota refuses.
  const refusal = problems.find(({ symptom }) => symptom?.code === 'quota');
  return refusal && { type: 'node', finding: refusal };
}
