// Visits every part of a session, and of what goes with it, that may hold a secret value.
import { baseName } from '#lib/shell/paths.ts';
import type { CommandLine, FileText, HttpRequest, SavedDemo, SavedSession, UserInput } from '#protocol/index.ts';
import type { LessonProgress } from '#app/state/clusters/cluster.ts';
import type { FileUse } from './file-uses.ts';
import { inData, inDocument, inLooseYaml, inMarkdown, inSecret, inSetting, inSettingsFile, readersFor } from './in-documents.ts';
import { inText, inWords } from './in-text.ts';
import type { FileSelection } from './select-files.ts';
import type { Hide } from './stand-ins.ts';

/** The parts of a user's work that leave the browser together. */
export interface Parts {
  readonly session?: SavedSession | undefined;
  /** The editor's files. */
  readonly files: readonly FileText[];
  readonly progress?: LessonProgress | undefined;
  /** Anything else that goes along, such as a what-if. */
  readonly extra?: object | undefined;
}

export class WorkVisitor {
  private readonly selection: FileSelection;
  private readonly secretPaths: readonly string[];
  private readonly hide: Hide;
  /** A session has a copy of a file for each command that read it. */
  private readonly visited = new Map<string, string>();
  /** The files that an earlier visitor has left as they were. */
  private readonly unchanged: Set<string>;

  constructor(selection: FileSelection, secretPaths: readonly string[], hide: Hide, unchanged = new Set<string>()) {
    this.unchanged = unchanged;
    this.selection = selection;
    this.secretPaths = secretPaths;
    this.hide = hide;
  }

  visit({ session, files, progress, extra }: Parts): Parts {
    return {
      session: session && this.inSession(session),
      files: files.flatMap((file) => this.inFile(file, this.selection.inEditor(file))),
      progress: progress && this.inProgress(progress),
      extra: extra && inData(extra, this.hide),
    };
  }

  private inFile({ name, text }: FileText, use: FileUse | undefined): FileText | [] {
    if (use === undefined) return [];

    const key = `${use} ${name}\n${text}`;
    const hidden = this.unchanged.has(key) ? text : (this.visited.get(key) ?? this.inContent(name, text, use));
    this.visited.set(key, hidden);
    if (hidden === text) this.unchanged.add(key);
    return { name, text: hidden };
  }

  private inContent(name: string, text: string, use: FileUse): string {
    const { hide } = this;
    if (use === 'private') return '';
    if (use === 'secretSettings') return inSettingsFile(text, true, hide);
    if (use === 'secret') return inSecret(baseName(name).replace(/\.txt$/, ''), text, hide);

    // Docker gets an exported variable as a file named `$NAME`.
    return name.startsWith('$') ? inSetting(name.slice(1), text, hide) : inDocument(name, text, hide, this.secretPaths);
  }

  inCommand<Command extends CommandLine>(command: Command): Command {
    const { program = 'kubectl', args, files } = command;
    const firstFlag = args.findIndex((word) => /^-|=/.test(word));
    const takesNames = ['kubectl', 'helm', 'docker'].includes(program) && !args.includes('exec');
    for (const word of takesNames ? args.slice(0, firstFlag < 0 ? args.length : firstFlag) : []) this.hide(word, 'name', '');

    return {
      ...command,
      args: inWords([program, ...args], this.hide, readersFor(this.secretPaths)).slice(1),
      files: files.flatMap((file) => this.inFile(file, this.selection.inCommand(command, file))),
    };
  }

  private inRequest(http: HttpRequest): HttpRequest {
    const { hide } = this;
    const headers = Object.entries(http.headers).map(([name, value]) => [name, value && inSetting(name, value, hide)] as const);
    const body = readersFor([]).inJson?.(http.body, http.url.includes('/secrets'), hide) ?? '';
    return { ...http, url: inText(http.url, hide), headers: Object.fromEntries(headers), body };
  }

  private inInput(input: UserInput): UserInput {
    const { hide } = this;
    switch (input.type) {
      case 'kubectl':
        return this.inCommand(input);
      case 'kubectlType':
      case 'requestSend':
        return { ...input, sent: { ...input.sent, text: hide(inText(input.sent.text, hide), 'plain', '') } };
      case 'stepSkipped':
        return { ...input, step: inText(input.step, hide) };
      case 'visit':
        return { ...input, url: inText(input.url, hide) };
      case 'request': {
        const followUps = input.followUps?.map((http) => this.inRequest(http));
        return { ...input, http: this.inRequest(input.http), ...(followUps && { followUps }) };
      }
      default:
        return input;
    }
  }

  private inDemo(demo: SavedDemo): SavedDemo {
    const marks = demo.marks.map((mark) => ({
      ...mark,
      ...(mark.lines !== undefined && { lines: inLooseYaml(mark.lines, this.hide) }),
      ...(mark.check !== undefined && { check: inDocument('check.yaml', mark.check, this.hide) }),
    }));
    return { ...demo, marks };
  }

  private inSession(session: SavedSession): SavedSession {
    const { config, inputs, demo, sheet } = session;
    return {
      ...session,
      config: config.snapshot ? { ...config, snapshot: inData(config.snapshot, this.hide) } : config,
      inputs: inputs.map((given) => ({ ...given, input: this.inInput(given.input) })),
      ...(demo && { demo: this.inDemo(demo) }),
      ...(sheet && { sheet: { ...sheet, text: inMarkdown(sheet.text, this.hide) } }),
    };
  }

  private inProgress(progress: LessonProgress): LessonProgress {
    const { site, records } = progress;
    const inAnswer = (answer: string): string => this.hide(answer, 'plain', '');
    return {
      ...progress,
      ...(site && { site: { ...site, files: site.files.flatMap((file) => this.inFile(file, 'document')) } }),
      ...(records && {
        records: records.map((record) => ({
          ...record,
          ...(record.answer !== undefined && { answer: inAnswer(record.answer) }),
          ...(record.firstAnswer !== undefined && { firstAnswer: inAnswer(record.firstAnswer) }),
        })),
      }),
    };
  }
}
