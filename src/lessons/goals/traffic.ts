// Goal: visitors send requests to a Service or an Ingress, at some rate and with some number of failures.
import * as z from 'zod';
import { oneOf, someOf, word } from '../format/fields.ts';
import { defineGoal } from './kind.ts';

const range = z.strictObject({ min: z.number().optional(), max: z.number().optional() }).superRefine(someOf('min', 'max'));

const isWithin = (value: number, { min = -Infinity, max = Infinity }: z.output<typeof range> = {}): boolean => value >= min && value <= max;

export const traffic = defineGoal({
  schema: z
    .strictObject({
      service: word.optional(),
      ingress: word.optional(),
      namespace: word.default('default'),
      rate: range.default({ min: 1 }).describe('Requests per second; at least 1 unless given.'),
      failed: range.optional().describe('The number of requests that failed in the last `seconds`.'),
      seconds: z.int().min(1).max(900).default(30),
    })
    .superRefine(oneOf('service', 'ingress'))
    .describe('A Visitors card is attached to this Service or Ingress.'),
  queries: () => [{ type: 'traffic' }],
  holds({ service, ingress, namespace, rate, failed, seconds }, { answers: [answer] }) {
    if (answer?.type !== 'traffic') return false;
    const key = service === undefined ? `ingresses.networking.k8s.io/${namespace}/${ingress}` : `services/${namespace}/${service}`;
    const visitors = answer.visitors.find(({ target }) => target === key);
    const recent = visitors?.seconds.filter(({ second }) => second >= answer.nowUs / 1e6 - seconds) ?? [];
    const failures = recent.reduce((sum, each) => sum + each.failed, 0);
    return visitors !== undefined && isWithin(visitors.rate, rate) && isWithin(failures, failed);
  },
});
