// Rewrites the commands that a word processor has capitalised, and ordinary PowerShell, as a Unix shell expects them.
import type { Block, CodeBlock } from './blocks.ts';
import { isClusterCommand, looksPrinted, readsAsCommand } from './command-lines.ts';
import { splitPrompt } from './prompts.ts';
import { LINE_LENGTH_MAX, isBareCommand } from './prose.ts';
import { isPlainLanguage, isShellLanguage } from './styles.ts';

/** The programs whose capitalised name, before such a word, begins no sentence: `Helm install`, `Curl -s` or `Mkdir lab`. */
const COMMAND_STARTS = [
  /kubectl \S+/,
  /helm (?:create|get|history|install|list|ls|repo|rollback|search|show|status|template|uninstall|upgrade)\b/,
  /minikube (?:addons|dashboard|delete|image|ip|kubectl|service|ssh|start|status|stop|tunnel)\b/,
  /docker (?:build|exec|images|login|logs|ps|pull|push|rmi?|run|stop|tag)\b/,
  /(?:curl|wget) (?:-|http)|git clone |sudo \S+ |export \w+=|(?:cd|mkdir|cat|vim?) [\w./~-]+$/,
];
/** Such a start at the beginning of a line or of inline code, or after a prompt or a number: `$ Kubectl get`. */
const COMMAND_START = new RegExp(
  String.raw`(?<=^\s{0,12}|[$#>%] |\x60|^\d{1,2}[.)] )(?=${COMMAND_STARTS.map(({ source }) => source).join('|')})\w+`,
  'gi',
);

const POWERSHELL = /^(?:powershell|pwsh|ps1?)$/;
/** Captures `env:`, the name and the value of `$env:NS = "dev"`. */
const ASSIGNMENT = /^\$(env:)?([A-Za-z_]\w*) *= *(\S.*)$/i;
/** A value that both shells read alike, perhaps before a comment: `"dev"`, `'dev'`, `3` or `$other`. */
const LITERAL = /^(?:"[^"`]*"|'[^']*'|\d+|\$\w+)(?: +#.*)?$/;
/** Captures the command of `(kubectl get pods)` and `$(kubectl get pods)`. */
const BRACKETED = /^\$?\((.*)\)$/;

/** `isCommand` gets the text from the program's name on. */
function withLowerCasePrograms(line: string, isCommand: (text: string, start: number) => boolean): string {
  if (line.length > LINE_LENGTH_MAX) return line;

  return line.replaceAll(COMMAND_START, (name, start: number) => {
    const text = name.toLowerCase() + line.slice(start + name.length);
    return name !== name.toLowerCase() && isCommand(text, start) ? name.toLowerCase() : name;
  });
}

/** A comment such as `# Kubectl get lists objects` stays as it is. */
function respelledCode(line: string): string {
  const isComment = line.trimStart().startsWith('#');
  return withLowerCasePrograms(line, (text) => !isComment && readsAsCommand(text) && !looksPrinted(text) && !/[a-z][.:]$/.test(text));
}

function respelledProse(line: string): string {
  const isInline = (start: number): boolean => line[start - 1] === '`';
  return withLowerCasePrograms(line, (text, start) => (isInline(start) ? readsAsCommand(text) : isBareCommand(text)));
}

/** Returns undefined if the command is no assignment. */
function unixAssignment(command: string): string | undefined {
  const [, environment, name, value = ''] = ASSIGNMENT.exec(command) ?? [];
  if (name === undefined) return undefined;

  const target = environment ? `export ${name}` : name;
  const inner = BRACKETED.exec(value)?.[1] ?? value;
  if (LITERAL.test(value)) return `${target}=${value}`;
  if (readsAsCommand(inner) && isClusterCommand(inner)) return `${target}=$(${inner})`;

  // The value needs PowerShell. Without its spaces, the line is offered as unclear, and not taken for output.
  return `$${environment ?? ''}${name}=${value}`;
}

/** `.\helm.exe install web .\chart -n $env:NS` becomes `helm install web ./chart -n $NS`. */
function unixWords(command: string): string {
  return command
    .replace(/^(?:\.\\)?(helm|minikube|docker|curl)\.exe\b|^\.\\(kubectl)(?:\.exe)?\b/, '$1$2')
    .replaceAll(/\$env:(?=\w+\b(?! *=))/gi, '$')
    .replaceAll(/(?<=[\s=])\.{1,2}\\\S+/g, (path) => path.replaceAll('\\', '/'));
}

function respelledLines({ lines, language }: CodeBlock): readonly string[] {
  const isPowerShell = POWERSHELL.test(language) || lines.some((line) => /^PS\b|\$env:|^\$\w+ += /.test(line));
  // The lines of a here-document are data.
  const documentStart = lines.findIndex((line) => line.includes('<<'));

  return lines.map((written, index) => {
    if (documentStart >= 0 && index > documentStart) return written;

    const line = respelledCode(written);
    if (!isPowerShell || line.length > LINE_LENGTH_MAX) return line;

    const { rest } = splitPrompt(line);
    const command = unixWords(rest.trimEnd());
    return line.slice(0, line.length - rest.length) + (unixAssignment(command) ?? command);
  });
}

export function respell(block: Block): Block {
  if (block.kind === 'heading') return block;
  if (block.kind === 'prose') return { ...block, lines: block.lines.map((line) => ({ ...line, text: respelledProse(line.text) })) };

  const isTerminal = isShellLanguage(block.language) || isPlainLanguage(block.language);
  return isTerminal ? { ...block, lines: respelledLines(block) } : block;
}
