// Carries out what was typed: pipelines of kubectl and of the small programs that read text, files that are the editor's tabs.
import { readArgs } from '../../base/programs/args.ts';
import { COMPARISONS } from '../../base/programs/comparisons.ts';
import { filesOf, filters, isInPlace } from '../../base/programs/filters.ts';
import type { CommandLine } from '../../protocol/index.ts';
import { braced, plainBuiltin, staysHere, wordsRead } from './builtins.ts';
import { type Files, fileName, fileProgram, isAt, textOf, withTabs } from './files.ts';
import { jq, readJq } from './jq.ts';
import { type MinikubeText, minikube } from './minikube.ts';
import { type Block, type Command, type Pipeline, type Redirect, type Script, type Word, parse } from './parse.ts';
import { type Ended, type Said, SILENT, failed, out } from './said.ts';
import { isVerb } from './verbs.ts';

/** What this shell finds around it. */
export interface Surroundings {
  /** `hear` is told what it says as it grows. Rejects with words for the user. */
  kubectl(line: CommandLine, hear: (said: Said) => void, signal: AbortSignal): Promise<Said>;
  readonly files: Files;
  /** The same for a command that is asked again and again: nobody sees it travel, and what would write is refused. */
  glance(line: CommandLine): Promise<Said>;
  clear(): void;
  /** The text of `help`, and the answer to a program that is not here. */
  help(): string;
  unknown(name: string): string;
  minikube(text: MinikubeText): string;
}

/** Where a pipeline shows what it has said so far, in the place of what it said before. */
type Show = (said: readonly Said[]) => void;

const NOT_FOUND = 127;
/** What xargs says when one of its commands has failed. */
const XARGS_FAILED = 123;
/** What a shell says of a command that Control-C ended. */
const INTERRUPTED = 130;
const EDITORS = new Set(['vi', 'vim', 'nvim', 'nano', 'emacs', 'code']);
const ASSIGNMENT = /^(alias [\w-]+|[A-Za-z_]\w*)=(.*)$/s;
/** They are kept among the variables. */
const ALIAS = 'alias ';
/** These print a line as soon as they have read it; the others wait for the end. */
const LINEWISE = new Set(['grep', 'egrep', 'cut', 'sed', 'tr', 'rev']);
const WATCH_MS = 2_000;

/** Where a stream ends: in a file, or on the screen. */
interface Target {
  readonly file?: string;
  text: string;
}
interface Ready {
  readonly words: readonly string[];
  readonly block: Block | undefined;
  readonly redirects: readonly { readonly kind: Redirect['kind']; readonly text: string }[];
}

export class Shell {
  private readonly around: Surroundings;
  private readonly variables: Map<string, string>;
  /** What came into the loop that runs, as far as nobody has read it. */
  private unread: string | undefined;

  /** `variables` outlive the shell; `?` is among them. */
  constructor(around: Surroundings, variables: Map<string, string>) {
    this.around = around;
    this.variables = variables;
  }

  /** Runs a script to its end; what a step says in the background goes on growing in its place. */
  async run(script: Script, show: Show, signal: AbortSignal): Promise<void> {
    const places: (readonly Said[])[] = [];
    const beside: Promise<unknown>[] = [];
    for (const { when, pipeline, background } of script) {
      if (signal.aborted) break;
      if (when !== 'always' && (when === 'succeeded') !== (this.variables.get('?') === '0')) continue;
      const place = places.push([]) - 1;
      const work = this.pipeline(
        pipeline,
        (said) => {
          places[place] = said;
          show(places.flat());
        },
        signal,
      );
      if (background) beside.push(work);
      else this.variables.set('?', String((await work).exitCode));
    }
    await Promise.all(beside);
  }

  /** Each command reads what the one before it printed. */
  private async pipeline(pipeline: Pipeline, show: Show, signal: AbortSignal): Promise<Ended> {
    const commands: Ready[] = [];
    for (const command of pipeline) commands.push(await this.ready(command, signal));
    const [first] = commands;
    if (first?.words[0] === '!') commands[0] = { ...first, words: first.words.slice(1) };
    const errors: Said[] = [];
    let last = SILENT;
    for (const [i, command] of commands.entries()) {
      const rest = commands.slice(i + 1);
      const hear = (said: Said): void => show([...errors, { ...said, stdout: passed(said.stdout, rest) }]);
      last = await this.command(command, i === 0 ? undefined : last.stdout, hear, signal);
      if (rest.length > 0 && last.stderr !== '') errors.push({ ...last, stdout: '' });
    }
    show([...errors, last]);
    return first?.words[0] === '!' ? { ...last, exitCode: last.exitCode === 0 ? 1 : 0 } : last;
  }

