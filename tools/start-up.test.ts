import { execFile } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Command, Reply, WorldConfig } from '../src/protocol/index.ts';
import { DEFAULT_CONFIG, bareConfigOf, withControlPlanes, withMemberClusters } from '../src/state/config.ts';
import { CommandRunner } from '../src/worker/runner.ts';
import { runInWorker } from './built-worker.ts';

/** The budget for the first view is 750 KiB. The glossary and a few small chunks take the rest. */
const MAIN_CHUNKS_MAX_KIB = 740;

const folder = mkdtempSync(join(tmpdir(), 'wheelhouse-start-up-'));
const assets = join(folder, 'site/assets');
const chunkName = (name: string): string => readdirSync(assets).find((file) => file.startsWith(`${name}-`) && file.endsWith('.js')) ?? name;

beforeAll(async () => {
  const args = ['node_modules/vite/bin/vite.js', 'build', '--logLevel', 'error', '--outDir', join(folder, 'site')];
  await promisify(execFile)(process.execPath, args, { env: { ...process.env, NODE_ENV: 'production' } });
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
});
afterAll(() => rmSync(folder, { recursive: true }));

const open = (config: WorldConfig): Command => ({ type: 'open', config, session: undefined });
const kubectl = (line: string): Command => ({ type: 'input', input: { type: 'kubectl', args: line.split(' '), files: [] } });
const advance = (seconds: number): Command => ({ type: 'advance', us: seconds * 1_000_000, maxMessages: 1_000_000 });

async function runFromSource(commands: readonly Command[]): Promise<readonly Reply[]> {
  const runner = new CommandRunner({ onReplayProgress: () => undefined, onDownloadFailed: () => undefined });
  const replies: Reply[] = [];
  for (const command of commands) replies.push(structuredClone(await runner.run(command)));
  return replies;
}

it('keeps the scripts of the first view within their budget', () => {
  const sizes = ['index', 'first', 'simulator'].map((name) => gzipSync(readFileSync(join(assets, chunkName(name)))).length);
  expect(sizes.reduce((sum, size) => sum + size) / 1024).toBeLessThanOrEqual(MAIN_CHUNKS_MAX_KIB);
});

it('boots the default cluster and plays it idle without a lazy module', async () => {
  const alone = join(folder, 'alone');
  mkdirSync(alone);
  for (const file of ['worker', 'simulator'].map(chunkName)) copyFileSync(join(assets, file), join(alone, file));
  const replies = await runInWorker(join(alone, chunkName('worker')), [
    open(DEFAULT_CONFIG),
    { type: 'query', query: { type: 'nodeUsage', node: 'node-1' } },
    { type: 'step', granularity: 'message', background: true, horizonUs: 60_000_000 },
    advance(3900),
    { type: 'save' },
  ]);
  expect(replies.filter(({ type }) => type === 'failure')).toEqual([]);
});

it.each([
  ['the default cluster', DEFAULT_CONFIG],
  ['three control planes', withControlPlanes(DEFAULT_CONFIG, 3)],
  ['a federation', withMemberClusters(DEFAULT_CONFIG, 1)],
  ['bare machines', bareConfigOf(2)],
])('gives the same replies when built as from source for %s', async (_, config) => {
  const commands = [
    open(config),
    advance(30),
    kubectl('create job once --image=busybox -- date'),
    { type: 'story', move: 'result', playing: false } as const,
    kubectl('get pods -A -o yaml'),
    advance(5),
  ];
  expect(await runInWorker(join(assets, chunkName('worker')), commands)).toEqual(await runFromSource(commands));
});
