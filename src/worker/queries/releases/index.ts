// Answers the queries about Helm's releases. A revision is traced when it is first asked for, and never during the command.
import { groupBy } from '#lib/base/group-by.ts';
import { compare } from '#lib/base/order.ts';
import { CURRENT_HELM } from '#workstation/helm/current-behavior.ts';
import type { Release } from '#workstation/helm/release/release.ts';
import { releasesIn } from '#workstation/helm/release/storage.ts';
import { checkChart } from '#workstation/helm/trace/check.ts';
import { fieldOrigins } from '#workstation/helm/trace/field-origins.ts';
import { revisionSummary } from '#workstation/helm/trace/history.ts';
import { recipeOf, traceRevision } from '#workstation/helm/trace/revision.ts';
import type { Deployment, ReleaseRecord } from '#workstation/helm/trace/revision.ts';
import { KUBECTL } from '#workstation/kubectl/messages.ts';
import type { FieldName } from '#protocol/diagnosis.ts';
import type { Recipe, ReleaseAnswer, ReleaseName, ReleaseOrigin, ReleaseQuery } from '#protocol/releases.ts';
import type { ReleaseSummary, RevisionSummary, RevisionTrace } from '#protocol/releases.ts';
import type { Secret } from '#sim/api/generated/types.ts';
import type { KubectlState } from '#workstation/actor.ts';
import type { ClusterReader } from '../../reading/cluster-reader.ts';
import { kubernetesOf } from '#lib/kubernetes/version.ts';
import { optionsOf } from '../../reading/behavior-rules.ts';

/** A Secret never changes, so whatever follows from it is computed once. */
interface Revision {
  readonly release: Release;
  summary?: RevisionSummary;
  recipe?: Recipe;
  trace?: RevisionTrace;
}

const decoded = new WeakMap<Secret, readonly Revision[]>();

function revisionsIn(secret: Secret): readonly Revision[] {
  const revisions = decoded.get(secret) ?? releasesIn(secret).map((release) => ({ release }));
  decoded.set(secret, revisions);
  return revisions;
}

const releaseKey = ({ namespace, name }: ReleaseName): string => `${namespace}/${name}`;

/** Lists the revisions of each release, oldest first. */
function revisionsByRelease(cluster: ClusterReader): ReadonlyMap<string, readonly Revision[]> {
  const secrets = (cluster.listAll('secrets') as readonly Secret[]).filter(({ metadata }) => metadata.labels?.['owner'] === 'helm');
  const revisions = secrets.flatMap(revisionsIn).sort((a, b) => a.release.version - b.release.version);
  return groupBy(revisions, ({ release }) => releaseKey(release));
}

function recordOf({ kernel }: ClusterReader, revisions: readonly Revision[]): ReleaseRecord {
  const runs = kernel.isRunning(KUBECTL) ? [...(kernel.stateOf(KUBECTL) as KubectlState).runs.values()] : [];
  const deployments = runs
    .filter(({ command: { program, args } }) => program === 'helm' && (args.includes('install') || args.includes('upgrade')))
    .map(({ command, startUs, helmBehavior }): Deployment => ({ line: command, startUs, behavior: { ...CURRENT_HELM, ...helmBehavior } }));
  return { revisions: revisions.map(({ release }) => release), deployments, kubernetes: kubernetesOf(optionsOf({ kernel })) };
}

function summaryOf(cluster: ClusterReader, revisions: readonly Revision[]): ReleaseSummary {
  const newest = revisions.at(-1) as Revision;
  const { namespace, name } = newest.release;
  return {
    namespace,
    name,
    revisions: revisions.map((each, index) => (each.summary ??= revisionSummary(each.release, revisions[index - 1]?.release))),
    recipe: (newest.recipe ??= recipeOf(recordOf(cluster, revisions), newest.release)),
  };
}

function traceOf(cluster: ClusterReader, revisions: readonly Revision[], revision: Revision): RevisionTrace {
  return (revision.trace ??= traceRevision(recordOf(cluster, revisions), revision.release));
}

export function releaseAnswer(cluster: ClusterReader, query: ReleaseQuery): ReleaseAnswer {
  if (query.type === 'chartCheck') return { type: 'chartCheck', problems: checkChart(query) };

  const byRelease = revisionsByRelease(cluster);
  if (query.type === 'releases') {
    const releases = [...byRelease.values()].map((revisions) => summaryOf(cluster, revisions));
    const changedAt = ({ revisions }: ReleaseSummary): string => revisions.at(-1)?.deployedAt ?? '';
    return { type: 'releases', releases: releases.sort((a, b) => compare(changedAt(b), changedAt(a))) };
  }

  const revisions = byRelease.get(releaseKey(query)) ?? [];
  const revision = revisions.find(({ release }) => release.version === query.revision);
  return { type: 'releaseTrace', trace: revision && traceOf(cluster, revisions, revision) };
}

/** Follows a field to the values or the template of its release's newest revision. */
export function releaseOrigins(
  cluster: ClusterReader,
  release: ReleaseName,
  field: FieldName,
  fix?: string | number,
): readonly ReleaseOrigin[] {
  const revisions = revisionsByRelease(cluster).get(releaseKey(release)) ?? [];
  const newest = revisions.at(-1);
  if (!newest) return [];
  return fieldOrigins(traceOf(cluster, revisions, newest), field, fix).map((origin) => ({
    ...origin,
    release,
    revision: newest.release.version,
  }));
}
