// kubectl describe (models kubectl's pkg/cmd/describe).
import type { Command } from '../command.ts';
import { pageOf } from '../describe/object.ts';
import { KubectlError } from '../errors.ts';
import { FILE_FLAGS, fileItems, hasFiles } from '../files.ts';
import { flag } from '../flags.ts';
import type { Task } from '../program.ts';
import { ALL_NAMESPACES, LABEL_SELECTOR, liveItems } from '../resources.ts';
import { targets } from '../targets.ts';
import type { Shell } from '../shell.ts';

export const describe: Command = {
  name: 'describe',
  about: 'Show details of a specific resource or group of resources.',
  flags: [
    ...FILE_FLAGS,
    LABEL_SELECTOR,
    ALL_NAMESPACES,
    flag('show-events', 'bool', { initial: 'true' }),
    flag('chunk-size', 'int', { initial: '500' }),
  ],
  *run(shell) {
    const { words, flags } = shell;
    if (words.length === 0 && !hasFiles(shell))
      throw new KubectlError(
        'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
      );
    const items = hasFiles(shell)
      ? yield* fileItems(shell, { gathersErrors: true })
      : yield* liveItems(shell, yield* targets(shell, words, true));
    const failed = shell.errors.at(0);
    const withEvents = flags.on('show-events') && (flags.has('show-events') || (items.length <= 1 && !failed));
    if (failed?.status?.code === 404 && words.length === 2) return yield* describeMatching(shell, failed, withEvents);
    let text = '';
    for (const item of items) {
      const page = yield* pageOf(shell, item, withEvents);
      text += page === '' || text === '' ? page : `\n\n${page}`;
    }
    shell.stdout += text;
    if (items.length === 0 && !failed)
      shell.printStderr(flags.on('all-namespaces') ? 'No resources found' : `No resources found in ${shell.namespace} namespace.`);
  },
};

/** If no object has the exact name, treats it as a name prefix. */
function* describeMatching(shell: Shell, notFound: KubectlError, withEvents: boolean): Task {
  const [type = '', prefix = ''] = shell.words;
  shell.errors.splice(shell.errors.indexOf(notFound), 1);
  const all = yield* targets(shell, [type], true);
  if (all.length > 1) throw new KubectlError('you may only specify a single resource type');
  const matching = (yield* liveItems(shell, all)).filter(({ name }) => name.startsWith(prefix));
  if (matching.length === 0 && shell.errors.length === 0) throw notFound;
  for (const item of matching) shell.print(yield* pageOf(shell, item, withEvents));
}
