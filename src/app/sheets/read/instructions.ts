// Makes steps of the commands that a sentence plainly tells the reader to run, and offers the unknown programs of a list.
import type { Command, Unused } from '../sheet.ts';
import { isAssignment, isClusterCommand, isProgram, looksPrinted } from './command-lines.ts';
import { commandAt, commandIn, offered } from './drafts.ts';
import { HEDGES, LEADS_TO_COMMAND, ORDERS_COMMAND } from './phrases.ts';
import { splitPrompt } from './prompts.ts';
import { LINE_LENGTH_MAX, LINE_START, inlineCommands, loneCodeOf } from './prose.ts';
import type { Source, SourceLine } from './source.ts';

/** `2. Run`, `2、执行` or `**Step 2:**`. */
const NUMBERED = /^[\s>*]*(?:\d+[.)、]|step \d|步骤|第.{1,2}步)/i;
/** A command that cannot be taken back: `kubectl delete pod web`, `helm uninstall shop` or `rm -r lab`. */
const DESTROYS = /(?:^|\s)(?:delete|drain|uninstall|rmi?|prune|reset)\s/;
/** A program with arguments, or a script: `direnv allow .` or `./setup.sh`, but not `replicas: 3`. */
const COMMAND_SHAPE = /^(?:[a-z][\w.-]* +[^\s=:]|\.{1,2}\/\S)/;
/** The ways in which a sentence names a command without all that it needs. */
const INCOMPLETE = [
  // `kubectl delete pod` and `kubectl create secret generic`
  /^\S+ (?:create(?: secret| service)?|delete|edit|expose|label|annotate|patch|scale|taint|rollout \w+|set \w+) [a-z-]+$/,
  // `kubectl run web`, `kubectl create deployment web` and `kubectl scale deployment web`
  /^\S+ (?:(?:run|create deploy\w*) (?!.*--image)|scale (?!.*--replicas))/,
  // `kubectl logs --previous`, `kubectl exec -it` and `kubectl get pods -o`
  /^\S+ (?:apply|create|delete|describe|drain|exec|get|logs|run)(?: -\S+)+$| -[lno]$/,
  // `helm install web` and `helm repo add`
  /^helm (?:install|upgrade) \S+$|^helm repo add$/,
];
const REPEATED_LINES_MAX = 20;
/** A longer paragraph is a reference, and judging each of its commands would be slow. */
const JUDGED_COMMANDS_MAX = 20;
/** Stands for the command in its sentence. */
const PLACE = '\uFFFC';

/** Returns the words of a command's sentence before and after it, with other inline code left out. */
function wordsAround(command: Command, markdown: string): readonly [before: string, after: string] | undefined {
  const masked = markdown.replaceAll(/(`{1,3})([^`]+)\1/g, (_all, _ticks, code: string) =>
    splitPrompt(code.trim()).rest === command.text ? PLACE : 'code',
  );
  const sentence = masked.split(/(?<=[.!?])\s+|(?<=[。！？；])/).find((each) => each.includes(PLACE));
  const [before = '', after] = sentence?.replaceAll('*', '').split(PLACE) ?? [];
  return after === undefined ? undefined : [before.trim(), after];
}

/** "Use `kubectl get pods` to list them:" only introduces a block that has the command again. */
function isRepeatedIn(code: readonly string[], { text }: Command, paragraph: Source): boolean {
  const leadsToCode = /[:：]\s*$/.test(paragraph.map((line) => line.text).join(''));
  const commands = code.slice(0, REPEATED_LINES_MAX).map((line) => splitPrompt(line).rest);
  return commands.some((command) => (leadsToCode ? command.startsWith(text) : command === text));
}

function isInstructed(command: Command, paragraph: Source): boolean {
  const written = paragraph.map(({ text }) => text.replace(LINE_START, '')).join(' ');
  const markdown = written.replaceAll(/<code>([^<>`]+)<\/code>/g, '`$1`');
  const [before, after] = (markdown.length <= LINE_LENGTH_MAX && wordsAround(command, markdown)) || [];
  if (before === undefined || HEDGES.test(`${before} ${PLACE}${after}`)) return false;
  if (INCOMPLETE.some((pattern) => pattern.test(command.text))) return false;

  const isNumbered = NUMBERED.test(paragraph[0]?.text ?? '');
  const isOrdered = ORDERS_COMMAND.test(before);
  if (DESTROYS.test(command.text)) return isNumbered && (isOrdered || /[:：]$/.test(before));
  // Outside a list of steps, another program's command is often meant for another machine.
  return isNumbered ? isOrdered || LEADS_TO_COMMAND.test(before) : isOrdered && isClusterCommand(command.text);
}

/** Offers a line that has nothing but code in backticks, if the code could be a command of a program that is not known. */
function unknownCommands({ text, line }: SourceLine): readonly Unused[] {
  const { prompt, rest } = splitPrompt(text.length > LINE_LENGTH_MAX ? '' : loneCodeOf(text));
  const isLoneProgram = NUMBERED.test(text) && (isProgram(rest) || isAssignment(rest));
  // `kubectl get` only names a command.
  const isMention = isClusterCommand(rest) && rest.split(' ').length < 3;

  const mightBeOne = (COMMAND_SHAPE.test(rest) || isLoneProgram) && !looksPrinted(rest) && !isMention;
  return mightBeOne ? [offered(commandAt(line, rest, prompt), 'unclear')] : [];
}

export function instructedCommands(paragraph: Source, nextCode: readonly string[]): readonly (Command | Unused)[] {
  const found = inlineCommands(paragraph);
  const mayHaveSteps = paragraph[0]?.aside === undefined && found.length <= JUDGED_COMMANDS_MAX;

  const judged = found.map((part) => {
    const command = part.kind === 'unused' && part.reason === 'inSentence' ? commandIn(part) : undefined;
    return command && mayHaveSteps && isInstructed(command, paragraph) && !isRepeatedIn(nextCode, command, paragraph) ? command : part;
  });

  const linesWithCommands = new Set(found.map(({ line }) => line));
  const unknown = paragraph.filter(({ line }) => !linesWithCommands.has(line)).flatMap(unknownCommands);
  return [...judged, ...unknown].toSorted((a, b) => a.line - b.line);
}
