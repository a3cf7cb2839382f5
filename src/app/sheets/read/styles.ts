// Decides how a code block tells its commands from the rest.
import type { CodeBlock } from './blocks.ts';
import { isAssignment, isClusterCommand, isScriptLine, looksPrinted, readsAsCommand } from './command-lines.ts';
import { commandAfterUnknownPrompt, splitPrompt } from './prompts.ts';
import { indentOf, isBlank } from './source.ts';

/**
 * - `prompts`: the lines after a prompt are commands.
 * - `rootPrompts`: the same, with a lone `#` for a prompt.
 * - `script`: the lines are commands, unless they look like output.
 * - `unsure`: the block seems to be output, but has lines that could be commands.
 */
export type Style = 'prompts' | 'rootPrompts' | 'script' | 'unsure';

/** The hints about a code block that come from the rest of the sheet. */
export interface BlockContext {
  /** The sentence or the command before it makes it likely to be output. */
  readonly isOutputExpected: boolean;
  /** Another block shows that this author's prompt is a lone `#`. */
  readonly hasRootPrompts: boolean;
}

const SHELL =
  /^(?:(?:ba|z|k|fi)?sh|shell|shell-?script|console|terminal|(?:shell|sh|bash)-?session|powershell|pwsh|ps1?|cmd|bat|linux|kubectl|command)$/;
const PLAIN = /^(?:text|txt|plain|plaintext|none|)$/;
const OUTPUT = /^(?:output|out|log|logs|stdout|result)$/;

export const isShellLanguage = (language: string): boolean => SHELL.test(language);
export const isPlainLanguage = (language: string): boolean => PLAIN.test(language);
export const isOutputLanguage = (language: string): boolean => OUTPUT.test(language);

/** Chinese authors write their remarks without a sign. */
export const isComment = (line: string): boolean => /^\s*(?:#|\/\/|\p{Script=Han}|\d+[.、)] ?\p{Script=Han})/u.test(line);

export const beginsManifest = (line: string): boolean => /^(?:(?:apiVersion|kind): ?\S+|---)\s*(?:#.*)?$/.test(line);

/** Returns the command of `# kubectl get pods`. `# kubectl 常用命令` and `# watch the pods` have none. */
export function commandAfterHash(line: string): string | undefined {
  const rest = /^# ?(\S.*)/.exec(line)?.[1];
  const isRemark =
    rest === undefined || /^\S+ (?:\S+ ?)?\p{Script=Han}|^\S+ (?:the|an?|another|to|all|it|this|your) |^[^#'"]* and /u.test(rest);
  return !isRemark && readsAsCommand(rest) ? rest : undefined;
}

const isBareCommand = (line: string): boolean => indentOf(line) < 2 && readsAsCommand(line);

/** Whether a block has output directly below a line such as `# kubectl get pods`, which a comment would not have. */
export function showsRootPrompt({ lines }: CodeBlock): boolean {
  const hasOutput = (index: number): boolean => !isComment(lines[index + 1] ?? '') && looksPrinted(lines[index + 1] ?? '');
  return lines.some((line, index) => commandAfterHash(line) !== undefined && hasOutput(index)) && !lines.some(isBareCommand);
}

function beginsWithCommand({ language, lines }: CodeBlock, first: string, isOutputExpected: boolean): boolean {
  // `HOME=/root` may be printed by env.
  if (isAssignment(first) && !readsAsCommand(first)) return lines.some(isBareCommand) || (isShellLanguage(language) && !isOutputExpected);
  if (isShellLanguage(language)) return isScriptLine(first);
  return readsAsCommand(first) && (isPlainLanguage(language) || isClusterCommand(first));
}

/** Returns undefined if no line of the block could be a command. */
export function styleOf(block: CodeBlock, { isOutputExpected, hasRootPrompts }: BlockContext): Style | undefined {
  const { language, isMarked } = block;
  const lines = block.lines.filter((line) => !isBlank(line));
  const first = lines.find((line) => !isComment(line)) ?? '';
  const isTerminal = isShellLanguage(language) || isPlainLanguage(language);
  if (isOutputLanguage(language)) return undefined;

  // Indented prompts stand in the examples that a program prints. In another language, a prompt needs a known program.
  const hasPrompt = (line: string): boolean => {
    const { prompt, rest } = splitPrompt(line);
    return prompt !== '' && (line === first || indentOf(line) < 2) && (isTerminal || readsAsCommand(rest));
  };
  const isScript = !hasPrompt(first) && (isMarked || beginsWithCommand(block, first, isOutputExpected));
  if (isScript) return 'script';
  if (lines.some(hasPrompt)) return 'prompts';

  const hasHashCommand = lines.some((line) => commandAfterHash(line) !== undefined);
  const mayHaveRootPrompts = hasHashCommand && isTerminal && !lines.some(isBareCommand);
  if (showsRootPrompt(block) || (hasRootPrompts && mayHaveRootPrompts)) return 'rootPrompts';

  const hasClusterCommand = lines.some((line) => isBareCommand(line) && isClusterCommand(line));
  if (beginsManifest(first)) return hasClusterCommand ? 'script' : undefined;
  if (isShellLanguage(language) && !isOutputExpected && !looksPrinted(first)) return 'script';

  const hasIndentedCommand = isTerminal && lines.some((line) => readsAsCommand(line) && isClusterCommand(line));
  const mayHaveUnknownPrompt = isTerminal && !isOutputExpected && commandAfterUnknownPrompt(first) !== undefined;
  return hasClusterCommand || hasIndentedCommand || mayHaveUnknownPrompt || (mayHaveRootPrompts && first === '') ? 'unsure' : undefined;
}
