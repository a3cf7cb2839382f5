// kubectl drain (models kubectl's pkg/cmd/drain).
import type { Command } from '../../command.ts';
import { KubectlError } from '../../errors.ts';
import { bool, flag } from '../../flags.ts';
import { dryRunOf, report } from '../../print.ts';
import type { Task } from '../../program.ts';
import type { Shell } from '../../shell.ts';
import { parseSelector } from '../../../sim/api/selector-parser.ts';
import { NODE_FLAGS, namedNodes, setSchedulable } from './cordon.ts';
import { evictOrDeletePods } from './evict.ts';
import { messageOf, podsOn, joinErrors } from './filters.ts';

export const drain: Command = {
  name: 'drain',
  about: 'Drain node in preparation for maintenance.',
  flags: [
    ...NODE_FLAGS,
    bool('force'),
    bool('ignore-daemonsets'),
    bool('delete-emptydir-data'),
    flag('grace-period', 'int', { initial: '-1' }),
    flag('timeout', 'duration', { initial: '0s' }),
    flag('pod-selector'),
    bool('disable-eviction'),
    flag('skip-wait-for-delete-timeout', 'int', { initial: '0' }),
    flag('chunk-size', 'int', { initial: '500' }),
  ],
  *run(shell) {
    const nodes = yield* namedNodes(shell, 'drain');
    requireSelector(shell.flags.text('pod-selector'));
    yield* setSchedulable(shell, nodes, false);
    const failed: { readonly name: string; readonly errors: readonly string[] }[] = [];
    for (const { name, object } of nodes) {
      const errors = yield* drainNode(shell, name);
      if (errors.length === 0) {
        report(shell, 'drained', object);
        continue;
      }
      shell.printStderr(`error: unable to drain node ${JSON.stringify(name)} due to error: ${joinErrors(errors)}, continuing command...`);
      failed.push({ name, errors });
    }
    if (failed.length === 0) return;
    shell.printStderr(`There are pending nodes to be drained:\n${failed.map(({ name }) => ` ${name}`).join('\n')}`);
    const [only] = failed;
    const lines = failed.length === 1 && only ? only.errors : failed.map(({ errors }) => joinErrors(errors));
    shell.errors.push(...lines.map((line) => new KubectlError(line, { isPlain: true })));
  },
};

function requireSelector(selector: string): void {
  try {
    parseSelector(selector);
  } catch {
    throw new KubectlError('--pod-selector=<pod_selector> must be a valid label selector');
  }
}

/** Drains a node. Returns the errors that prevented the drain. */
function* drainNode(shell: Shell, node: string): Task<readonly string[]> {
  try {
    const { taken, warnings, errors } = yield* podsOn(shell, node);
    if (errors.length > 0) return errors;
    if (warnings !== '') shell.warn(warnings);
    if (dryRunOf(shell) === 'client') {
      for (const { metadata } of taken) shell.print(`evicting pod ${metadata.namespace ?? ''}/${metadata.name ?? ''} (dry run)`);
      return [];
    }
    const failures = yield* evictOrDeletePods(shell, taken);
    if (failures.length > 0) yield* reportPendingPods(shell, node, failures);
    return failures;
  } catch (error) {
    return [messageOf(error)];
  }
}

function* reportPendingPods(shell: Shell, node: string, failures: readonly string[]): Task {
  const { taken, errors } = yield* podsOn(shell, node);
  if (taken.length > 0)
    shell.printStderr(
      `There are pending pods in node ${JSON.stringify(node)} when an error occurred: ${joinErrors(failures)}\n${taken.map(({ metadata }) => `pod/${metadata.name ?? ''}`).join('\n')}`,
    );
  if (errors.length > 0) shell.stderr += `Following errors occurred while getting the list of pods to delete:\n${joinErrors(errors)}`;
}
