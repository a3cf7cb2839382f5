// Runs the page's kubectl against its own cluster. Commands run in sequence and share the cluster's state.
import { parseTime } from '#lib/base/time.ts';
import type { KubeConfig } from '#workstation/kubectl/default-config.ts';
import { KUBECTL } from '#workstation/kubectl/messages.ts';
import type { CommandLine, Configure, FileText, RunOutput } from '#workstation/kubectl/messages.ts';
import { runToEnd } from '#workstation/run-to-completion.ts';
import type { State } from './state-file.ts';
import { WorldServer } from './world-server.ts';
import type { WorldServerOptions } from './world-server.ts';

/** A command line and its inputs. */
export interface KubectlInvocation {
  readonly args: readonly string[];
  readonly stdin?: string;
  /** The texts of the files that the command may read, by name. */
  readonly files?: Readonly<Record<string, string>>;
  /** The current time in RFC 3339. Must not be earlier than the last change. */
  readonly now?: string;
  /** If false, the command runs in a copy of the cluster, so that a later command may use an earlier time. */
  readonly mutates?: boolean;
  /** If true, the command starts again with a new cluster. */
  readonly reset?: boolean;
}

export interface KubectlOptions {
  readonly state?: State | undefined;
  /** Contexts and users; defaults to the administrator's. `reset` restores it. */
  readonly config?: KubeConfig | undefined;
  /** Cluster options, in addition to those of the state. */
  readonly options?: WorldServerOptions['options'];
  /** Users by bearer token. */
  readonly tokens?: WorldServerOptions['tokens'];
}

/** Without a state, runs three nodes and all components. With a state, only the API server runs, serving the state's objects. */
export class KubectlCluster {
  private readonly options: KubectlOptions;
  private world: WorldServer | undefined;
  /** Microseconds since 1970 at the world's virtual time 0. */
  private epochUs = 0;

  constructor(options: KubectlOptions) {
    this.options = options;
  }

  run({ args, stdin = '', files = {}, now, mutates = true, reset }: KubectlInvocation): Pick<RunOutput, 'stdout' | 'stderr' | 'exitCode'> {
    const unixUs = parseTime(now ?? '') ?? this.options.state?.unixUs ?? Date.now() * 1000;
    if (reset) this.world = undefined;
    const world = (this.world ??= this.start(unixUs));
    const kernel = mutates ? world.kernel : world.kernel.copy();
    if (now !== undefined) kernel.runUntil(unixUs - this.epochUs);
    const texts: FileText[] = [{ name: '-', text: stdin }, ...Object.entries(files).map(([name, text]) => ({ name, text }))];
    const { stdout, stderr, exitCode } = runToEnd(kernel, args, texts);
    return { stdout, stderr, exitCode };
  }

  /** Runs a command of any program. */
  runLine({ program, args, files }: CommandLine): RunOutput {
    this.world ??= this.start(Date.now() * 1000);
    return runToEnd(this.world.kernel, args, files, { program });
  }

  private start(unixUs: number): WorldServer {
    const nodes = ['node-1', 'node-2', 'node-3'].map((name) => ({ name, cpu: '4', memory: '8Gi', pods: 110, zone: '' }));
    const { state, config, tokens, options } = this.options;
    const common = { seed: 1, options: { ...state?.options, ...options }, ...(tokens && { tokens }) };
    const world = new WorldServer(
      state
        ? { ...common, components: ['apiserver'], nodes: [], state: { ...state, unixUs } }
        : { ...common, components: ['apiserver', 'controller-manager', 'scheduler', 'nodes'], nodes, unixUs },
    );
    if (config) {
      const message: Configure = { type: 'kubectl-configure', config };
      world.kernel.input(KUBECTL, message);
    }
    this.epochUs = world.kernel.config.epochUs;
    return world;
  }
}
