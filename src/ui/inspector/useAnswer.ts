import { useEffect, useRef, useState } from 'react';
import { useWorld, world } from '../../state/store.ts';
import type { Answer, Query } from '../../protocol/index.ts';

type AnswerOf<T extends Answer['type']> = Extract<Answer, { readonly type: T }>;
/** While playing, asking at every beat would slow the world: this often is enough to read. */
const PLAYING_MS = 400;

/**
 * The answer to a question, asked again whenever the playhead moves. `undefined` until the first answer;
 * `lasting` keeps the answer to the question before until then.
 */
export function useAnswer<T extends Answer['type']>(query: Query & { readonly type: T }, lasting = false): AnswerOf<T> | undefined {
  const position = useWorld((state) => state.model.position);
  const playing = useWorld((state) => state.playing);
  const ready = useWorld((state) => state.status === 'ready');
  const [answer, setAnswer] = useState<{ readonly id: string; readonly answer: AnswerOf<T> }>();
  const id = JSON.stringify(query);
  const last = useRef({ id: '', askedMs: 0 });
  useEffect(() => {
    if (!ready) return undefined;
    // From its text, because callers make a new object at each render.
    const asked = JSON.parse(id) as Query & { readonly type: T };
    const ask = (): void => {
      last.current = { id, askedMs: performance.now() };
      // The worker answers in order, so what comes last is the newest; playing on makes no answer worthless.
      world.query<T>(asked).then(
        (next) => setAnswer({ id, answer: next }),
        () => undefined,
      );
    };
    const again = playing && last.current.id === id;
    const timer = setTimeout(ask, again ? last.current.askedMs + PLAYING_MS - performance.now() : 0);
    return () => clearTimeout(timer);
  }, [id, position, playing, ready]);
  return lasting || answer?.id === id ? answer?.answer : undefined;
}
