// One run of kubeadm: its output, its files and its requests. A pending request or an error ends the evaluation by throwing.
import type { LenientLine } from '../../../go/flag-lists.ts';
import type { ServiceName } from '../../wire/machine.ts';
import type { DialResult } from '../../wire/network.ts';
import type { ApiCall, BareMachine, SetupCall, SetupEvent, SetupEventCode, WaitTarget } from '../../wire/setup.ts';
import { exitWith } from '../system/output.ts';
import { sendServiceRequest } from '../../node/machine/services.ts';
import type { ProgramProcess } from '../../linux/process.ts';
import { callMachine, machineOf } from '../bare-machine/programs/call.ts';
import { parseGoDuration } from '../../../go/duration.ts';
import { processDisk, type Disk } from '../system/disk.ts';

export const VERSION = 'v1.36.2';

/** The process waits for a response, or was interrupted. It is evaluated again when the response arrives. */
export class Suspended extends Error {}
export class KubeadmError extends Error {}

/** Runs a command, and prints the error that ends it. */
export function exitCodeOf(process: ProgramProcess, command: () => void): number {
  try {
    command();
  } catch (error) {
    if (error instanceof KubeadmError) return exitWith(process, `error: ${error.message}`, 1);
    if (!(error instanceof Suspended)) throw error;
  }
  return 0;
}

export interface ApiResult<T> {
  readonly code: number;
  readonly body: T & { readonly message?: string };
}

function resultOf(result: DialResult | undefined): DialResult {
  if (!result) throw new Suspended();
  return result;
}

export class Run {
  readonly process: ProgramProcess;
  readonly args: LenientLine;

  constructor(process: ProgramProcess, args: LenientLine) {
    this.process = process;
    this.args = args;
  }

  get machine(): BareMachine {
    return machineOf(this.process);
  }

  get disk(): Disk {
    return processDisk(this.process);
  }

  get name(): string {
    return this.machine.report?.name ?? '';
  }

  get address(): string {
    return this.machine.report?.address ?? '';
  }

  get unixUs(): number {
    return this.process.startedUnixUs + this.process.nowUs;
  }

  parseDurationUs(text: string): number | undefined {
    const duration = parseGoDuration(text);
    return duration.ok ? duration.us : undefined;
  }

  print(...lines: readonly string[]): void {
    this.process.emit(lines.map((line) => `${line}\n`).join(''));
  }

  exists(path: string): boolean {
    return this.process.files.isKnown(path, this.process.nowUs);
  }

  /** Writes a file. Without `text`, its content is not simulated. */
  write(path: string, text?: string): void {
    this.process.files.write(path, text, this.process.nowUs);
  }

  call(call: SetupCall): DialResult {
    return resultOf(callMachine(this.process, call));
  }

  systemctl(verb: 'start' | 'stop', service: ServiceName): void {
    resultOf(sendServiceRequest(this.process, { to: 'systemd', verb, service }));
  }

  record(code: SetupEventCode, params: SetupEvent['params'] = {}): void {
    this.call({ op: 'record', code, params });
  }

  /** Returns whether the target runs within the timeout. */
  waitFor(target: WaitTarget, timeoutUs: number): boolean {
    return this.call({ op: 'wait', target, timeoutUs }).outcome === 'answered';
  }

  api<T>(call: Omit<ApiCall, 'op'>): ApiResult<T> {
    return JSON.parse(this.call({ op: 'api', ...call }).text) as ApiResult<T>;
  }

  /** Sends a request and returns the response's body. Any failure other than an existing object is an error. */
  require<T>(call: Omit<ApiCall, 'op'>): T {
    const { code, body } = this.api<T>(call);
    if (code === 0 || (code >= 400 && code !== 409)) throw new KubeadmError(`failed to ${call.verb} ${call.gvr.resource}: ${body.message}`);
    return body;
  }
}
