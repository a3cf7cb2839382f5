// The software that a node runs but does not implement. src/sim/software registers it here.
import type { ImageLayout } from '../wire/files.ts';
import type { HostedProcess, ShellHost, ShellRun, TermTrapResult, Userland } from '../linux/host.ts';

/** The place of a module that a higher layer supplies. */
export class Slot<T> {
  private module: { get(): T } | undefined;

  register(module: { get(): T }): void {
    this.module = module;
  }

  get(): T {
    if (!this.module) throw new Error("the node's software is not registered (see src/sim/software/lazy-modules.ts)");
    return this.module.get();
  }
}

interface ShellSoftware {
  runCommand(argv: readonly string[], host: ShellHost): ShellRun;
  signalShell(argv: readonly string[], host: ShellHost, atUs: number): TermTrapResult | undefined;
  execProblem(userland: Userland, program: string, process: HostedProcess): string | undefined;
  promptProgram(image: string): string | undefined;
}

export const installedShell = new Slot<ShellSoftware>();
export const installedLayouts = new Slot<{ layoutOf(image: string): ImageLayout | undefined }>();
