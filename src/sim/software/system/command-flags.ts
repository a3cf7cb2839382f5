// Parses the command line of a Kubernetes component.

interface CommandFlags {
  /** By name, without dashes. A flag without a value is `true`. */
  readonly flags: ReadonlyMap<string, string>;
  readonly positional: readonly string[];
}

export function readFlags(words: readonly string[]): CommandFlags {
  const flags = new Map<string, string>();
  const positional: string[] = [];
  for (let i = 0; i < words.length; i++) {
    const [, name, value] = /^--?([\w-]+)(?:=(.*))?$/s.exec(words[i] ?? '') ?? [];
    if (name === undefined) positional.push(words[i] ?? '');
    else flags.set(name, value ?? (/^[^-]/.test(words[i + 1] ?? '') ? (words[++i] ?? '') : 'true'));
  }
  return { flags, positional };
}
