// A template's view of the cluster. A template cannot wait for the API server, so a chart is rendered again after each answer.
import { fail } from '#lib/go/template/errors.ts';
import type { Value } from '#lib/go/template/data.ts';
import type { JsonObject } from '#lib/base/json.ts';
import { KubectlError } from '#workstation/kubectl/errors.ts';
import type { Task } from '#workstation/kubectl/program.ts';
import { customKinds, objectsIn } from '#workstation/kubectl/resources.ts';
import { attempt } from '#workstation/kubectl/shell.ts';
import type { Shell } from '#workstation/kubectl/shell.ts';
import { gvrOf } from '#sim/api/kind.ts';
import { allKinds } from '#sim/api/kinds/index.ts';
import { apiVersionOf } from '#sim/api/meta.ts';
import { getRequest, listRequest } from '#sim/client/requests.ts';
import { deepCopy } from '../functions/dicts.ts';
import { LimitError } from '../limits.ts';
import { findKind } from '../release/objects.ts';
import type { KubernetesVersion } from '#lib/kubernetes/version.ts';

export interface Lookup {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace: string;
  /** Empty for a list. */
  readonly name: string;
}

export interface ClusterFacts {
  readonly kubernetes: KubernetesVersion;
  readonly hasApi: (api: string) => boolean;
  /** Returns an empty map for a missing object. Throws CallError. */
  readonly lookup: (wanted: Lookup) => Value;
}

export const BUILT_IN_APIS = [...new Set(allKinds.map(({ group, version }) => apiVersionOf(group, version)))];

/** For `helm template` and `helm lint`, which ask no cluster. */
export function noCluster(kubernetes: KubernetesVersion): ClusterFacts {
  return { kubernetes: { ...kubernetes, patch: 0 }, hasApi: (api) => BUILT_IN_APIS.includes(api), lookup: () => ({}) };
}

const MAX_QUESTIONS = 100;

/** Ends a rendering that needs an answer from the API server. */
class Question extends Error {
  readonly ask: () => Task<unknown>;

  constructor(ask: () => Task<unknown>) {
    super();
    this.ask = ask;
  }
}

/** Returns the object or list, or the message of an error. */
function* lookUp(shell: Shell, { apiVersion, kind: kindName, namespace, name }: Lookup): Task<JsonObject | string> {
  const kind = yield* findKind(shell, apiVersion, kindName);
  if (!kind) return 'unable to get apiresource from unstructured: the server could not find the requested resource';

  const scope = kind.namespaced ? namespace : '';
  const found = yield* attempt<JsonObject>(shell, name === '' ? listRequest(gvrOf(kind), scope, {}) : getRequest(gvrOf(kind), scope, name));
  if (found instanceof KubectlError) return found.status?.code === 404 ? {} : found.message;
  return name === ''
    ? { ...found, items: objectsIn(found, kind) as readonly object[] as JsonObject[] }
    : { ...found, apiVersion, kind: kindName };
}

/** Calls `render` until it asks nothing new. */
export function* withClusterFacts<T>(shell: Shell, render: (cluster: ClusterFacts) => T): Task<T> {
  const answers = new Map<string, JsonObject | string>();

  function hasApi(api: string): boolean {
    const isServed = [...allKinds, ...(shell.custom ?? [])].some(({ group, version, kind }) =>
      [apiVersionOf(group, version), `${apiVersionOf(group, version)}/${kind}`].includes(api),
    );
    if (!isServed && !shell.custom) throw new Question(() => customKinds(shell));
    return isServed;
  }

  function* remember(key: string, wanted: Lookup): Task {
    answers.set(key, yield* lookUp(shell, wanted));
  }

  function lookup(wanted: Lookup): Value {
    const key = JSON.stringify(wanted);
    const answer = answers.get(key);
    if (answer === undefined) throw new Question(() => remember(key, wanted));
    return typeof answer === 'string' ? fail(answer) : deepCopy(answer);
  }

  for (let asked = 0; asked <= MAX_QUESTIONS; asked++) {
    try {
      return render({ kubernetes: shell.kubernetes, hasApi, lookup });
    } catch (error) {
      if (!(error instanceof Question)) throw error;
      yield* error.ask();
    }
  }
  throw new LimitError(`Wheelhouse stops a chart after ${MAX_QUESTIONS} lookups.`);
}