  private async command(
    { words, redirects, block }: Ready,
    before: string | undefined,
    hear: (said: Said) => void,
    signal: AbortSignal,
  ): Promise<Ended> {
    let input = before;
    for (const { kind, text } of redirects) {
      if (kind === 'here') input = text;
      if (kind === 'in') input = this.textOf(text);
      if (kind === 'in' && input === undefined) return failed(`sh: ${text}: No such file or directory`);
    }
    const listen = (so: Said): void => hear(this.redirected(so, redirects, false));
    const outer = this.unread;
    if (block && input !== undefined) this.unread = input;
    const said = await (block ? this.block(block, words, listen, signal) : this.program(words, input, listen, signal));
    if (block && input !== undefined) this.unread = outer;
    return this.redirected(said, redirects, true);
  }

  /** Sends both streams where they are redirected to; files are written when the command has ended. */
  private redirected<S extends Said>(said: S, redirects: Ready['redirects'], ended: boolean): S {
    const [stdout, stderr]: readonly [Target, Target] = [{ text: '' }, { text: '' }];
    let [out, errors] = [stdout, stderr];
    for (const { kind, text: file } of redirects) {
      if (kind === 'out' || kind === 'append') out = { file, text: kind === 'append' ? (this.textOf(file) ?? '') : '' };
      if (kind === 'errors') errors = { file, text: '' };
      if (kind === 'errorsToOut') errors = out;
      if (kind === 'outToErrors') out = errors;
    }
    out.text += said.stdout;
    errors.text += said.stderr;
    for (const target of new Set([out, errors]))
      if (ended && target.file !== undefined && !target.file.startsWith('/dev/'))
        this.around.files.write(fileName(target.file), target.text);
    return { ...said, stdout: stdout.text, stderr: stderr.text };
  }

  private textOf(name: string): string | undefined {
    return textOf(this.around.files, name);
  }

  /** Runs a body again and again; what its turns say stands below each other. */
  private async block(block: Block, words: readonly string[], hear: (said: Said) => void, signal: AbortSignal): Promise<Ended> {
    let all = SILENT;
    const turn = async (script: Script): Promise<boolean> => {
      let said: readonly Said[] = [];
      await this.run(
        script,
        (so) => {
          said = so;
          hear({ ...(so.at(-1) ?? SILENT), ...together([all, ...so]) });
        },
        signal,
      );
      const exitCode = Number(this.variables.get('?') ?? 0);
      all = { ...together([all, ...said]), exitCode };
      return exitCode === 0;
    };
    if (block.kind === 'if') {
      const holds = await turn(block.condition);
      this.variables.set('?', '0');
      await turn(holds ? block.body : block.otherwise);
    } else if (block.kind === 'for')
      for (const word of words) {
        if (signal.aborted) break;
        this.variables.set(block.name, word);
        await turn(block.body);
      }
    else while (!signal.aborted && (await turn(block.condition)) === (block.kind === 'while')) await turn(block.body);
    return { ...all, exitCode: signal.aborted ? INTERRUPTED : block.kind === 'for' || block.kind === 'if' ? all.exitCode : 0 };
  }

  // ---- programs ----

