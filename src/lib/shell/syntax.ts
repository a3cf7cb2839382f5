// The syntax tree of a script. Words keep their quotes until they are expanded.

export type ShellNode =
  /** A simple command, or a compound `body` with redirections: `while …; done >> FILE &`. */
  | {
      readonly kind: 'command';
      readonly words: readonly string[];
      readonly redirects: Redirects;
      readonly background: boolean;
      readonly body?: ShellNode;
      /** `( … )`: its variables and its `exit` do not affect the parent. */
      readonly isSubshell?: boolean;
    }
  | { readonly kind: 'pipe'; readonly nodes: readonly ShellNode[] }
  | { readonly kind: 'sequence'; readonly items: readonly { readonly when: 'always' | 'ok' | 'failed'; readonly node: ShellNode }[] }
  | { readonly kind: 'not'; readonly node: ShellNode }
  /** `step` is the third part of `for (( …; …; … ))`. */
  | { readonly kind: 'while'; readonly until: boolean; readonly condition: ShellNode; readonly body: ShellNode; readonly step?: ShellNode }
  | { readonly kind: 'for'; readonly variable: string; readonly words: readonly string[]; readonly body: ShellNode }
  | {
      readonly kind: 'case';
      readonly word: string;
      readonly branches: readonly { readonly patterns: readonly string[]; readonly body: ShellNode }[];
    }
  | { readonly kind: 'function'; readonly name: string; readonly body: ShellNode }
  /** Stands for the rest of a script that cannot be parsed. */
  | { readonly kind: 'syntaxError'; readonly message: string }
  | { readonly kind: 'if'; readonly condition: ShellNode; readonly body: ShellNode; readonly otherwise: ShellNode | undefined };

export type NodeOf<Kind extends ShellNode['kind']> = Extract<ShellNode, { readonly kind: Kind }>;

/** Lists the simple command with which a script ends: `nginx` in `date && nginx`, but nothing in `nginx | tee` or `nginx &`. */
export function lastSimpleCommand(node: ShellNode): readonly NodeOf<'command'>[] {
  const last = node.kind === 'sequence' ? node.items.at(-1)?.node : undefined;
  if (last) return lastSimpleCommand(last);
  return node.kind === 'command' && !node.body && !node.background ? [node] : [];
}

/** `<`, `<<EOF`, `>`, `>>`, `2>`, `2>&1` and `>&2`. */
export interface Redirects {
  readonly input: string | undefined;
  /** A here-string or here-document, as a word without the last newline. */
  readonly inputText?: string;
  readonly output: { readonly path: string; readonly append: boolean } | undefined;
  readonly errors: { readonly path: string; readonly append: boolean } | undefined;
  readonly errorsToOutput: boolean;
  readonly outputToErrors: boolean;
  /** True for `2>&1 >FILE`, where the stream is duplicated before the redirection to a file. */
  readonly duplicatesFirst?: boolean;
}

export class ShellSyntaxError extends Error {
  /** The unexpected token; undefined if the text ended too early, so that more lines may complete it. */
  readonly token: string | undefined;

  constructor(message: string, token?: string) {
    super(message);
    this.token = token;
  }
}
