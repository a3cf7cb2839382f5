import { expect, test } from 'vitest';
import { targetSelector } from '#app/explainers/targets.ts';
import { parseThing } from './things.ts';

test.each([
  ['pods/default/web', { type: 'object', key: 'pods/default/web' }],
  ['nodes//node-1', { type: 'object', key: 'nodes//node-1' }],
  ['etcd', { type: 'component', actor: 'etcd' }],
  ['kubelet/node-1', { type: 'component', actor: 'kubelet/node-1' }],
  ['constructor', { type: 'component', actor: 'constructor' }],
  ['output', { type: 'part', kind: 'output' }],
  ['variable:PRICE', { type: 'part', kind: 'variable', name: 'PRICE' }],
])('%s names a thing', (written, thing) => {
  expect(parseThing(written)).toEqual(thing);
});

test.each([
  ['#chapter-output', 'output'],
  ['#copy-PRICE', 'variable:PRICE'],
  ['#copies:form=files', 'copies:files'],
  ['#sandbox-container', 'container'],
  ['#trial-row:kind=nodeLoss', 'trialOfKind:nodeLoss'],
  ['#image-node-node-2', 'imagesOn:node-2'],
])('the released id %s is the part %s', (released, part) => {
  expect(parseThing(released)).toEqual(parseThing(part));
});

test.each([
  ['#copy-PRICE', '[data-testid="copy-PRICE"]'],
  ['#copies:form=files', '[data-testid="copies"][data-form="files"]'],
  ['#process-sleep:state=Z', '[data-testid="process-sleep"][data-state="Z"]'],
  ['#member-*', '[data-testid^="member-"]'],
  ['#member', '[data-testid="member"]'],
  ['#packet-hop:code=dnat', '[data-testid="packet-hop"][data-code="dnat"]'],
])('the released id %s finds the elements that it always did', (released, selector) => {
  expect(targetSelector([released], [])).toBe(`:is(${selector})`);
});
