// Reads a code block as a terminal's transcript, and classes each of its lines.
import { isWatch } from '../followers.ts';
import type { Command, Unused } from '../sheet.ts';
import type { CodeBlock } from './blocks.ts';
import {
  isAssignment,
  isClusterCommand,
  isScriptLine,
  isSynopsis,
  mightBeCommand,
  readsAsCommand,
  withoutListMarks,
} from './command-lines.ts';
import { type Code, commandAt, offered } from './drafts.ts';
import { LineJoiner } from './joined-lines.ts';
import { commandAfterUnknownPrompt, splitPrompt } from './prompts.ts';
import { findLine, indentOf, isBlank } from './source.ts';
import { type Style, beginsManifest, commandAfterHash, isComment } from './styles.ts';

/** `unclear` lines could be commands. `manifest` and `output` lines are kept together with their neighbours. */
type LineClass = 'command' | 'unclear' | 'afterUnknownPrompt' | 'commentedOut' | 'comment' | 'manifest' | 'output';

interface Run {
  readonly lineClass: 'comment' | 'manifest' | 'output';
  readonly start: number;
}

/** The commands that print commands: a script's text, or advice on what to run next. */
const PRINTS_COMMANDS =
  /^(?:sudo )?(?:cat \S+\.sh|history|helm (?:install|upgrade|status|get)|kubeadm|minikube start|kind create)\b|\s(?:-h|--help)\b/;
/** The commands that print a file, which may hold anything. */
const PRINTS_FILE = /^(?:sudo )?(?:cat|less|more|head|tail|grep) [^<>]*$/;

/** Whether a command prints lines such as `HOME=/root`. */
export const printsAssignments = (command: string): boolean => /(?:^|\s)(?:env|printenv|set)\s*(?:$|\|)|(?:^|\s)cat [^<>]+$/.test(command);

