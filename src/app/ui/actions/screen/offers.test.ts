import { expect, test } from 'vitest';
import type { NodeSummary, ObjectSummary, PodSummary, UserInput } from '#protocol/index.ts';
import { type OfferFacts, offerOf } from './offers.ts';

const FILE = { name: 'shop.yaml', text: 'kind: Deployment\nimage: nginx:1.27\n' };
const kubectl = (verb: string, files = [FILE]): UserInput => ({ type: 'kubectl', args: [verb], files });
const POWER_OFF: UserInput = { type: 'nodeStop', node: 'b' };

const node = (name: string, up = true) => ({ name, up }) as NodeSummary;
const podOn = (name: string) => ({ node: name, workload: 'default/shop' }) as PodSummary;
const deployment = (changes: Partial<ObjectSummary> = {}) =>
  ({
    kind: 'Deployment',
    namespace: 'default',
    name: 'shop',
    workload: 'default/shop',
    image: 'nginx:1.27',
    replicas: { desired: 2, current: 2, ready: 2 },
    ...changes,
  }) as ObjectSummary;

const APPLIED: OfferFacts = {
  file: FILE,
  actions: [kubectl('apply')],
  outcome: 'done',
  nodes: [node('a'), node('spare'), node('b')],
  pods: [podOn('a'), podOn('b')],
  objects: [deployment()],
};

const nameWith = (changes: Partial<OfferFacts>) => offerOf({ ...APPLIED, ...changes })?.name;

test('the first offer is to apply the file, and the next waits for its outcome', () => {
  expect(nameWith({ actions: [] })).toBe('apply');
  expect(nameWith({ actions: [], file: undefined })).toBeUndefined();
  expect(nameWith({ outcome: undefined })).toBe('watch');
});

test('the node that is powered off runs one of the pods, and not all of them', () => {
  expect(offerOf(APPLIED)).toEqual({ name: 'powerOff', node: 'b' });
  expect(nameWith({ pods: [podOn('a'), podOn('a')] })).toBe('newVersion');
});

test('the update follows the power cut, and first powers the node on', () => {
  const facts = { ...APPLIED, actions: [kubectl('apply'), POWER_OFF], outcome: 'problem', nodes: [node('a'), node('b', false)] } as const;
  expect(offerOf(facts)).toEqual({
    name: 'newVersion',
    deployment: 'shop',
    image: 'nginx:1.27',
    nextImage: 'nginx:1.28',
    stoppedNode: 'b',
  });
});

test('an update that does not fit is passed over', () => {
  const actions = [kubectl('apply'), POWER_OFF];
  expect(nameWith({ actions, objects: [deployment({ image: 'shop:3' })] })).toBe('course');
  expect(nameWith({ actions, objects: [deployment({ namespace: 'sales' })] })).toBe('course');
  expect(nameWith({ actions, objects: [deployment(), deployment({ kind: 'Service' })] })).toBe('course');
});

test('nothing is offered beside a problem that the user must mend', () => {
  expect(nameWith({ outcome: 'problem' })).toBeUndefined();
  expect(
    nameWith({ actions: [kubectl('apply'), POWER_OFF], objects: [deployment({ replicas: { desired: 2, current: 2, ready: 1 } })] }),
  ).toBeUndefined();
});

test('an edit or another command ends the offers', () => {
  expect(nameWith({ file: { ...FILE, text: `${FILE.text}replicas: 5\n` } })).toBeUndefined();
  expect(nameWith({ actions: [kubectl('apply'), kubectl('scale', [])] })).toBeUndefined();
  expect(nameWith({ actions: [kubectl('run', [])] })).toBeUndefined();
});
