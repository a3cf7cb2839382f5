// Decides whether `sh -c SCRIPT` replaces itself with its last command. exec-rules.test.ts has what the real shells do.
import { memoize } from '#lib/base/memoize.ts';
import { NO_REDIRECTS } from '#lib/shell/arithmetic-commands.ts';
import { parseShell } from '#lib/shell/parser.ts';
import { type NodeOf, type ShellNode, lastSimpleCommand } from '#lib/shell/syntax.ts';
import { isUnfinished } from '#lib/shell/tokens.ts';
import type { ExecRules, ShellScript } from '../../linux/host.ts';

type Commands = readonly NodeOf<'command'>[];

/** Lists the commands after which nothing is left to do, also inside branches and groups. */
function finalCommands(node: ShellNode | undefined): Commands {
  switch (node?.kind) {
    case 'sequence':
      return finalCommands(node.items.at(-1)?.node);
    case 'if':
      return [node.body, node.otherwise].flatMap(finalCommands);
    case 'case':
      return node.branches.flatMap(({ body }) => finalCommands(body));
    case 'command':
      if (node.background) return [];
      return node.body ? finalCommands(node.body) : [node];
    default:
      return [];
  }
}

/** Joining lines takes quadratic time, so those of a longer script are taken one by one. */
const MAX_JOINED_LENGTH = 20_000;

/** Returns the last line of a script, together with the lines that it continues. A shell reads and runs one such line at a time. */
const lastLineOf = memoize((text: string): string => {
  const continues = (before: string): boolean => text.length <= MAX_JOINED_LENGTH && isUnfinished(before);
  return text.split(/(?<=\n)/).reduce((before, line) => (continues(before) ? before + line : line), '');
}, 100);

const hasCommand = (line: string): boolean => !/^\s*(?:#.*)?\s*$/.test(line);

/** BusyBox knows that a line is the last only if no newline follows it. A YAML block such as `|` ends in one. */
function lastCommandsOfAsh({ text, root }: ShellScript): Commands {
  return !text.endsWith('\n') && hasCommand(lastLineOf(text)) ? finalCommands(root) : [];
}

/** bash stays for a redirection or a compound command, for `a; b && c`, and for `a & b`. */
function lastCommandsOfBash({ text, root }: ShellScript): Commands {
  const line = lastLineOf(text);
  if (!hasCommand(line)) return [];

  const parsed = parseShell(line, 'container', true);
  const items = parsed.kind === 'sequence' ? parsed.items : [];
  const [previous, last] = [items.at(-2), items.at(-1)];
  const endsNestedList = last?.when !== 'always' && items.slice(1).some(({ when }) => when === 'always');
  const followsJob = previous?.node.kind === 'command' && previous.node.background;
  if (last?.node.kind !== 'command' || endsNestedList || followsJob) return [];

  return lastSimpleCommand(root).filter(({ redirects }) => redirects === NO_REDIRECTS);
}

function lastCommands(script: ShellScript): Commands {
  switch (script.shell) {
    case 'ash':
      return lastCommandsOfAsh(script);
    case 'bash':
      return lastCommandsOfBash(script);
    case 'dash':
      return [];
    // The application is assumed to stop cleanly if it would under some shell.
    case 'unknown':
      return [...lastCommandsOfAsh(script), ...lastCommandsOfBash(script)];
  }
}

/** BusyBox stays even if the trap has been removed again. */
function staysForTraps(shell: ShellScript['shell'], conditions: string): boolean {
  return shell === 'ash' || conditions !== '';
}

export const EXEC_RULES: ExecRules = { lastCommands, staysForTraps };
