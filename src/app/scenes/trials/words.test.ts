import { createInstance } from 'i18next';
import { expect, it } from 'vitest';
import en from '#app/i18n/en/trials.ts';
import zhCN from '#app/i18n/zh-CN/trials.ts';
import type { TrialCause } from '#protocol/trials.ts';
import { adviceSentence } from './words.ts';

const i18n = createInstance();
await i18n.init({ resources: { en: { trials: en }, 'zh-CN': { trials: zhCN } } });

it.each(['en', 'zh-CN'])('names the load generator for which no change is offered, in %s', (language) => {
  const cause = { advice: { code: 'loadGenerator' }, weakness: { workload: 'locust' } } as TrialCause;

  expect(adviceSentence(cause, { t: i18n.getFixedT(language, 'trials') })).toContain('locust');
});
