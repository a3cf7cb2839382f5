import type { FactsByImage } from '#lib/calls/image-facts.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { ClientData } from '#sim/wire/streams.ts';
import type { KubeConfig } from './default-config.ts';
import type { FieldProblem } from './errors.ts';

export const KUBECTL = 'kubectl';

export interface FileText {
  readonly name: string;
  readonly text: string;
}

/** `args` are the arguments of kubectl, or of `program` if it is set. */
export interface CommandLine {
  readonly program?: 'curl' | 'date' | 'docker' | 'helm' | 'kind' | 'minikube' | 'sleep' | 'ssh' | 'wget';
  readonly args: readonly string[];
  readonly files: readonly FileText[];
}

/** The input that runs one command line. */
export interface RunCommand extends CommandLine {
  readonly type: 'kubectl-run';
  readonly imageFacts?: FactsByImage;
}

/** Ctrl-C for the command started by the message with this id. */
export interface StopCommand {
  readonly type: 'kubectl-stop';
  readonly run: number;
}
/** Keyboard input for an interactive command, such as a shell in a container. */
export interface TypeInto {
  readonly type: 'kubectl-type';
  readonly run: number;
  readonly sent: ClientData;
}
/** Replaces the kubeconfig. */
export interface Configure {
  readonly type: 'kubectl-configure';
  readonly config: KubeConfig;
}

/** The two versions that `kubectl diff` compares. Undefined stands for an object that does not exist. */
export interface ObjectDiff {
  readonly object: string;
  readonly live: ApiObject | undefined;
  readonly merged: ApiObject | undefined;
}

/** How many of a command's objects have been processed. */
export interface Progress {
  readonly done: number;
  readonly total: number;
}

export interface RunOutput {
  readonly stdout: string;
  readonly stderr: string;
  /** For the first lines of stderr, the length that stdout had when each was printed. */
  readonly stderrAt?: readonly number[];
  /** undefined while the command runs. */
  readonly exitCode: number | undefined;
  readonly problems: readonly FieldProblem[];
  readonly diffs: readonly ObjectDiff[];
  /** The command failed after it met a limit of the simulator, so it might succeed on a real cluster. */
  readonly hasSimulatorLimit?: true;
  /** The files that the command wrote, for the terminal to save. helm names an empty folder with a final slash. */
  readonly written?: readonly FileText[];
  /** Set while a command processes objects one by one. */
  readonly progress?: Progress;
}
