import type { SpecOf } from '../format/condition-schemas.ts';
import { type Observation, excerpt } from './observation.ts';
import { defineGoal } from './kind.ts';

export const request = defineGoal<SpecOf<'request'>>({
  finding(_spec, { inputs }): Observation {
    const last = inputs.flatMap(({ input }) => (input.type === 'request' && !input.client ? input.http : [])).at(-1);
    return last ? { code: 'otherRequest', params: { method: last.method, url: excerpt(last.url) } } : { code: 'noRequest' };
  },
  holds: ({ method, url, user }, { inputs, matcher }) =>
    inputs.some(({ input }) => {
      if (input.type !== 'request' || input.client) return false;
      const { http } = input;
      const sender = http.credentials.token === '' ? 'system:anonymous' : http.credentials.user;
      return (method ?? http.method) === http.method && (user ?? sender) === sender && matcher.satisfies(http.url, { matches: url });
    }),
});
