// Drives a real cluster for a scenario, through the real kubectl.
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import type { Driver } from './player.ts';
import type { ObservedEvent } from './normalise.ts';

const POLL_MS = 50;
const SEEN_MS = 300;
const SETTLED_MS = 4000;

async function runProgram(program: string, args: readonly string[], stdin = ''): ReturnType<Driver['kubectl']> {
  const run = spawn(program, args);
  run.stdin.end(stdin);
  const [stdout, stderr, code] = await Promise.all([text(run.stdout), text(run.stderr), new Promise((end) => run.on('close', end))]);
  return { code: Number(code), stdout, stderr };
}

export const runKubectl = (args: readonly string[], stdin?: string): ReturnType<Driver['kubectl']> => runProgram('kubectl', args, stdin);

const ABOUT_SECOND = [
  '/api/v1/nodes?watch=true&resourceVersion=0&fieldSelector=metadata.name=node-2',
  '/api/v1/namespaces/default/events?watch=true&resourceVersion=0&fieldSelector=involvedObject.name=node-2',
];

/** Resets the second node, so that its earlier activity does not appear in the next recording. */
export async function resetSecondNode(): Promise<void> {
  await runKubectl(['uncordon', 'node-2']);
  await runKubectl(['delete', 'events', '-n', 'default', '--field-selector', 'involvedObject.name=node-2']);
}

export class RealCluster implements Driver {
  readonly seen: ObservedEvent[] = [];
  private readonly watches: ChildProcess[];

  /** Needs the namespace, and KUBECONFIG for the kubectl on the path. */
  constructor(namespace: string, hasSecondNode = false) {
    const own = ['pods', 'events'].map((plural) => `/api/v1/namespaces/${namespace}/${plural}?watch=true&resourceVersion=0`);
    this.watches = [...own, ...(hasSecondNode ? ABOUT_SECOND : [])].map((path) => {
      const watch = spawn('kubectl', ['get', '--raw', path]);
      createInterface({ input: watch.stdout }).on('line', (line) => this.seen.push(JSON.parse(line) as ObservedEvent));
      return watch;
    });
  }

  /** Waits briefly afterwards, so that the watches see the command's effects. */
  async kubectl(args: readonly string[], stdin: string): ReturnType<Driver['kubectl']> {
    const output = await runKubectl(args, stdin);
    await delay(SEEN_MS);
    return output;
  }

  async ssh(args: readonly string[]): Promise<void> {
    await runProgram('ssh', args);
  }

  /** Runs a program called `power`, which the owner of the machines must provide. */
  async power(args: readonly string[]): Promise<void> {
    await runProgram('power', args);
  }

  async sleep(seconds: number): Promise<void> {
    await delay(seconds * 1000);
  }

  async until(isReached: () => boolean, seconds: number): Promise<boolean> {
    const limitMs = performance.now() + seconds * 1000;
    while (!isReached()) {
      if (performance.now() > limitMs) return false;
      await delay(POLL_MS);
    }
    return true;
  }

  /** Waits for late events from a busy node, and ignores pod changes during the wait. */
  async settle(): Promise<void> {
    const count = this.seen.length;
    await delay(SETTLED_MS);
    this.seen.push(...this.seen.splice(count).filter(({ object }) => object.kind === 'Event'));
  }

  close(): void {
    for (const watch of this.watches) watch.kill();
  }
}
