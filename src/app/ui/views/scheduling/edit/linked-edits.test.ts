import { expect, test } from 'vitest';
import { readLinkedWhatIf } from '#app/state/what-if-link.ts';
import { PageCluster, pod } from '#testing/page-cluster.ts';
import { editsOfLink, linkOfEdits } from './linked-edits.ts';
import { NO_PICTURE_EDITS, type PictureEdits, editedPodText, planEdits } from '#app/scenes/scheduling/plans.ts';

const cluster = new PageCluster();
cluster.apply([pod('shop', { image: 'nginx:1.27', resources: { requests: { cpu: '1' } } })], 5);
const { messageId } = cluster.query({ type: 'attempts', pod: 'default/shop', limit: 1 }).attempts[0]!;
const found = cluster.query({ type: 'attempt', messageId }).found!;
const choices = cluster.query({ type: 'schedulingChoices', messageId });

function opened(field: object): PictureEdits {
  const linked = readLinkedWhatIf(JSON.parse(JSON.stringify(field)));
  if (!linked || linked.kind === 'workload') throw new Error('the link has no edits');
  return editsOfLink(linked);
}

test('a link of the kind `details` is decided at its attempt, and is not applied', () => {
  const edits = { nodes: [], weights: { NodeResourcesFit: 30 }, disabled: [] };
  const plan = planEdits(found, choices, opened({ kind: 'details', pod: 'default/shop', attempt: 1, edits }), false);
  expect(plan).toMatchObject({ isPreview: true, question: { isAtAttempt: true, isRecreated: false, weights: edits.weights } });
});

test('a link keeps every kind of edit', () => {
  const edits: PictureEdits = {
    isAtAttempt: true,
    podText: editedPodText(found, { ...NO_PICTURE_EDITS, requests: { cpu: 3000 } }),
    requests: { memory: 2 ** 30 },
    rules: [{ type: 'add', kind: 'prefers', text: 'disk=ssd' }],
    nodeTexts: [{ name: 'node-1', text: 'apiVersion: v1\nkind: Node\n' }],
    nodes: [{ type: 'cordon', node: 'node-2', isCordoned: true }],
    configuration: 'percentageOfNodesToScore: 50',
    weights: { NodeResourcesFit: 30 },
    disabled: ['ImageLocality'],
  };
  const questionOf = (each: PictureEdits) => planEdits(found, choices, each, false)?.question;
  expect(questionOf(opened(linkOfEdits(found, edits)))).toEqual(questionOf(edits));
});
