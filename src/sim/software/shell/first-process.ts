// Follows which program is the process that a container's command has started. Only that process gets the stop signal.
import { SHELL_PROCESS } from '../../linux/host.ts';
import { programName } from '../../linux/names.ts';

export class FirstProcess {
  /** Undefined while the command's own program is the first process. */
  program: string | undefined;
  /** The number of processes above the running command. */
  private depth = 0;

  /** Runs `work` in a process that stays as the parent of what `work` starts. */
  under(parent: string, work: () => number): number {
    if (this.depth === 0) this.program = parent;
    this.depth++;
    const code = work();
    this.depth--;
    return code;
  }

  underShell(work: () => number): number {
    return this.under(SHELL_PROCESS, work);
  }

  /** Runs `work` as a program that takes the place of the running shell. */
  replacedBy(path: string, work: () => number): number {
    this.depth--;
    if (this.depth === 0) this.program = programName(path);
    const code = work();
    this.depth++;
    return code;
  }
}
