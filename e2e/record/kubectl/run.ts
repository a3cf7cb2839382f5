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
const LATEST_START_MS = 700;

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
function execute({ args, files = {}, stdin = '' }: Recording, home: string): Promise<Run | undefined> {
  const cwd = mkdtempSync(join(home, 'command-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  // `kubectl diff` needs the PATH. Nothing else of the user's environment may reach kubectl, least of all their kubeconfig.
  // GOGC saves the garbage collections of a process that ends within a moment.
  const env = { PATH: process.env['PATH'], HOME: home, KUBECONFIG: join(home, 'kubeconfig'), TZ: 'UTC', GOGC: '800' };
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

export const hasAges = (text = ''): boolean => text.search(AGE) >= 0;

/**
 * The parity test computes ages from the time at which a command started, so a command that prints ages or sets a time should end within
 * that second. Such a command starts early in a second. `home` holds the file `kubeconfig`.
 */
export async function runCommand(recording: Recording, home: string): Promise<Run | undefined> {
  const dependsOnClock = recording.mutates !== false || hasAges(recording.stdout);
  const lateMs = Date.now() % 1000;
  if (dependsOnClock && lateMs > LATEST_START_MS) await sleep(1000 - lateMs);
  return execute(recording, home);
}
