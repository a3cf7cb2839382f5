import { expect, test } from 'vitest';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { WorldHost } from '#worker/host.ts';
import { separateBoots } from './reuse-boots.ts';

/** Runs a Deployment, undoes it and runs a pod. It returns the host's replies and every message since the start. */
function historyOf(host: WorldHost): readonly string[] {
  const replies = [
    host.fullUpdate(),
    host.handle({ type: 'input', input: { type: 'kubectl', args: ['create', 'deployment', 'web', '--image=nginx'], files: [] } }),
    host.handle({ type: 'step', granularity: 'quiet', background: false, horizonUs: 60_000_000 }),
    host.handle({ type: 'save' }),
    host.handle({ type: 'undo' }),
    host.handle({ type: 'input', input: { type: 'kubectl', args: ['run', 'web', '--image=nginx'], files: [] } }),
    host.handle({ type: 'step', granularity: 'quiet', background: false, horizonUs: 60_000_000 }),
    host.handle({ type: 'seek', to: { position: 500 } }),
  ];
  const { trace } = host['session'].kernel;
  const messages = Array.from({ length: trace.lastPosition }, (_, index) => trace.get(trace.idAt(index + 1)));
  return [...replies, ...messages].map((each) => JSON.stringify(each));
}

test('each copy of a booted cluster has the history of the original', () => {
  separateBoots('copies');
  const original = new WorldHost(DEFAULT_CONFIG);
  const expected = historyOf(original);

  // The last two also have the checkpoint near the end of the boot.
  for (const copy of Array.from({ length: 5 }, () => new WorldHost(DEFAULT_CONFIG))) {
    expect(copy['session'].kernel.config).toBe(original['session'].kernel.config);
    expect(historyOf(copy)).toEqual(expected);
  }
});

test('a host in another group boots anew, and has the same history', () => {
  const usual = new WorldHost(DEFAULT_CONFIG);
  separateBoots('anew');
  const separate = new WorldHost(DEFAULT_CONFIG);

  expect(separate['session'].kernel.config).not.toBe(usual['session'].kernel.config);
  expect(historyOf(separate)).toEqual(historyOf(usual));
});
