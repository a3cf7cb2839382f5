// Ends a command of docker, kubeadm or crictl from any depth: with an error, or because it waits for a response.
import type { ProgramProcess } from '../../linux/process.ts';
import { sendServiceRequest } from '../../node/machine/services.ts';
import type { DialResult, NodeCommand } from '../../wire/network.ts';
import { exitWith } from './output.ts';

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

/** Runs a command, and prints the error that ends it. A command that returns nothing succeeds. */
export function exitCodeOf(process: ProgramProcess, command: () => number | void): number {
  try {
    return command() ?? 0;
  } catch (error) {
    if (error instanceof Suspended) return 0;
    if (!(error instanceof CliError)) throw error;
    return exitWith(process, error.message, error.exitCode);
  }
}

/** Returns the response of a service on the node, or suspends the command. */
export function callService(process: ProgramProcess, request: NodeCommand): DialResult {
  const response = sendServiceRequest(process, request);
  if (!response) throw new Suspended();
  return response;
}
