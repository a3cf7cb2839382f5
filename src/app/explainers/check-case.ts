// A case of a topic's check is played as an explainer with one stop, which waits for the prediction.
import type { CheckCase, Explainer, Stop } from './explainer.ts';

export function caseExplainer(explainer: Explainer, { config, setup, situation, prediction, branch }: CheckCase): Explainer {
  const { ask, options } = prediction;
  const poll = {
    question: ask,
    options: options.map(({ text }) => text),
    right: options.findIndex(({ right }) => right),
    whyNot: options.flatMap(({ right, because }) => (right ? [] : because)),
  };

  const stop: Stop = { name: ask, text: situation, poll, keywords: [], branches: [branch] };
  return { ...explainer, config, setup, stops: [stop], plan: undefined };
}