  private program(
    words: readonly string[],
    input: string | undefined,
    hear: (said: Said) => void,
    signal: AbortSignal,
  ): Ended | Promise<Ended> {
    const [name = '', ...args] = words;
    if (name === '') return SILENT;
    const first = words.findIndex((word) => !ASSIGNMENT.test(word));
    if (first !== 0) {
      this.assign(first < 0 ? words : words.slice(0, first));
      return first < 0 ? SILENT : this.program(words.slice(first), input, hear, signal);
    }
    if (name === 'kubectl' || name === 'k') return this.kubectl(args, input, hear, signal);
    const alias = this.variables.get(ALIAS + name);
    if (alias !== undefined && !alias.startsWith(`${name} `)) return this.program([...alias.split(' '), ...args], input, hear, signal);
    const ofFiles = fileProgram(this.around.files, name, args, input);
    if (ofFiles) return ofFiles;
    if (name === 'curl' || name === 'sleep' || name === 'date')
      return this.around.kubectl({ program: name, args, files: [] }, hear, signal).then(asEnded);
    if (name === 'ssh')
      return this.around
        .kubectl({ program: name, args, files: input === undefined ? [] : [{ name: '-', text: input }] }, hear, signal)
        .then(asEnded);
    // Tutorials on security make their cluster with kind.
    if (name === 'minikube' || name === 'kind')
      return minikube(args, {
        kubectl: (words) => this.kubectl(words, input, hear, signal),
        ssh: (words) => this.around.kubectl({ program: 'ssh', args: words, files: [] }, hear, signal).then(asEnded),
        say: (text) => this.around.minikube(text),
      });
    if (name === 'jq') {
      const asked = readJq(args);
      const given = this.read(name, asked.paths, input, (text) => out(text));
      return given.exitCode === 0 ? jq(asked, given.stdout) : given;
    }
    if (name === 'watch') return this.watch(args, hear, signal);
    if (name === 'xargs') return this.xargs(args, input ?? '', hear, signal);
    if (EDITORS.has(name)) return this.open(args);
    return (
      this.builtin(name, args, input) ??
      this.filter(name, args, input) ??
      (isVerb(name) ? this.kubectl(words, input, hear, signal) : failed(this.around.unknown(name), NOT_FOUND))
    );
  }

  /** One command with all that was read; with `-I {}` or `-n 1` one for each line or word. */
  private async xargs(given: readonly string[], input: string, hear: (said: Said) => void, signal: AbortSignal): Promise<Ended> {
    const start = given.findIndex((word, i) => !word.startsWith('-') && !/^-[In]$/.test(given[i - 1] ?? ''));
    const options = readArgs(start < 0 ? given : given.slice(0, start), 'In', []);
    const command = start < 0 ? ['echo'] : given.slice(start);
    const place = options.value('I');
    const items = input.split(place === undefined ? /\s+/ : '\n').filter((item) => item.trim() !== '');
    const count = Number(options.value('n') ?? items.length);
    const lines =
      place === undefined
        ? Array.from({ length: Math.ceil(items.length / Math.max(1, count)) }, (_, i) => [
            ...command,
            ...items.slice(i * count, (i + 1) * count),
          ])
        : items.map((item) => command.map((word) => word.replaceAll(place, item.trim())));
    if (lines.length === 0 && place === undefined && !options.has('r')) lines.push(command);
    let all = SILENT;
    for (const line of lines) {
      if (signal.aborted) break;
      const before = all;
      const said = await this.program(line, undefined, (so) => hear({ ...so, ...together([before, so]) }), signal);
      all = { ...together([before, said]), exitCode: said.exitCode === 0 ? before.exitCode : XARGS_FAILED };
    }
    return all;
  }

  private builtin(name: string, args: readonly string[], input: string | undefined): Ended | undefined {
    switch (name) {
      case 'help':
        return { ...out(this.around.help()), isProse: true };
      case 'clear':
        this.around.clear();
        return SILENT;
      case 'export':
        return this.assign(args);
      case 'alias':
        return this.alias(args);
      case 'test':
      case '[':
        return out('', this.holds(args.filter((word) => word !== ']')) ? 0 : 1);
      case 'cd':
        return staysHere(args[0]) ? SILENT : failed(this.around.unknown(name));
      case 'read':
        return this.readLine(args, input);
      case 'cat':
        return this.read('cat', args, input, (text) => out(text));
      default:
        return plainBuiltin(name, args);
    }
  }

  /** The next line of what goes into the command, or into the loop around it. */
  private readLine(args: readonly string[], own: string | undefined): Ended {
    const input = own ?? this.unread;
    if (input === undefined) return failed(this.around.unknown('read'));
    const [line = ''] = input.split('\n', 1);
    if (own === undefined) this.unread = input.slice(line.length + 1);
    for (const [name, value] of wordsRead(line, args)) this.variables.set(name, value);
    return out('', input === '' ? 1 : 0);
  }

