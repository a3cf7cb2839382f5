// One sync of a DaemonSet: record its template, carry out the placement and the rolling update, trim the history, and report the status.
import type { Pod } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { PODS } from '../../api/resources.ts';
import { selectorOf } from '../../api/selectors.ts';
import { createRequest, deleteRequest } from '../../client/requests.ts';
import { errorText, isNamespaceTerminating, isNotFound, isSuccess } from '../api-errors.ts';
import type { PlanExplanation } from '../controller.ts';
import { SyncError } from '../steps.ts';
import type { Action, Outcome, Steps } from '../steps.ts';
import { write } from '../writes.ts';
import { recordTemplate, trimHistory } from './revisions.ts';
import { planPlacement } from './placement.ts';
import { planRollingUpdate } from './rolling-update.ts';
import type { PodChanges } from './rolling-update.ts';
import { publishStatus } from './status.ts';
import { daemonOf } from './daemon.ts';
import { readPodsByNode } from './context.ts';
import type { SyncHost, SyncInput, SyncContext } from './context.ts';

/** The most creations, and the most deletions, of one plan. */
const MAX_REQUESTS = 250;

export function explainDaemonSet({ key, set: { status } }: SyncInput, actions: readonly Action[]): PlanExplanation {
  const observed = {
    current: status?.currentNumberScheduled ?? 0,
    ready: status?.numberReady ?? 0,
    updated: status?.updatedNumberScheduled ?? 0,
  };
  return {
    about: 'plan',
    controller: 'daemonset-controller',
    key,
    observed,
    desired: { nodes: status?.desiredNumberScheduled ?? 0 },
    actions,
  };
}

export function syncDaemonSet(input: SyncInput, steps: Steps, host: SyncHost): Outcome {
  const context: SyncContext = { ...input, steps, host };
  const { set } = input;
  const selectsAll = selectorOf(set.spec?.selector).requirements.length === 0;
  if (selectsAll) report(context, 'Warning', 'SelectingAll', 'This daemon set is selecting all pods. A non-empty selector is required.');
  if (selectsAll || set.metadata.deletionTimestamp !== undefined) return {};

  const { hash, history } = recordTemplate(context);
  const areExpectationsSatisfied = (): boolean => steps.remember(() => host.satisfied());
  const mayAct = areExpectationsSatisfied();
  let waitsUs: readonly number[] = [];
  const podFailure = catchSyncError(() => {
    if (!mayAct) return steps.action('waitForCache', {});
    const plan = planPlacement(context, hash, readPodsByNode(context));
    ({ waitsUs } = plan);
    carryOut(context, hash, plan, 'excess');
    if (set.spec?.updateStrategy?.type === 'RollingUpdate' && areExpectationsSatisfied())
      carryOut(context, hash, planRollingUpdate({ ...input, hash, byNode: readPodsByNode(context) }), 'update');
    return trimHistory(context, history);
  });
  const byNode = readPodsByNode(context);
  const statusFailure = catchSyncError(() => {
    const recountUs = publishStatus(context, byNode, hash, mayAct);
    if (recountUs !== undefined) waitsUs = [...waitsUs, recountUs];
  });
  const failure = podFailure ?? statusFailure;
  if (failure) throw failure;
  return waitsUs.length > 0 ? { requeueAfterUs: Math.min(...waitsUs) } : {};
}

function catchSyncError(part: () => void): SyncError | undefined {
  try {
    part();
    return undefined;
  } catch (thrown) {
    if (thrown instanceof SyncError) return thrown;
    throw thrown;
  }
}

function report({ set, steps }: SyncContext, type: 'Normal' | 'Warning', reason: string, message: string): void {
  steps.event({ about: set, type, reason, message });
}

/** The real controller starts a goroutine for each request of a batch, and Go runs the last one first. */
const inSendingOrder = <T>(batch: readonly T[]): readonly T[] => [...batch.slice(-1), ...batch.slice(0, -1)];

function carryOut(context: SyncContext, hash: string, plan: PodChanges, why: string): void {
  const nodes = plan.nodes.slice(0, MAX_REQUESTS);
  const pods = plan.pods.slice(0, MAX_REQUESTS);
  context.steps.once(() => context.host.expect(nodes.length, pods.map(keyOf)));
  const errors = new Set([...createPods(context, hash, nodes, 1), ...deletePods(context, inSendingOrder(pods), why)]);
  if (errors.size > 0) throw new SyncError([...errors].join(', '));
}

/** Sends one batch, and if all goes well the rest in batches of twice the size. Returns the errors. */
function createPods(context: SyncContext, hash: string, nodes: readonly string[], batchSize: number): readonly string[] {
  const { set, steps, host } = context;
  const batch = inSendingOrder(nodes.slice(0, batchSize));
  const rest = nodes.slice(batchSize);
  for (const node of batch) steps.action('createPod', { node });
  const answers = steps.attemptAll(
    batch.map((node) => write('createPod', createRequest(PODS, daemonOf(set).newPodFor(node, hash), set.metadata.namespace ?? ''))),
  );
  const errors: string[] = [];
  for (const answer of answers) {
    if (isSuccess(answer)) {
      host.wrote('pods', answer.body);
      report(context, 'Normal', 'SuccessfulCreate', `Created pod: ${answer.body.metadata.name}`);
    } else if (!isNamespaceTerminating(answer)) {
      errors.push(errorText(answer));
      report(context, 'Warning', 'FailedCreate', `Error creating: ${errorText(answer)}`);
    }
  }
  if (errors.length > 0) steps.once(() => host.notCreated(errors.length + rest.length));
  return errors.length === 0 && rest.length > 0 ? createPods(context, hash, rest, 2 * batchSize) : errors;
}

/** Returns the errors. */
function deletePods(context: SyncContext, pods: readonly Pod[], why: string): readonly string[] {
  const { steps, host } = context;
  for (const { metadata } of pods) steps.action('deletePod', { pod: metadata.name ?? '', why });
  const answers = steps.attemptAll(
    pods.map(({ metadata: { namespace = '', name = '' } }) => write('deletePod', deleteRequest(PODS, namespace, name))),
  );
  return answers.flatMap((answer, at) => {
    const pod = pods[at] as Pod;
    if (isSuccess(answer)) report(context, 'Normal', 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`);
    else steps.once(() => host.notDeleted(keyOf(pod)));
    if (isSuccess(answer) || isNotFound(answer)) return [];
    report(context, 'Warning', 'FailedDelete', `Error deleting: ${errorText(answer)}`);
    return [`unable to delete pods: ${errorText(answer)}`];
  });
}
