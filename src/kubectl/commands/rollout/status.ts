// kubectl rollout status (models kubectl's polymorphichelpers/rollout_status.go).
import type { DaemonSet, Deployment, StatefulSet } from '../../../sim/api/generated/types.ts';
import type { ApiObject } from '../../../sim/api/meta.ts';
import type { Command } from '../../command.ts';
import { KubectlError } from '../../errors.ts';
import { FILE_FLAGS } from '../../files.ts';
import { flag } from '../../flags.ts';
import type { Task } from '../../program.ts';
import type { Item } from '../../resources.ts';
import { visit } from '../../selection.ts';
import type { Shell } from '../../shell.ts';
import { watchUntil } from '../../watch-until.ts';
import { printNoResources, requireResource } from './change.ts';

interface Progress {
  readonly text: string;
  readonly isDone?: boolean;
}

export const status: Command = {
  name: 'rollout status',
  about: 'Show the status of the rollout.',
  flags: [
    ...FILE_FLAGS,
    flag('selector', 'string', { short: 'l' }),
    flag('watch', 'bool', { short: 'w', initial: 'true' }),
    flag('revision', 'int', { initial: '0' }),
    flag('timeout', 'duration', { initial: '0s' }),
  ],
  *run(shell) {
    requireResource(shell);
    const revision = shell.flags.number('revision');
    if (revision < 0) throw new KubectlError(`revision must be a positive integer: ${revision}`);
    const count = yield* visit(shell, shell.words, { everything: true, latest: true, isTyped: true }, (item) => watch(shell, item));
    if (count === 0 && shell.errors.length === 0) printNoResources(shell);
  },
};

function* watch(shell: Shell, item: Item): Task {
  const {
    kind: { kind, group },
    name,
  } = item;
  const progressOf = group === 'apps' ? VIEWERS[kind] : undefined;
  if (!progressOf) throw new KubectlError(`no status viewer has been implemented for ${kind}${group === '' ? '' : `.${group}`}`);
  const timeoutUs = shell.flags.durationUs('timeout');
  const isDone = yield* watchUntil(shell, item, timeoutUs === 0 ? Infinity : shell.unixUs + timeoutUs, (event, object) => {
    if (event === 'DELETED') throw new KubectlError('object has been deleted');
    if (event !== 'ADDED' && event !== 'MODIFIED') return undefined;
    const progress = progressOf(object, name, shell.flags.number('revision'));
    shell.print(progress.text);
    return progress.isDone || !shell.flags.on('watch') ? true : undefined;
  });
  if (!isDone) throw new KubectlError('timed out waiting for the condition');
}

const VIEWERS: Readonly<Record<string, ((object: ApiObject, name: string, revision: number) => Progress) | undefined>> = {
  Deployment: deploymentProgress,
  DaemonSet: daemonSetProgress,
  StatefulSet: statefulSetProgress,
};

function deploymentProgress(object: ApiObject, name: string, revision: number): Progress {
  const {
    metadata,
    spec,
    status: {
      observedGeneration = 0,
      conditions = [],
      updatedReplicas: updated = 0,
      replicas: all = 0,
      availableReplicas: available = 0,
    } = {},
  } = object as unknown as Deployment & ApiObject;
  const running = Number(metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0);
  if (revision > 0 && revision !== running)
    throw new KubectlError(`desired revision (${revision}) is different from the running revision (${running})`);
  if ((metadata.generation ?? 0) > observedGeneration) return { text: 'Waiting for deployment spec update to be observed...' };
  const quoted = JSON.stringify(name);
  if (conditions.some(({ type, reason }) => type === 'Progressing' && reason === 'ProgressDeadlineExceeded'))
    throw new KubectlError(`deployment ${quoted} exceeded its progress deadline`);
  const wait = (what: string): Progress => ({ text: `Waiting for deployment ${quoted} rollout to finish: ${what}...` });
  const wanted = spec?.replicas ?? 0;
  if (updated < wanted) return wait(`${updated} out of ${wanted} new replicas have been updated`);
  if (all > updated) return wait(`${all - updated} old replicas are pending termination`);
  if (available < updated) return wait(`${available} of ${updated} updated replicas are available`);
  return { text: `deployment ${quoted} successfully rolled out`, isDone: true };
}

const ROLLING_UPDATE_ONLY = 'rollout status is only available for RollingUpdate strategy type';

function daemonSetProgress(object: ApiObject, name: string): Progress {
  const { metadata, spec, status: set } = object as unknown as DaemonSet & ApiObject;
  if (spec?.updateStrategy?.type !== 'RollingUpdate') throw new KubectlError(ROLLING_UPDATE_ONLY);
  if ((metadata.generation ?? 0) > (set?.observedGeneration ?? 0)) return { text: 'Waiting for daemon set spec update to be observed...' };
  const { updatedNumberScheduled: updated = 0, desiredNumberScheduled: wanted = 0, numberAvailable: available = 0 } = set ?? {};
  const quoted = JSON.stringify(name);
  if (updated < wanted)
    return { text: `Waiting for daemon set ${quoted} rollout to finish: ${updated} out of ${wanted} new pods have been updated...` };
  if (available < wanted)
    return { text: `Waiting for daemon set ${quoted} rollout to finish: ${available} of ${wanted} updated pods are available...` };
  return { text: `daemon set ${quoted} successfully rolled out`, isDone: true };
}

function statefulSetProgress(object: ApiObject): Progress {
  const { metadata, spec, status: set } = object as unknown as StatefulSet & ApiObject;
  if (spec?.updateStrategy?.type !== 'RollingUpdate') throw new KubectlError(ROLLING_UPDATE_ONLY);
  const {
    observedGeneration = 0,
    readyReplicas: ready = 0,
    updatedReplicas: updated = 0,
    currentReplicas: current = 0,
    updateRevision = '',
    currentRevision = '',
  } = set ?? {};
  if (observedGeneration === 0 || (metadata.generation ?? 0) > observedGeneration)
    return { text: 'Waiting for statefulset spec update to be observed...' };
  const wanted = spec.replicas ?? 0;
  if (ready < wanted) return { text: `Waiting for ${wanted - ready} pods to be ready...` };
  const { rollingUpdate } = spec.updateStrategy;
  if (rollingUpdate) {
    const moved = wanted - (rollingUpdate.partition ?? 0);
    if (updated < moved)
      return { text: `Waiting for partitioned roll out to finish: ${updated} out of ${moved} new pods have been updated...` };
    return { text: `partitioned roll out complete: ${updated} new pods have been updated...`, isDone: true };
  }
  if (updateRevision !== currentRevision)
    return { text: `waiting for statefulset rolling update to complete ${updated} pods at revision ${updateRevision}...` };
  return { text: `statefulset rolling update complete ${current} pods at revision ${currentRevision}...`, isDone: true };
}
