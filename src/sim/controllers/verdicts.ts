// Drives a controller that only passes a verdict on one object. A verdict may first ask the API server, and is then passed again.
import type { ApiObject } from '../api/meta.ts';
import { errorText, isNotFound, isSuccess } from './api-errors.ts';
import type { Controller, Round, Scope, Write, WriteResult } from './controller.ts';
import { END, onlyResult } from './writes.ts';

export interface Verdict extends Round<never> {
  /** A request after whose success the object is judged again. */
  readonly ask?: Write;
  /** A request that ends the sync. */
  readonly send?: Write;
}

interface Progress {
  /** As it was cached when the sync began. */
  readonly object: ApiObject;
  readonly isAsking: boolean;
}
export type JudgingController = Controller<undefined, Progress>;

interface Judge<T> {
  /** The informer of the judged objects. */
  readonly of: string;
  verdict(object: T, scope: Scope, answer?: WriteResult): Verdict;
  /** The request to which NotFound is as good as success, by purpose. It ends the sync. */
  readonly mayBeGone?: string;
  /** Words a failed request, if the server's message is not enough. */
  failure?(object: T, answer: WriteResult): Round<never>;
}

export function judging<T extends ApiObject>(judge: Judge<T>): Pick<JudgingController, 'reconcile' | 'proceed'> {
  const roundFor = (object: ApiObject, scope: Scope, answer?: WriteResult): Round<Progress> => {
    const { ask, send = ask, ...round } = judge.verdict(object as T, scope, answer);
    return send ? { ...round, writes: [send], progress: { object, isAsking: send === ask } } : round;
  };
  return {
    reconcile(key, _state, scope) {
      const object = scope.informer(judge.of).get(key);
      return object ? roundFor(object, scope) : END;
    },
    proceed(_key, { object, isAsking }, results, _state, scope) {
      const answer = onlyResult(results);
      if (isSuccess(answer)) return isAsking ? roundFor(object, scope, answer) : END;
      if (isNotFound(answer) && answer.write.purpose === judge.mayBeGone) return END;
      return judge.failure?.(object as T, answer) ?? { error: errorText(answer) };
    },
  };
}