  /** `alias kn='kubectl config set-context --current --namespace'`; without any all are listed. */
  private alias(words: readonly string[]): Ended {
    if (words.length > 0) return this.assign(words.map((word) => ALIAS + word));
    const all = [...this.variables].filter(([name]) => name.startsWith(ALIAS));
    return out(all.map(([name, value]) => `${name}='${value}'\n`).join(''));
  }

  private holds([first = '', ...rest]: readonly string[]): boolean {
    if (first === '!') return !this.holds(rest);
    const [second, third] = rest;
    if (second === undefined) return first !== '';
    if (third !== undefined) return COMPARISONS[second]?.(first, third) ?? false;
    return first === '-z' || first === '-n' ? (second === '') === (first === '-z') : this.textOf(second) !== undefined;
  }

  private assign(words: readonly string[]): Ended {
    for (const word of words) {
      const [, name, value = ''] = ASSIGNMENT.exec(word) ?? [];
      if (name !== undefined) this.variables.set(name, value);
    }
    return SILENT;
  }

  private filter(name: string, args: readonly string[], input: string | undefined): Ended | undefined {
    const tool = filters[name];
    if (!tool) return undefined;
    const print = (text: string): Ended => {
      const { text: stdout, exitCode, error } = tool(args, text);
      return { stdout, stderr: error === undefined ? '' : `${error}\n`, exitCode };
    };
    const paths = filesOf(name, args);
    if (!isInPlace(name, args)) return this.read(name, paths, input, print);
    const ends = paths.map((path) => {
      const said = this.read(name, [path], undefined, print);
      if (said.exitCode === 0) this.around.files.write(fileName(path), said.stdout);
      return { ...said, stdout: '' };
    });
    return ends.find(({ exitCode }) => exitCode !== 0) ?? SILENT;
  }

  /** Gives a program its files, or else what it can read. */
  private read(name: string, paths: readonly string[], input: string | undefined, print: (text: string) => Ended): Ended {
    const texts = paths.map((path) => (path === '-' ? (input ?? '') : this.textOf(path)));
    const missing = texts.indexOf(undefined);
    return missing >= 0
      ? failed(`${name}: ${paths[missing] ?? ''}: No such file or directory`)
      : print(paths.length > 0 ? texts.join('') : (input ?? ''));
  }

  private open(args: readonly string[]): Ended {
    for (const name of args) if (!name.startsWith('-')) this.around.files.open(fileName(name));
    return SILENT;
  }

  /** Gives kubectl the files that its arguments name; a folder is all of the editor's files. */
  private async kubectl(
    words: readonly string[],
    input: string | undefined,
    hear: (said: Said) => void,
    signal: AbortSignal,
  ): Promise<Ended> {
    const tabs = withTabs(this.around.files, this.configured(words));
    if ('exitCode' in tabs) return tabs;
    const all = this.around.files.all();
    const args = tabs.map((word, i) =>
      tabs[i - 1] === '-f' && /^\.\/?$/.test(word) ? all.map(({ name }) => name).join(',') : word.replace(/^(-f|.*=)?\.\/(?=.)/, '$1'),
    );
    const named = args.flatMap((arg) => [...arg.split(/[=,:]/), arg.replace(/^-f/, '')]).filter((path) => !/^(?:-.*|\.?\/?)$/.test(path));
    // A kustomization names files that name others.
    const isBuilt = args[0] === 'kustomize' || args.some((arg) => /^(?:-k|--kustomize)/.test(arg));
    const given = all.filter((file) => isBuilt || named.some((path) => isAt(path, file)));
    const files = [...given, ...(input === undefined ? [] : [{ name: '-', text: input }])];
    const said = asEnded(await this.around.kubectl({ args, files }, hear, signal));
    if (args[0] === 'config') await this.keepConfig(args);
    return said;
  }

  /** What the variable KUBECONFIG says holds where the command line does not say it. */
  private configured([verb = '', ...rest]: readonly string[]): readonly string[] {
    const named = this.variables.get('KUBECONFIG') ?? '';
    return named === '' || rest.some((word) => word.startsWith('--kubeconfig'))
      ? [verb, ...rest]
      : [verb, `--kubeconfig=${named}`, ...rest];
  }

