import { expect, it, vi } from 'vitest';
import type { Command, Update } from '../protocol/index.ts';

// Makes lazy modules behave as they do in a Web Worker.
vi.stubGlobal('importScripts', () => undefined);
const { CommandRunner } = await import('./runner.ts');
const { deviceDriver } = await import('../sim/lazy-modules.ts');
const { configOf } = await import('../state/config.ts');

/** The escape keeps the image name out of the command's text, so that no trigger matches. */
const POD = `{apiVersion: v1, kind: Pod, metadata: {name: driver},
  spec: {containers: [{name: driver, image: "registry.k8s.io/dra\\x2dexample-driver/dra\\x2dexample-driver:v0.1.0"}]}}`;

async function runDriver() {
  const runner = new CommandRunner({ onReplayProgress: () => undefined, onDownloadFailed: () => undefined });
  const commands: Command[] = [
    { type: 'open', config: configOf(1), session: undefined },
    { type: 'input', input: { type: 'kubectl', args: ['apply', '-f', 'pod.yaml'], files: [{ name: 'pod.yaml', text: POD }] } },
    { type: 'seek', to: { timeUs: 120_000_000 } },
  ];
  const updates = [];
  for (const command of commands) updates.push((await runner.run(command)) as Update);
  const save = await runner.run({ type: 'save' });
  return { last: updates.at(-1), save };
}

it('loads a module that no trigger matched, and reaches the same state as if it had been loaded', async () => {
  const first = await runDriver();
  expect(first.last?.truncateAfter).toBe(0);
  expect(first.last?.actors.join()).toContain('dra-example-driver/node-1');
  expect(deviceDriver.get().exampleDriver.kind).toBe('dra-example-driver');
  const second = await runDriver();
  expect(second.last?.truncateAfter).toBeUndefined();
  expect(first.save).toEqual(second.save);
});
