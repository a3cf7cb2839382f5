// Goal: a shell command would succeed, and print something, in each of some pods.
import type { PodCommandAnswer } from '#protocol/index.ts';
import type { SpecOf } from '../format/condition-schemas.ts';
import { type Observation, excerpt } from './observation.ts';
import { type Evidence, defineGoal } from './kind.ts';
import type { Match } from './matcher.ts';

type Result = PodCommandAnswer['results'][number];

const resultsIn = ({ answers: [answer] }: Evidence): readonly Result[] => (answer?.type === 'podCommand' ? answer.results : []);

const firstFailure = (match: Match, evidence: Evidence): Result | undefined =>
  resultsIn(evidence).find(({ exitCode, stdout }) => exitCode !== 0 || !evidence.matcher.satisfies(stdout.trim(), match));

export const exec = defineGoal<SpecOf<'exec'>>({
  queries: ({ selector, namespace, command }) => [{ type: 'podCommand', selector, namespace, command }],
  isSlow: true,
  holds: (spec, evidence) => resultsIn(evidence).length > 0 && firstFailure(spec, evidence) === undefined,
  finding(spec, evidence): Observation {
    const result = firstFailure(spec, evidence) ?? resultsIn(evidence)[0];
    if (!result) return { code: 'noClient', params: { selector: spec.selector } };
    const text = excerpt(result.stdout + result.stderr.replace(/command terminated with.*/, ''));
    return { code: text === '' ? 'podSilent' : 'podPrints', params: { name: result.pod, command: spec.command, text } };
  },
});