  /** A file of settings that kubectl has written is a tab like others. */
  private async keepConfig(args: readonly string[]): Promise<void> {
    const [, name] = /^--kubeconfig=([^:]+)$/.exec(args.find((word) => word.startsWith('--kubeconfig=')) ?? '') ?? [];
    if (name === undefined || name.endsWith('.kube/config') || !args.some((word) => /^(?:set|use|unset|delete|rename)/.test(word))) return;
    const { stdout, exitCode } = await this.around.glance({ args: ['config', 'view', '--raw', `--kubeconfig=${name}`], files: [] });
    if (exitCode === 0) this.around.files.write(fileName(name), stdout);
  }

  /** Runs a command again and again, each time in the place of what it said before. */
  private async watch(words: readonly string[], hear: (said: Said) => void, signal: AbortSignal): Promise<Ended> {
    const text = words.slice(words.findIndex((word, i) => !word.startsWith('-') && words[i - 1] !== '-n')).join(' ');
    const parsed = parse(text);
    if (parsed.kind !== 'script' || parsed.script.length === 0) return failed('Usage:\n watch [options] command');
    const shell = new Shell({ ...this.around, kubectl: (line) => this.around.glance(line) }, this.variables);
    const head = `Every ${(WATCH_MS / 1000).toFixed(1)}s: ${text}\n\n`;
    let last: Said = SILENT;
    while (!signal.aborted) {
      let said: readonly Said[] = [];
      await shell.run(
        parsed.script,
        (so) => {
          said = so;
        },
        signal,
      );
      const { stdout, stderr } = together(said);
      last = { stdout: head + stdout, stderr, exitCode: undefined, follows: true };
      hear(last);
      await pause(WATCH_MS, signal);
    }
    return { ...last, exitCode: INTERRUPTED };
  }

  // ---- words ----

  private async ready({ words, redirects, block }: Command, signal: AbortSignal): Promise<Ready> {
    const expanded: string[] = [];
    for (const word of words) expanded.push(...(await this.fields(word, signal)));
    const targets: { kind: Redirect['kind']; text: string }[] = [];
    for (const { kind, word } of redirects)
      targets.push({
        kind,
        text: (
          await this.fields(
            word.map((part) => ({ ...part, quoted: true })),
            signal,
          )
        ).join(''),
      });
    return { words: expanded, redirects: targets, block };
  }

  /** The words that one word becomes: what is expanded without quotes is split at its blanks. */
  private async fields(word: Word, signal: AbortSignal): Promise<readonly string[]> {
    const fields: string[] = [];
    let field: string | undefined;
    const isAssignment = word[0]?.kind === 'text' && ASSIGNMENT.test(word[0].text);
    for (const part of word) {
      const text =
        part.kind === 'text'
          ? part.text
          : part.kind === 'variable'
            ? (this.variables.get(part.name) ?? '')
            : await this.substituted(part.script, signal);
      if (part.quoted || part.kind === 'text' || isAssignment) {
        field = (field ?? '') + text;
        continue;
      }
      const [first = '', ...others] = text.split(/\s+/);
      if (first !== '') field = (field ?? '') + first;
      for (const other of others) {
        if (field !== undefined) fields.push(field);
        field = other === '' ? undefined : other;
      }
    }
    if (field !== undefined) fields.push(field);
    return word.some(({ quoted }) => quoted) ? fields : fields.flatMap(braced);
  }

  private async substituted(script: Script, signal: AbortSignal): Promise<string> {
    let said: readonly Said[] = [];
    await this.run(
      script,
      (so) => {
        said = so;
      },
      signal,
    );
    return together(said).stdout.replace(/\n+$/, '');
  }
}

const asEnded = (said: Said): Ended => ({ ...said, exitCode: said.exitCode ?? INTERRUPTED });
const together = (said: readonly Said[]): Pick<Said, 'stdout' | 'stderr'> => ({
  stdout: said.map(({ stdout }) => stdout).join(''),
  stderr: said.map(({ stderr }) => stderr).join(''),
});

/** What of a growing text can be seen already behind the rest of its pipeline. */
function passed(text: string, rest: readonly Ready[]): string {
  let seen = text;
  for (const {
    words: [name = '', ...args],
    redirects,
  } of rest) {
    if (!LINEWISE.has(name) || redirects.length > 0) return '';
    seen = filters[name]?.(args, seen).text ?? '';
  }
  return seen;
}

function pause(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    signal.addEventListener(
      'abort',
      () => {
        clearTimeout(timer);
        resolve();
      },
      { once: true },
    );
  });
}
