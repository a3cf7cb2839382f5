// The things that travel in the sections Logs and Monitoring, in a federation, and in the picture of the API servers' load.
import { expect, test } from 'vitest';
import { loadBetween } from '#app/scenes/motion/sections/load.ts';
import { legsOf, sectionTiming } from '#app/scenes/motion/sections/timing.ts';
import { snapshotsOf } from '#app/scenes/motion/snapshots.ts';
import { storyMotion } from '#app/scenes/motion/story-cues.ts';
import { configOf, withMemberClusters } from '#app/state/config.ts';
import { LOGGING } from '#lib/catalog/addons/logging.ts';
import { federationExample } from '#lib/catalog/federation.ts';
import type { ApiLoadAnswer } from '#protocol/explorers.ts';
import type { UserInput } from '#protocol/index.ts';
import type { MotionAnswer, SectionQuery } from '#protocol/motion.ts';
import { StoryPlayer, apply, command } from '../story.ts';

function play(player: StoryPlayer, input: UserInput, section: SectionQuery) {
  player.submitInput(input);
  const { motion } = player.host.handle({ type: 'query', query: { type: 'motion', range: 'next', section } }) as MotionAnswer;
  const played = storyMotion(snapshotsOf(motion!, player.model), { view: 'dashboard', sectionTiming });
  player.move('result');
  return played;
}

/** Lists the texts of each leg's tokens. */
function travelled(player: StoryPlayer, input: UserInput, section: SectionQuery) {
  const { cues, steps } = play(player, input, section);
  const legs = cues.flatMap(({ before, after, step }) => legsOf(before.section, after.section, steps[step]!.frame!));
  return legs.map(({ transfers }) => transfers.map(({ text }) => text).join(' | '));
}

const runShell = (name: string, script: string): UserInput => ({
  type: 'kubectl',
  args: ['run', name, '--image=busybox:1.36', '--', 'sh', '-c', script],
  files: [],
});

test('a line travels into its file, to kubectl, and by way of Fluentd to the store', () => {
  const player = new StoryPlayer();
  const logs = { type: 'logPipeline', showSystem: false } as const;

  expect(travelled(player, runShell('pay', 'echo declined; sleep infinity'), logs)).toEqual(['declined']);
  expect(travelled(player, command('logs pay'), logs)).toEqual(['logs pay', 'declined']);
  expect(travelled(player, apply(LOGGING.manifest.text), logs)).toEqual(['declined', 'pay: declined']);
  expect(travelled(player, command('delete pod pay --grace-period=1'), logs)).toEqual(['pay.log']);
});

test('a measurement travels to metrics-server, and kubectl top fetches it by way of the API server', () => {
  const player = new StoryPlayer();
  const metrics = { type: 'dashboardMetrics', viewAs: '', namespace: 'default', resource: 'pods', subject: '' } as const;
  const reading = expect.stringMatching(/^busy \d{3,4}m$/);
  player.playToOutcome(runShell('busy', 'while true; do :; done'));

  expect(travelled(player, { type: 'kubectl', program: 'sleep', args: ['60'], files: [] }, metrics)).toContainEqual(reading);
  expect(travelled(player, command('top pod busy'), metrics)).toEqual(['busy?', 'busy?', reading, reading]);
});

test('a federation divides a Deployment, and then delivers each share', () => {
  const player = new StoryPlayer(withMemberClusters(configOf(1), 3));
  const legs = travelled(player, apply(federationExample(['member1', 'member2', 'member3']).text), { type: 'federation' });

  expect(legs.slice(-3)).toEqual([
    expect.stringMatching(/^\d \+ \d \+ \d$/),
    expect.stringMatching(/^web ×\d \| web ×\d \| web ×\d$/),
    expect.stringMatching(/^Deployment ×\d \| Deployment ×\d \| Deployment ×\d$/),
  ]);
});

test('the load between two answers begins and ends with their counts, and has heartbeats under way', () => {
  const player = new StoryPlayer();
  const { cues } = play(player, { type: 'kubectl', program: 'sleep', args: ['60'], files: [] }, { type: 'apiLoad' });
  const [before, after] = [cues.at(-1)!.before.section, cues.at(-1)!.after.section] as [ApiLoadAnswer, ApiLoadAnswer];
  const countsOf = ({ servers }: ApiLoadAnswer) => servers.map(({ nodes }) => nodes);

  expect([0, 1].map((share) => countsOf(loadBetween(before, after, share).answer))).toEqual([before, after].map(countsOf));
  expect([0.3, 0.4].flatMap((share) => loadBetween(before, after, share).underWay.map(({ kind }) => kind))).toContain('heartbeat');
});
