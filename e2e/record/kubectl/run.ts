// Runs one recorded command line with the real kubectl.
import { execFile } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Recording } from '#testing/parity/kubectl/recording.ts';
import { programPath } from '../../real/control-plane.ts';

const COMMAND_LIMIT_MS = 60_000;
const OUTPUT_LIMIT_BYTES = 64 * 1024 * 1024;
/** A command starts no later than this within a second. */
const LATEST_START_MS = 500;
const READ_ATTEMPTS = 3;

/** A word such as `45s` or `3d2h`. Amounts of CPU look the same, and are recognized by their context: `cpu: 100m`, `100m (5%)`. */
export const AGE = /(?<=^|[\s(])(?<!cpu:? +)(?:\d+[smhdy]){1,2}(?=$|[\s)])(?! \(\d+%\))/gm;

export interface Run {
  /** The machine's time at the start. */
  readonly startMs: number;
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Returns undefined if the command does not end in time. */
function runOnce({ args, files = {}, stdin = '' }: Recording, home: string): Promise<Run | undefined> {
  const cwd = mkdtempSync(join(home, 'command-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  // `kubectl diff` needs the PATH. Nothing else of the user's environment may reach kubectl, least of all their kubeconfig.
  const env = { PATH: process.env['PATH'], HOME: home, KUBECONFIG: join(home, 'kubeconfig'), TZ: 'UTC' };
  const options = { cwd, env, timeout: COMMAND_LIMIT_MS, killSignal: 'SIGKILL', maxBuffer: OUTPUT_LIMIT_BYTES } as const;

  return new Promise((resolve, reject) => {
    const startMs = Date.now();
    const child = execFile(programPath('kubectl'), args, options, (error, stdout, stderr) => {
      process.off('exit', kill);
      const exitCode = error ? error.code : 0;
      if (typeof exitCode === 'number') resolve({ startMs, exitCode, stdout, stderr });
      else if (error?.killed) resolve(undefined);
      else reject(new Error(error?.message));
    });
    const kill = (): boolean => child.kill('SIGKILL');
    process.once('exit', kill);
    child.stdin?.on('error', () => undefined).end(stdin);
  });
}

const secondOf = (ms: number): number => Math.floor(ms / 1000);

/**
 * The parity test computes ages from the time at which a command started, so a command should end within that second. It starts early
 * in a second, and one that only reads is repeated if it printed ages and was too slow. `home` holds the file `kubeconfig`.
 */
export async function runCommand(recording: Recording, home: string): Promise<Run | undefined> {
  for (let attempt = 1; ; attempt++) {
    const lateMs = Date.now() % 1000;
    if (lateMs > LATEST_START_MS || attempt > 1) await sleep(1000 - lateMs);

    const run = await runOnce(recording, home);
    const hasUnsureAges = run !== undefined && secondOf(run.startMs) !== secondOf(Date.now()) && run.stdout.search(AGE) >= 0;
    if (!hasUnsureAges || recording.mutates !== false || attempt === READ_ATTEMPTS) return run;
  }
}
