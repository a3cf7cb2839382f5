// Commands that only group subcommands (models cmdutil.DefaultSubCommandRun).
import type { Command } from '../command.ts';
import { KubectlError, usageError } from '../errors.ts';

/** `to` is the stream for the help when no subcommand follows. That is still an error, unless the command is `lenient` and never fails. */
export function group(
  name: string,
  about: string,
  {
    aliases = [],
    to = 'stderr',
    lenient = false,
  }: { readonly aliases?: readonly string[]; readonly to?: 'stdout' | 'stderr'; readonly lenient?: boolean } = {},
): Command {
  return {
    name,
    aliases,
    about,
    flags: [],
    run(shell) {
      if (shell.words.length > 0 && !lenient) throw usageError(name, `unknown command ${JSON.stringify(shell.words.join(' '))}`);
      throw new KubectlError('', { help: to, exitCode: Number(!lenient) });
    },
  };
}
