// Runs a controller that keeps no state and decides about one object at a time. A decision may need a request first, and is then made again
// with the response.
import type { ApiObject } from '../api/meta.ts';
import { errorText, isNotFound, isSuccess } from './api-errors.ts';
import type { Controller, Round, Scope, Write, WriteResult } from './controller.ts';
import { END, onlyResult } from './writes.ts';

export interface Decision extends Round<never> {
  /** A request after whose success `decide` is called again. */
  readonly request?: Write;
  /** A request that ends the sync. */
  readonly lastRequest?: Write;
}

interface Progress {
  /** As it was cached when the sync began. */
  readonly object: ApiObject;
  readonly decidesAgain: boolean;
}
export type StatelessController = Controller<undefined, Progress>;

interface Rules<T> {
  /** The informer of the objects to sync. */
  readonly informer: string;
  decide(object: T, scope: Scope, answer?: WriteResult): Decision;
  /** The purpose of the request for which NotFound ends the sync without an error. */
  readonly ignoreNotFoundFor?: string;
  /** Reports a failed request, if the server's message is not enough. */
  failure?(object: T, answer: WriteResult): Round<never>;
}

export function statelessSync<T extends ApiObject>(rules: Rules<T>): Pick<StatelessController, 'reconcile' | 'proceed'> {
  const roundFor = (object: ApiObject, scope: Scope, answer?: WriteResult): Round<Progress> => {
    const { request, lastRequest, ...round } = rules.decide(object as T, scope, answer);
    const next = lastRequest ?? request;
    return next ? { ...round, writes: [next], progress: { object, decidesAgain: next === request } } : round;
  };
  return {
    reconcile(key, _state, scope) {
      const object = scope.informer(rules.informer).get(key);
      return object ? roundFor(object, scope) : END;
    },
    proceed(_key, { object, decidesAgain }, results, _state, scope) {
      const answer = onlyResult(results);
      if (isSuccess(answer)) return decidesAgain ? roundFor(object, scope, answer) : END;
      if (isNotFound(answer) && answer.write.purpose === rules.ignoreNotFoundFor) return END;
      return rules.failure?.(object as T, answer) ?? { error: errorText(answer) };
    },
  };
}
