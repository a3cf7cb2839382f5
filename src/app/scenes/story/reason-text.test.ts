import { createInstance } from 'i18next';
import { expect, test } from 'vitest';
import * as en from '#app/i18n/en/index.ts';
import * as zhCN from '#app/i18n/zh-CN/all.ts';
import { classifyMessage } from '#lib/kubernetes/messages/classify.ts';
import { type Translate, reasonText } from './reason-text.ts';

const i18n = createInstance();
void i18n.init({ resources: { en, 'zh-CN': zhCN }, lng: 'en', initAsync: false });

test.each([
  ['is invalid: spec.type: Unsupported value: "Nodeport"', 'the value of the field type under spec is not valid'],
  ['is invalid: spec.ports[0].nodePort: Invalid value: 80', 'the value of the field nodePort under ports is not valid'],
  [
    'is invalid: spec.containers[0].resources.requests: Invalid value: "700m": must be less than or equal to cpu limit of 500m',
    'the field requests under resources “must be less than or equal to cpu limit of 500m”',
  ],
  ['is invalid: spec.template.spec.containers[0].image: Required value', 'the field image under containers is missing or empty'],
  ['is invalid: data[index.html]: Invalid value: ""', 'the value of the field data is not valid'],
  ['unknown field "spec.template.containers"', 'there is no field containers in that place'],
])('names the field of “%s” in words', (message, expected) => {
  const reason = classifyMessage('cluster', message);
  expect(reason && reasonText(reason.code, reason.params, i18n.t as unknown as Translate)).toBe(expected);
});

test('says in Chinese that the type is unknown, and not an object', () => {
  expect(reasonText('noResourceType', { resource: 'hello' }, i18n.getFixedT('zh-CN') as unknown as Translate)).toContain(
    'hello 的资源类型',
  );
});
