// Recognises the commands that do for a Dockerfile, a chart or a kustomization what Apply does for a manifest.
import { splitCommand } from '#app/state/command-line.ts';

export interface FileCommand {
  readonly kind: 'build' | 'kustomize' | 'install' | 'upgrade';
  /** The image, the folder or the release. It is empty if the command does not name it plainly. */
  readonly name: string;
}

function flagValue(args: readonly string[], ...flags: readonly string[]): string | undefined {
  const words = args.flatMap((arg) => (arg.startsWith('-') ? arg.split('=') : arg));
  const index = words.findIndex((word) => flags.includes(word));
  return index < 0 ? undefined : words[index + 1];
}

export function fileCommandOf(command: string): FileCommand | undefined {
  const split = splitCommand(command);
  if (typeof split === 'string') return undefined;

  const { program = 'kubectl', args } = split;
  const [verb, operand = ''] = args;
  if (program === 'docker' && args.slice(0, 2).includes('build')) return { kind: 'build', name: flagValue(args, '-t', '--tag') ?? '' };
  if (program === 'helm' && (verb === 'install' || verb === 'upgrade')) return { kind: verb, name: operand.startsWith('-') ? '' : operand };

  const folder = program === 'kubectl' && verb === 'apply' ? flagValue(args, '-k', '--kustomize') : undefined;
  return folder === undefined ? undefined : { kind: 'kustomize', name: folder };
}
