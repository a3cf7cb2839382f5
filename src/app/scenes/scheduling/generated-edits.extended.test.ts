// Makes generated edits on the picture, applies them, and compares the real scheduler's verdicts with those that were shown.
// `EDIT_SEEDS=1-200` runs more seeds.
import { expect, test } from 'vitest';
import { configOf } from '#app/state/config.ts';
import { Prng } from '#lib/base/prng.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { FoundAttempt, SchedulingChoicesAnswer } from '#protocol/index.ts';
import { EXAMPLE_ATTEMPT } from '#protocol/scheduling.ts';
import { deployment } from '#testing/board.ts';
import { PageCluster, pod } from '#testing/page-cluster.ts';
import { ruleChoices, tagChoices } from './choices.ts';
import { nodeAddition, nodesWithEdits } from './node-edits.ts';
import { type EditPlan, NO_PICTURE_EDITS, type PictureEdits, planEdits } from './plans.ts';
import { decisionSteps, frameOf } from './scene.ts';

const FILE = 'shop.yaml';
const ROUNDS = 3;

const requesting = (cpu: string): object => ({ image: 'nginx:1.27', resources: { requests: { cpu } } });

/** Returns one more of the edits that the picture's controls offer. */
function withEdit(edits: PictureEdits, found: FoundAttempt, choices: SchedulingChoicesAnswer, random: Prng): PictureEdits {
  const pick = <T>(items: readonly T[]): T => items[random.below(items.length)] as T;
  const nodes = nodesWithEdits(choices.nodes, edits.nodes);
  const { name: node, isCordoned } = pick(nodes);
  const withNodeEdit = (edit: PictureEdits['nodes'][number]): PictureEdits => ({ ...edits, nodes: [...edits.nodes, edit] });
  const withRule = (edit: PictureEdits['rules'][number]): PictureEdits => ({ ...edits, rules: [...edits.rules, edit] });

  const kind = pick(['request', 'rule', 'rule', 'rule', 'remove', 'labels', 'taints', 'cordon', 'resize', 'add'] as const);
  const rules = ruleChoices(found, choices, nodes);
  const ruleKind = pick([...new Set(rules.map((rule) => rule.kind))]);
  switch (kind) {
    case 'request':
      return { ...edits, requests: { cpu: pick([100, 800, 1500, 2500, 4500]) } };
    case 'rule':
      return withRule(pick(rules.filter((rule) => rule.kind === ruleKind)));
    case 'remove':
      return withRule({ type: 'remove', kind: pick(found.asks)?.kind ?? 'priority', index: 0 });
    case 'cordon':
      return withNodeEdit({ type: 'cordon', node, isCordoned: !isCordoned });
    case 'resize':
      return withNodeEdit({ type: 'resize', node, resource: 'cpu', quantity: pick(['8', '16']) });
    case 'add':
      return withNodeEdit(nodeAddition(nodes));
    default:
      return withNodeEdit({ type: 'toggle', node, tag: kind, text: pick(tagChoices(found, nodes, kind)) });
  }
}

/** Does what "Apply this" does. */
function apply(cluster: PageCluster, plan: EditPlan): void {
  for (const input of plan.machines) {
    cluster.input(input);
    cluster.host.handle({ type: 'step', granularity: 'quiet', background: false, horizonUs: 600_000_000 });
  }

  const files = [{ name: FILE, text: plan.manifest() ?? '' }];
  for (const command of plan.commands(FILE)) {
    const [, ...args] = (command.match(/'[^']*'|\S+/g) ?? []).map((word) => word.replaceAll("'", ''));
    cluster.input({ type: 'kubectl', args, files });
    cluster.play(1);
  }
  cluster.play(45);
}

/** Lists the attempts of the edited workload, oldest first. */
function attemptsOfShop(cluster: PageCluster): readonly { readonly messageId: number; readonly pod: string; readonly attempts: number }[] {
  const { attempts } = cluster.query({ type: 'attempts', pod: '', limit: 1000 });
  return attempts.filter((each) => each.pod.startsWith('default/shop')).toReversed();
}

function verdictsOf(found: FoundAttempt): object {
  const { scene } = frameOf(found, undefined, decisionSteps(found, undefined));
  const { detail, preemption } = found.attempt;
  return {
    workload: workloadOf(found.pod),
    rejections: Object.fromEntries(scene.map(({ node, rejection }) => [node.name, rejection?.plugin])),
    // The scheduler picks among the best nodes at random.
    best: detail?.best.toSorted(),
    preempts: preemption?.nominated !== undefined,
  };
}

const [first = 1, last = first] = (process.env['EDIT_SEEDS'] ?? '1-12').split('-').map(Number);

test.each(Array.from({ length: last - first + 1 }, (_, index) => first + index))(
  'seed %i: applied edits get the verdicts that were shown',
  (seed) => {
    const random = Prng.stream(seed, 'edits');
    const cluster = new PageCluster(configOf(3 + (seed % 3), seed));
    const isBare = seed % 2 === 1;
    cluster.apply([pod('db', requesting('2')), deployment('blog', 2, '700m')], 30);
    cluster.apply([isBare ? pod('shop', requesting('1')) : deployment('shop', 1, '1')], 30);

    for (let round = 0; round < ROUNDS; round++) {
      const before = attemptsOfShop(cluster);
      const { messageId = 0, pod: key } = before.at(-1) ?? {};
      const found = cluster.query({ type: 'attempt', messageId }).found as FoundAttempt;
      const choices = cluster.query({ type: 'schedulingChoices', messageId });

      let edits = NO_PICTURE_EDITS;
      for (let count = 1 + random.below(3); count > 0; count--) edits = withEdit(edits, found, choices, random);
      const plan = planEdits(found, choices, edits, !found.attempt.node);
      if (!plan) continue;

      const shown = cluster.query({ ...plan.question, messageId });
      expect(shown.problems).toEqual([]);
      apply(cluster, plan);

      const later = attemptsOfShop(cluster).slice(before.length);
      const isShown = (each: (typeof later)[number]): boolean => (plan.question.isRecreated ? each.attempts === 1 : each.pod === key);
      const attempt = later.find(isShown);
      const real = attempt && cluster.query({ type: 'attempt', messageId: attempt.messageId }).found;

      // A Pending pod that the change cannot help is not tried again.
      const isLeftAlone = !real && !plan.question.isRecreated && !shown.found?.attempt.node;
      const context = { round, commands: plan.commands(FILE), machines: plan.machines.length };
      expect({ ...context, verdicts: real && verdictsOf(real) }).toEqual({
        ...context,
        verdicts: isLeftAlone ? undefined : verdictsOf(shown.found!),
      });
    }
  },
);

test('the example is decided and edited without the user’s cluster', () => {
  const cluster = new PageCluster();
  const found = cluster.query({ type: 'attempt', messageId: EXAMPLE_ATTEMPT }).found!;
  expect(verdictsOf(found)).toMatchObject({ rejections: { 'node-1': 'NodeAffinity', 'node-2': 'NodeResourcesFit' }, best: ['node-4'] });

  const choices = cluster.query({ type: 'schedulingChoices', messageId: EXAMPLE_ATTEMPT });
  const plan = planEdits(found, choices, { ...NO_PICTURE_EDITS, nodes: [{ type: 'cordon', node: 'node-4', isCordoned: true }] }, false)!;
  expect(cluster.query({ ...plan.question, messageId: EXAMPLE_ATTEMPT }).found?.attempt.node).toBe('node-3');
  expect(cluster.host.save().inputs).toEqual([]);
});
