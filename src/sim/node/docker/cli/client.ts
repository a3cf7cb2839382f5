// The docker CLI's connection to the daemon.
import type { DockerLine } from '../../../../shell/programs/docker-line.ts';
import type { Variable } from '../../../wire/cri.ts';
import type { AttachOptions, DockerRequest, SessionOutput } from '../../../wire/docker.ts';
import { sendServiceRequest } from '../../machine/services.ts';
import type { ProgramProcess } from '../../shell/process.ts';

export type CliCommand = (line: DockerLine, process: ProgramProcess) => number;

const EXIT_CODE_SIGINT = 130;

/** Ends the command with a message. */
export class CliError extends Error {
  readonly exitCode: number;

  constructor(message: string, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Unwinds a command that is waiting or was interrupted. The shell re-evaluates the command when a response or input arrives. */
export class Suspended extends Error {}

/** Calls the daemon and returns its response. Throws CliError if the call fails. */
export function call(process: ProgramProcess, request: DockerRequest): string {
  const response = sendServiceRequest(process, { to: 'dockerd', request });
  if (!response) throw new Suspended();
  if (response.outcome === 'refused') throw new CliError(response.text);
  return response.text;
}

export const lastValue = ({ flags }: DockerLine, name: string): string | undefined => flags.get(name)?.at(-1);

/** Reads the values of a flag such as `-e`. A name without a value takes it from the CLI's own environment. */
export function variablesOf({ flags }: DockerLine, flag: string, { environment }: ProgramProcess): readonly Variable[] {
  return (flags.get(flag) ?? []).flatMap((word) => {
    const [, name = '', value = environment.get(name)] = /^([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === '') throw new CliError(`invalid argument "${word}" for "--${flag}" flag: the variable has no name`);
    return value === undefined ? [] : [{ name, value }];
  });
}

/** Runs an action for each argument, and goes on after an error. */
export function forEachWord({ words }: DockerLine, process: ProgramProcess, act: (word: string) => void): number {
  let exitCode = 0;
  for (const word of words) {
    try {
      act(word);
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      process.emit(`${error.message}\n`, 'err');
      exitCode = error.exitCode;
    }
  }
  return exitCode;
}

/** Builds the attach options. Piped or redirected input is sent at once, while the daemon reads terminal input directly. */
export function attachOptions(process: ProgramProcess, stdin: boolean): AttachOptions {
  if (!stdin || !process.isInputComplete) return { stdin };
  let piped = '';
  for (let text = process.chunk(); text !== undefined; text = process.chunk()) piped += text;
  return { stdin, piped };
}

/** Prints the output of the session that the last call opened, and returns its exit code. */
export function relay(process: ProgramProcess): number {
  for (;;) {
    const response = sendServiceRequest(process, { to: 'dockerd', request: { call: 'read' } });
    if (process.waiting) throw new Suspended();
    if (!response) {
      call(process, { call: 'interrupt' });
      return EXIT_CODE_SIGINT;
    }
    if (response.outcome === 'refused') throw new CliError(response.text);
    const { parts, exitCode } = JSON.parse(response.text) as SessionOutput;
    for (const { text, to } of parts) process.emit(text, to);
    if (exitCode !== undefined) return exitCode;
  }
}
