// The old way to undo a rollout: an annotation asks the controller to copy an earlier template back into the Deployment.
import type { Deployment, ReplicaSet } from '../../api/generated/types.ts';
import { DEPLOYMENTS } from '../../api/resources.ts';
import { updateRequest } from '../../client/requests.ts';
import { write } from '../writes.ts';
import { ROLLBACK_TO, pickAnnotations } from './annotations.ts';
import { latestRevisions, readRevision, revisionIn } from './history.ts';
import { TEMPLATE_HASH, sameTemplate } from './templates.ts';
import { report } from './sync-state.ts';
import type { Sync } from './sync-state.ts';

/** The revision that a rollback is requested to; 0 stands for the previous one. */
export function requestedRevision({ metadata }: Deployment): number | undefined {
  const revision = readRevision(metadata.annotations?.[ROLLBACK_TO] ?? '');
  return Number.isNaN(revision) ? undefined : revision;
}

const without = (members: Readonly<Record<string, string>> | undefined, key: string): Record<string, string> =>
  Object.fromEntries(Object.entries(members ?? {}).filter(([each]) => each !== key));

/** Copies the requested revision's template into the Deployment. The rollback annotation is removed even if that revision is not found. */
export function rollBack(sync: Sync, replicaSets: readonly ReplicaSet[]): void {
  const { deployment, steps } = sync;
  const { name } = deployment.metadata;
  const revision = requestedRevision(deployment) || (latestRevisions(replicaSets)[1] ?? 0);
  const target = replicaSets.find((each) => revision !== 0 && revisionIn(each) === revision);
  const isChange = target !== undefined && !sameTemplate(target.spec?.template, deployment.spec?.template);
  if (!target)
    report(
      sync,
      'Warning',
      'DeploymentRollbackRevisionNotFound',
      revision === 0 ? 'Unable to find last revision.' : 'Unable to find the revision to rollback to.',
    );
  else if (!isChange)
    report(
      sync,
      'Warning',
      'DeploymentRollbackTemplateUnchanged',
      `The rollback revision contains the same template as current deployment "${name}"`,
    );

  const next = isChange ? restored(deployment, target) : deployment;
  steps.action('rollBack', {});
  steps.write(
    write(
      'rollBack',
      updateRequest(DEPLOYMENTS, { ...next, metadata: { ...next.metadata, annotations: without(next.metadata.annotations, ROLLBACK_TO) } }),
    ),
  );
  if (isChange) report(sync, 'Normal', 'DeploymentRollback', `Rolled back deployment "${name}" to revision ${revision}`);
}

function restored(deployment: Deployment, from: ReplicaSet): Deployment {
  const { metadata, spec } = deployment;
  const { template } = from.spec ?? {};
  return {
    ...deployment,
    metadata: {
      ...metadata,
      annotations: { ...pickAnnotations('private', metadata.annotations), ...pickAnnotations('shared', from.metadata.annotations) },
    },
    spec: spec && {
      ...spec,
      template: { ...template, metadata: { ...template?.metadata, labels: without(template?.metadata?.labels, TEMPLATE_HASH) } },
    },
  };
}
