// kubectl before version 12, and the runs that have an older helm, curl and wget.
import { hasRule } from '#lib/base/compat/rules.ts';
import type { ClusterOptions } from '#lib/base/compat/versions.ts';
import type { JsonObject } from '#lib/base/json.ts';
import type { Command } from '#workstation/kubectl/command.ts';
import { checkConnection, contextOf, type Context } from '#workstation/kubectl/config.ts';
import { ADMINISTRATOR, serversOf, type User } from '#workstation/kubectl/default-config.ts';
import { KubectlError } from '#workstation/kubectl/errors.ts';
import type { Task } from '#workstation/kubectl/program.ts';
import { Run } from '#workstation/run.ts';
import type { Shell } from '#workstation/kubectl/shell.ts';
import type { ShellHost } from '#sim/linux/host.ts';
import { VERSION_6_HELM } from './helm.ts';
import { buildUnchecked } from './kustomization.ts';
import { LISTS_ONLY, isDefaultFile, readUnchecked, writeToFirstFile } from './kubeconfig.ts';
import { Version12Run, Version12Shell } from './version-12.ts';
import { clockRandomShell, olderShells } from '../shell/lazy-modules.ts';

class Version11Shell extends Version12Shell {
  override readonly unstoredKinds = [];
}

class Version7Shell extends Version11Shell {
  override runKustomize = buildUnchecked;
}

class Version6Shell extends Version7Shell {
  override readonly interpreter: ShellHost['interpreter'] = (host) => new (clockRandomShell.get().ShellWithClockRandom)(host);
}

class Version4Shell extends Version6Shell {
  override bodyToCreate(object: JsonObject): JsonObject {
    return object;
  }
}

class Version11Run extends Version12Run {
  static override readonly Shell = Version11Shell;
}

class Version7Run extends Version11Run {
  static override readonly Shell = Version7Shell;
  static override readonly readConfig: typeof Run.readConfig = (source) => Run.readConfig({ ...source, type: LISTS_ONLY });
  static override readonly writeConfig: typeof Run.writeConfig = (source, written) =>
    Run.writeConfig({ ...source, type: LISTS_ONLY }, written);
}

class Version6Run extends Version7Run {
  static override readonly Shell = Version6Shell;
  override readonly helmBehavior = VERSION_6_HELM;
}

class Version4Run extends Version6Run {
  static override readonly Shell = Version4Shell;
}

/** Every server of the kubeconfig leads to the cluster, and a user without a token is the administrator. */
class UncheckedShell extends Version4Shell {
  override readonly servers = serversOf(this.config);
  override readonly interpreter: ShellHost['interpreter'] = (host) => new (olderShells.get().OlderShell)(host);

  /** Lines without a value are skipped. */
  override generatorPairs(text: string): ReturnType<Shell['generatorPairs']> {
    return super.generatorPairs(text.replaceAll(/^[^=\n]*$/gm, ''));
  }

  /** The last value wins. */
  override onRepeatedKey(): void {}

  /** The current context need not exist, and only a user's token is read. */
  protected override resolveContext(): Context {
    const { config, flags } = this;
    if (!isDefaultFile(flags.text('kubeconfig'))) this.requireKubeconfig();
    const currentContext = config.contexts[config.currentContext] ? config.currentContext : '';
    const users = Object.entries(config.users).map(([name, { token }]) => [name, typeof token === 'string' ? { token } : {}] as const);
    return contextOf({ ...config, currentContext, users: Object.fromEntries(users) }, flags);
  }

  protected override connect(): User {
    const { context, flags } = this;
    checkConnection(this.servers.includes(context.server), context, flags, this.unixUs);
    const token = flags.text('token') || context.entry?.token;
    const user = token === undefined ? ADMINISTRATOR : { user: '', groups: [], token };
    if (flags.text('as') === '') return user;
    const uid = flags.has('as-uid') && { uid: flags.text('as-uid') };
    return { ...user, impersonate: { user: flags.text('as'), groups: flags.all('as-group'), ...uid } };
  }
}

/** Ends `kubectl cp POD:PATH FILE` when it has found the pod and is about to open a stream. */
function* refuseDownload(copy: Task): Task {
  let step = copy.next();
  while (!step.done && step.value.type !== 'open') step = copy.next(yield step.value);
  throw new KubectlError('this kubectl has no directory to write to. To see the file: kubectl exec POD -- cat PATH');
}

class UncheckedRun extends Version6Run {
  static override readonly Shell = UncheckedShell;
  static override readonly readConfig = readUnchecked;
  static override readonly writeConfig = writeToFirstFile;

  protected override start(command: Command, shell: Shell): ReturnType<Command['run']> {
    if (command.name === 'apply' && shell.flags.text('applyset') !== '')
      throw new KubectlError("unknown flag: --applyset\nSee 'kubectl apply --help' for usage.");
    const task = command.run(shell);
    return task && command.name === 'cp' && shell.words[0]?.includes(':') ? refuseDownload(task) : task;
  }
}

export function runClassOf(options: ClusterOptions): typeof Run {
  if (!hasRule(options, 'kubectlChecks')) return UncheckedRun;
  if (!hasRule(options, 'recreateSavedObjects')) return Version4Run;
  if (!hasRule(options, 'helmCharts')) return Version6Run;
  if (!hasRule(options, 'fileShapes')) return Version7Run;
  return hasRule(options, 'bindingFiles') ? Version12Run : Version11Run;
}
