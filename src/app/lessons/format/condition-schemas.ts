// The fields of each kind of goal. The code in goals/ imports only their types, so that judging a goal does not download zod.
import * as z from 'zod';
import { METHODS } from '#app/scenes/explorers/http.ts';
import { PROJECT_CHECKS } from '#protocol/review.ts';
import { TRIAL_KINDS } from '#protocol/trials.ts';
import { command, fault as faultAction, matchFields, oneOf, onlyWith, pattern, quantity, scalar, someOf, word } from './fields.ts';

const bounds = { min: z.number().optional(), max: z.number().optional() };
const range = z.strictObject(bounds).superRefine(someOf('min', 'max'));

const ofEach = z.boolean().optional().describe('Every item of `[*]` must meet it, and not just one. `containers` then includes sidecars.');

const fieldCondition = z.union([
  scalar,
  z
    .strictObject({
      ...matchFields,
      ...bounds,
      not: scalar.optional(),
      exists: z.boolean().optional(),
      quantity: quantity.optional(),
      each: ofEach,
    })
    .superRefine(someOf('equals', 'contains', 'matches', 'min', 'max', 'not', 'exists', 'quantity')),
]);

const objects = z.strictObject({
  kind: z
    .string()
    .regex(/^[A-Za-z][\w.,-]{0,200}$/, 'name')
    .describe('As for kubectl get: pods, deployment, hpa.'),
  name: word.optional(),
  namespace: word.optional().describe('"default" unless given; "*" for all.'),
  selector: word.optional().describe('A label selector, such as app=web.'),
  where: z.record(word, fieldCondition).optional().describe('Conditions by field, such as status.conditions[type=Ready].status.'),
  count: z
    .union([z.int().min(0), range])
    .optional()
    .describe('How many objects satisfy the conditions; at least one unless given.'),
  every: z.boolean().optional().describe('No selected object may fail the conditions.'),
});

const output = z
  .strictObject({ of: command, ...matchFields, exitCode: z.int().optional() })
  .superRefine(someOf('equals', 'contains', 'matches', 'exitCode'))
  .describe('What a command prints in a throwaway copy of the cluster.');

const ran = z
  .strictObject({
    command: pattern,
    output: z.strictObject(matchFields).optional(),
    exitCode: z.int().optional(),
    since: pattern.optional().describe('Only the commands after the last successful one with this pattern count.'),
  })
  .describe('The student has run a command during this task, in the terminal or in a shell on a node or in a container.');

const visited = z
  .strictObject({ url: pattern, page: z.strictObject(matchFields).optional().describe('Without it, a failed visit counts too.') })
  .describe('The browser shows this address, which the student has opened or reloaded during this task.');

const request = z
  .strictObject({ method: z.enum(METHODS).optional(), url: pattern, user: word.optional() })
  .describe('The student has sent a request from the API explorer during this task.');

const FAULT_TYPES = faultAction.options.flatMap(({ shape: { type } }): readonly string[] =>
  'options' in type ? type.options : [type.value],
);

const optionalWord = word.optional();

const fault = z
  .strictObject({
    type: z.enum(FAULT_TYPES),
    node: optionalWord,
    component: optionalWord,
    namespace: optionalWord,
    pod: optionalWord,
    container: optionalWord,
    image: optionalWord,
    a: optionalWord,
    b: optionalWord,
    cut: z.boolean().optional(),
  })
  .describe('The student has used the Faults menu during this task. Fields that are left out match anything.');

const traffic = z
  .strictObject({
    service: word.optional(),
    ingress: word.optional(),
    namespace: word.default('default'),
    rate: range.default({ min: 1 }).describe('Requests per second; at least 1 unless given.'),
    failed: range.optional().describe('The number of requests that failed in the last `seconds`.'),
    seconds: z.int().min(1).max(900).default(30),
    since: z.literal('task').optional().describe('Counts the failures since the first action of this task, in place of `seconds`.'),
    after: z.int().min(1).max(900).optional().describe('With `since`, leaves out the failures of this many seconds at the start.'),
    page: z
      .strictObject({ ...matchFields, lacks: scalar.optional() })
      .superRefine(someOf('equals', 'contains', 'matches', 'lacks'))
      .optional()
      .describe('Each of the last 30 visits got a page with this text, as a browser shows it.'),
  })
  .superRefine(oneOf('service', 'ingress'))
  .superRefine(onlyWith('failed', 'since'))
  .superRefine(onlyWith('since', 'after'))
  .describe('A Visitors card is attached to this Service or Ingress.');