/** Splits `kubectl apply -f a.yaml && kubectl get pods -w`, so that the watch can start while the change is under way. */
function withWatchApart(command: Command): readonly Command[] {
  const [, change, watch = ''] = /^(kubectl [^\n"'|;&#]*[^\s"'|;&#]) *(?:&&|;) *(kubectl [^\n;&]+)$/.exec(command.text) ?? [];
  return change !== undefined && isWatch(watch) ? [change, watch].map((text) => ({ ...command, text })) : [command];
}

class TranscriptReader {
  readonly parts: (Command | Unused | Code)[] = [];
  private readonly block: CodeBlock;
  private readonly style: Style;
  private readonly joiner: LineJoiner;
  private at = 0;
  private run: Run | undefined;
  /** The command whose output may follow. A comment ends that. */
  private lastCommand: string | undefined;
  /** The index of the next line that is neither empty nor a comment. */
  private nextContent = -1;

  constructor(block: CodeBlock, style: Style) {
    this.block = block;
    this.style = style;
    this.joiner = new LineJoiner(block.lines);
  }

  read(): void {
    while (this.at < this.block.lines.length) {
      const line = this.block.lines[this.at] ?? '';
      const lineClass = isBlank(line) ? undefined : this.classOf(line);
      if (lineClass === 'command' || lineClass === 'unclear' || lineClass === 'commentedOut') this.readCommand(line, lineClass);
      else if (lineClass === 'afterUnknownPrompt') this.readCommand(commandAfterUnknownPrompt(line) ?? line, 'unclear');
      else {
        if (lineClass && lineClass !== this.run?.lineClass) this.beginRun(lineClass);
        this.at++;
      }
    }
    this.endRun();
  }

  private get followsGap(): boolean {
    return isBlank(this.block.lines[this.at - 1]);
  }

  private classOf(line: string): LineClass {
    const running = this.run?.lineClass;
    const isInText = running === 'output' || running === 'manifest';
    // Indented commands stand in the advice that a program prints, if there is a program.
    const mayBeOwnCommand = running === 'output' && this.lastCommand === undefined && readsAsCommand(line) && isClusterCommand(line);
    if (isInText && indentOf(line) > 1) return mayBeOwnCommand ? 'unclear' : running;

    const { prompt, rest } = splitPrompt(line);
    if (prompt !== '') return rest === '' || rest === '^C' ? 'output' : rest.startsWith('#') ? 'comment' : 'command';
    if (isComment(line)) return this.classOfComment(line);
    if (running === 'manifest' && !readsAsCommand(line)) return 'manifest';
    if (beginsManifest(line) && running !== 'output' && !this.block.isMarked) return 'manifest';

    // No command could have printed this line.
    const isUnexplained = this.lastCommand === undefined && !this.block.isMarked && !isScriptLine(line);
    if (isUnexplained && commandAfterUnknownPrompt(line) !== undefined) return 'afterUnknownPrompt';

    if (this.style === 'script') return running === 'output' ? this.classAfterOutput(line) : this.classInScript(line);
    return this.classWithoutPrompt(line);
  }

  private classOfComment(line: string): LineClass {
    const { lines } = this.block;
    const hasCommand = commandAfterHash(line) !== undefined;
    if (hasCommand && this.style === 'rootPrompts') return 'command';

    if (this.nextContent <= this.at) this.nextContent = findLine(lines, this.at, (each) => !isBlank(each) && !isComment(each));
    const next = lines[this.nextContent] ?? '';
    const leadsToCommand = readsAsCommand(next) || splitPrompt(next).prompt !== '';
    const running = this.run?.lineClass;

    // A file has comments of its own, and a program may print some.
    const isInManifest = running === 'manifest' ? next !== '' && !leadsToCommand : running !== 'output' && beginsManifest(next);
    if (isInManifest && line.trimStart().startsWith('#')) return 'manifest';
    if (hasCommand) return 'commentedOut';
    return running === 'output' && !this.followsGap && !leadsToCommand && this.style !== 'rootPrompts' ? 'output' : 'comment';
  }

  private classInScript(line: string): LineClass {
    const isPrinted = isAssignment(line) && !readsAsCommand(line) && !this.followsGap && printsAssignments(this.lastCommand ?? '');
    if (this.block.isMarked || (isScriptLine(line) && !isPrinted)) return 'command';

    // Output needs a command before it.
    const isLoneWord = this.lastCommand === undefined && /^[a-z][\w-]*$/.test(line.trim());
    return mightBeCommand(line) || isLoneWord ? 'unclear' : 'output';
  }

  private classAfterOutput(line: string): LineClass {
    if (!isScriptLine(line) || (isAssignment(line) && !readsAsCommand(line) && !this.followsGap)) return 'output';

    const last = this.lastCommand ?? '';
    const isKnown = readsAsCommand(line) && line.trim().includes(' ') && !PRINTS_FILE.test(last);
    return !PRINTS_COMMANDS.test(last) && (this.followsGap || isKnown) ? 'command' : 'unclear';
  }

  /** An author may forget a prompt, but a program may also print a command. */
  private classWithoutPrompt(line: string): LineClass {
    if (!readsAsCommand(line)) return 'output';

    const isPrintedText = [PRINTS_COMMANDS, PRINTS_FILE].some((pattern) => pattern.test(this.lastCommand ?? ''));
    const isForgotten = this.style === 'prompts' && this.run?.lineClass !== 'output' && !isPrintedText;
    // A sentence may begin with a command.
    if (isForgotten && line.trim().includes(' ') && !/^[^#"']*\p{Script=Han}/u.test(line)) return 'command';
    return isClusterCommand(line) || (this.run?.lineClass !== 'output' && !isPrintedText) ? 'unclear' : 'output';
  }

  private beginRun(lineClass: Run['lineClass']): void {
    this.endRun();
    this.run = { lineClass, start: this.at };
    if (lineClass === 'comment') this.lastCommand = undefined;
  }

  private endRun(): void {
    const { run, block } = this;
    if (!run) return;

    const place = { line: block.line + run.start, text: block.lines.slice(run.start, this.at).join('\n').trimEnd() };
    const isPrinted = run.lineClass === 'output' ? this.parts.length > 0 || this.style !== 'script' : this.lastCommand !== undefined;
    const language = run.lineClass === 'manifest' ? 'yaml' : '';

    if (run.lineClass === 'comment') this.parts.push({ kind: 'unused', reason: 'comment', ...place });
    else this.parts.push({ kind: 'code', ...place, language, info: '', isPrinted, aside: block.aside });
    this.run = undefined;
  }

  private readCommand(line: string, lineClass: 'command' | 'unclear' | 'commentedOut'): void {
    this.endRun();
    const afterHash = commandAfterHash(line);
    const { prompt, rest } = afterHash === undefined ? splitPrompt(line) : { prompt: lineClass === 'command' ? '#' : '', rest: afterHash };

    const lines = lineClass === 'commentedOut' ? [rest] : this.joiner.commandAt(this.at, rest, prompt !== '');
    const command = commandAt(this.block.line + this.at, lines.join('\n'), prompt);
    this.at += lines.length;
    if (lineClass === 'command') this.lastCommand = command.text;

    const reason = lineClass === 'command' ? (this.block.aside ?? (isSynopsis(command.text) ? 'synopsis' : undefined)) : lineClass;
    this.parts.push(...(reason ? [offered(command, reason)] : withWatchApart(command)));
  }
}

export function transcriptOf(block: CodeBlock, style: Style): readonly (Command | Unused | Code)[] {
  const reader = new TranscriptReader(block, style);
  reader.read();
  return reader.parts;
}

/** Removes the numbers of a list of commands. The lines of a here-document are data. */
export function withoutNumbering(block: CodeBlock): CodeBlock {
  return block.lines.some((line) => line.includes('<<')) ? block : { ...block, lines: block.lines.map(withoutListMarks) };
}
