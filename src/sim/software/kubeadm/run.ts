// One run of kubeadm: its output, its files and its requests. A pending request or an error ends the evaluation by throwing.
import type { LenientLine } from '#lib/go/lenient-flags.ts';
import type { ServiceName } from '../../wire/machine.ts';
import type { DialResult } from '../../wire/network.ts';
import type { ApiCall, BareMachine, SetupCall, SetupEvent, SetupEventCode, WaitTarget } from '../../wire/setup.ts';
import { CliError, callService } from '../system/command.ts';
import { joinLines } from '../system/output.ts';
import type { ProgramProcess } from '../../linux/process.ts';
import { machineOf } from '../bare-machine/programs/call.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import { processDisk, type Disk } from '../system/disk.ts';
import { type KubernetesVersion, gitVersionOf } from '#lib/kubernetes/version.ts';

export class KubeadmError extends CliError {
  constructor(message: string) {
    super(`error: ${message}`);
  }
}

export interface ApiResult<T> {
  readonly code: number;
  readonly body: T & { readonly message?: string };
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

  get kubernetes(): KubernetesVersion {
    return this.process.machine.kubernetes;
  }

  get gitVersion(): string {
    return gitVersionOf(this.kubernetes);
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
    this.process.emit(joinLines(lines));
  }

  exists(path: string): boolean {
    return this.process.files.isKnown(path, this.process.nowUs);
  }

  /** Writes a file. Without `text`, its content is not simulated. */
  write(path: string, text?: string): void {
    this.process.files.write(path, text, this.process.nowUs);
  }

  call(call: SetupCall): DialResult {
    return callService(this.process, { to: 'setup', call });
  }

  systemctl(verb: 'start' | 'stop', service: ServiceName): void {
    callService(this.process, { to: 'systemd', verb, service });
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
