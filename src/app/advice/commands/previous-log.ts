// Says what to try when `kubectl logs --previous` finds no log.
import { adviceText } from '../texts.ts';
import type { CommandAdvice } from './command-text.ts';

export interface Printed {
  readonly stdout: string;
  readonly stderr: string;
}

const PREVIOUS_FLAG = / +(?:--previous(?:=true)?|-p)(?!\S)/;

export function adviseOnPreviousLog(typed: string, { stdout, stderr }: Printed): CommandAdvice | undefined {
  if (!/\blogs\b/.test(typed) || !PREVIOUS_FLAG.test(typed)) return undefined;
  const fixed = typed.replace(PREVIOUS_FLAG, '');

  // The kubelet sends this error in place of the log, so kubectl takes it for a success.
  if (stdout.startsWith('unable to retrieve container logs')) return { sentence: adviceText('command.previousRemoved'), fixed };
  return stderr.includes('previous terminated container') ? { sentence: adviceText('command.noPrevious'), fixed } : undefined;
}
