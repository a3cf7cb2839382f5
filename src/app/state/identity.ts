// Gives each workload one of the identity colours in tokens.css, the same in every view, chart and caption.

import { isBuiltInWorkload } from '#lib/kubernetes/workload.ts';
import type { PodSummary } from '#protocol/index.ts';

const COLOURS = 6;
/** The colours of the session's workloads. */
let ordered: ReadonlyMap<string, number> = new Map();
/** The colours of workloads that no session has created, such as those of a real cluster. */
const assigned = new Map<string, number>();
/** The application whose colour a bare pod takes, both as `namespace/name`. */
const applications = new Map<string, string>();

/**
 * Returns the value for a `data-identity` attribute, which sets `--identity`, `--identity-text` and `--identity-soft`.
 * Workloads get the colours in the order of their creation and keep them, so the first six all differ.
 * @param workload `namespace/name`, from `workloadOf`
 */
export function identityOf(workload: string): number {
  // Built-in workloads share the last colour, so that they do not use up the first ones.
  if (isBuiltInWorkload(workload)) return COLOURS - 1;

  const application = applications.get(workload) ?? workload;
  const known = ordered.get(application) ?? assigned.get(application);
  if (known !== undefined) return known;

  const colour = (ordered.size + assigned.size) % COLOURS;
  assigned.set(application, colour);
  return colour;
}

/** The site that the student builds in the course has the same colour in every lesson and explainer. */
const SITE = 'default/site';

/** Takes the session's workloads, in the order of their creation. */
export function orderIdentities(workloads: readonly string[]): void {
  const siteFirst = workloads.toSorted((a, b) => Number(b === SITE) - Number(a === SITE));
  ordered = new Map(siteFirst.map((workload, index) => [workload, index % COLOURS]));
  assigned.clear();
}

/** Makes bare pods with the same `app` label share a colour. */
export function shareIdentities(pods: readonly Pick<PodSummary, 'namespace' | 'workload' | 'app'>[]): void {
  for (const { namespace, workload, app } of pods) {
    if (app) applications.set(workload, `${namespace}/${app}`);
    else applications.delete(workload);
  }
}

/** Frees the colours of a namespace's workloads. */
export function releaseIdentities(namespace: string): void {
  for (const workload of assigned.keys()) if (workload.startsWith(`${namespace}/`)) assigned.delete(workload);
}