const connects = z
  .strictObject({
    from: word.optional().describe('A label selector for the clients. Without it, a client outside connects to a node port.'),
    namespace: word.default('default'),
    to: word.optional().describe('The name or address that the clients use.'),
    port: z.int().min(1).max(65_535),
    reaches: word.optional().describe('A label selector for the pods in `namespace` at which the connection must end.'),
    blocked: z.boolean().optional().describe('A NetworkPolicy must drop the connection, or its DNS query.'),
  })
  .superRefine(onlyWith('from', 'to'))
  .superRefine(onlyWith('to', 'from'));

const podCount = z.int().min(0).max(250);

const placement = z.strictObject({
  selector: word.describe('A label selector for the pods, such as app=web.'),
  namespace: word.default('default'),
  nodes: z.record(word, podCount).describe('The number of these pods on each node. Other nodes must have none.'),
  pending: podCount.default(0).describe('The number of these pods that must fit on no node.'),
});

const answer = z
  .strictObject({
    is: z.union([scalar, z.array(scalar).min(1)]).optional(),
    from: command.optional().describe('The answer is what this command prints.'),
  })
  .superRefine(oneOf('is', 'from'));

const exec = z
  .strictObject({ selector: word, namespace: word.default('default'), command: word, ...matchFields })
  .describe('A shell command succeeds in every selected pod that is running, in a throwaway copy of the cluster.');

const words = z.array(word).min(1).max(20);

const permissions = z.strictObject({
  serviceAccount: word,
  namespace: word.default('default'),
  atMost: z
    .array(z.strictObject({ verbs: words, resources: words.describe('For example pods, deployments.apps or deployments.apps/scale.') }))
    .max(20)
    .describe('The permissions that the account may have in its namespace. It may have none elsewhere.'),
});

const survives = z
  .strictObject({ selector: word, namespace: word.default('default') })
  .describe('The student has stopped a node during this task, and a selected pod on another node has been ready since before that.');

const trials = z
  .strictObject({
    kinds: z.array(z.enum(TRIAL_KINDS)).min(1).optional().describe('All kinds unless given. Each kind costs time at every check.'),
    target: word.optional().describe('Only the simulated failures of the workload, node or entrance with this name.'),
    expect: z
      .enum(['dataKept', 'recovered', 'normal', 'unharmed'])
      .default('recovered')
      .describe('The worst result that passes. `normal` also passes the harm that any cluster has, as from a database’s only pod.'),
  })
  .describe('The application works at rest, and none of its simulated failures ends worse than expected.');

const project = z
  .union([z.enum(PROJECT_CHECKS), z.strictObject({ ready: z.int().min(1).describe('The least number of ready workloads.') })])
  .describe('A check of the student’s own application, in all namespaces.');

const seat = z
  .strictObject({ maxMistakes: z.int().min(0).optional() })
  .describe('The student has played a seat’s round to its end during this task, and has left the seat.');

const events = z
  .strictObject({ count: z.int().min(1) })
  .describe('This many of the task’s events are over. By default, a task waits for all of them.');

export const CONDITION_SCHEMAS = {
  objects,
  output,
  ran,
  visited,
  request,
  fault,
  traffic,
  connects,
  placement,
  answer,
  exec,
  permissions,
  survives,
  trials,
  project,
  seat,
  events,
};

export type KindName = keyof typeof CONDITION_SCHEMAS;
/** The fields of a valid condition, with defaults filled in. */
export type SpecOf<Name extends KindName> = z.output<(typeof CONDITION_SCHEMAS)[Name]>;
export type FieldCondition = z.output<typeof fieldCondition>;
export type Range = z.output<typeof range>;
