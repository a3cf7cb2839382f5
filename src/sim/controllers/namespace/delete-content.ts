// Deletes the objects of a namespace, one resource after another: with deletecollection, or one by one where that is unsupported. A final
// list shows which objects remain.
import type { Namespace, Pod } from '../../api/generated/types.ts';
import type { ApiObject, GroupVersionResource } from '../../api/meta.ts';
import { PODS } from '../../api/resources.ts';
import { NO_OPTIONS, deleteRequest, listRequest } from '../../client/requests.ts';
import { errorText, isSuccess } from '../api-errors.ts';
import type { Scope, Write, WriteResult } from '../controller.ts';
import { DEFINITIONS, RESOURCES, customResources } from '../discovery.ts';
import type { Steps } from '../steps.ts';
import { write } from '../writes.ts';
import { graceSecondsOf } from './remaining.ts';
import type { DeletionResult } from './remaining.ts';

type StageName = 'deleteAll' | 'enumerate' | 'deleteEach' | 'verify';

/** One round of requests. `ok` is the next stage after success, and `unsupported` after 404 or 405. Any other failure stops the stages. */
interface Stage {
  requests(gvr: GroupVersionResource, namespace: string, listed: readonly ApiObject[]): readonly Write[];
  readonly ok?: StageName;
  readonly unsupported?: StageName;
}

const OPTIONS = { kind: 'DeleteOptions', apiVersion: 'meta.k8s.io/v1', propagationPolicy: 'Background' };

const list: Stage['requests'] = (gvr, namespace) => [write('listContent', listRequest(gvr, namespace, NO_OPTIONS))];

const STAGES: Readonly<Record<StageName, Stage>> = {
  deleteAll: {
    requests: (gvr, namespace) => [write('deleteContent', { ...deleteRequest(gvr, namespace, '', OPTIONS), verb: 'deletecollection' })],
    ok: 'verify',
    unsupported: 'enumerate',
  },
  enumerate: { requests: list, ok: 'deleteEach' },
  deleteEach: {
    requests: (gvr, namespace, listed) =>
      listed.map(({ metadata: { name = '' } }) => write('deleteContent', deleteRequest(gvr, namespace, name, OPTIONS))),
    ok: 'verify',
    unsupported: 'verify',
  },
  verify: { requests: list },
};

const isUnsupported = ({ code }: WriteResult): boolean => code === 404 || code === 405;
const itemsOf = (answer: WriteResult | undefined): readonly ApiObject[] =>
  (answer?.body as { readonly items?: readonly ApiObject[] } | undefined)?.items ?? [];

function deleteResource(steps: Steps, gvr: GroupVersionResource, namespace: string): DeletionResult {
  let listed: readonly ApiObject[] = [];
  for (let name: StageName | undefined = 'deleteAll'; name;) {
    const stage: Stage = STAGES[name];
    const answers = steps.attemptAll(stage.requests(gvr, namespace, listed));
    const failure = answers.find((answer) => !isSuccess(answer) && !isUnsupported(answer));
    if (failure) return { gvr, remaining: [], error: errorText(failure) };
    listed = itemsOf(answers.find(isSuccess));
    name = answers.some(isUnsupported) ? stage.unsupported : stage.ok;
  }
  return { gvr, remaining: listed };
}

function resourcesBesidePods(scope: Scope): readonly GroupVersionResource[] {
  const custom = [...scope.informer(DEFINITIONS).objects.values()].flatMap((definition) => customResources(definition).slice(0, 1));
  return [...RESOURCES.filter(({ gvr }) => gvr.resource !== PODS.resource), ...custom]
    .filter((each) => each.namespaced)
    .map(({ gvr }) => gvr);
}

/** Deletes the pods first. Other resources wait while pods are seen to remain, because pods may depend on them, as on a NetworkPolicy. */
export function deleteContent(namespace: Namespace, steps: Steps, scope: Scope): readonly DeletionResult[] {
  const { name = '' } = namespace.metadata;
  const others = steps.remember(() => resourcesBesidePods(scope));
  const podList = steps.attempt(write('estimate', listRequest(PODS, name, NO_OPTIONS)));
  const graceSeconds = steps.remember(() => graceSecondsOf(itemsOf(podList) as readonly Pod[], namespace, scope.unixUs));
  const pods: DeletionResult = isSuccess(podList)
    ? { ...deleteResource(steps, PODS, name), graceSeconds }
    : { gvr: PODS, remaining: [], error: errorText(podList) };
  return pods.remaining.length > 0 ? [pods] : [pods, ...others.map((gvr) => deleteResource(steps, gvr, name))];
}
