// The one filter for everything that leaves the browser: a link, a link file, the one file, an embed, a lecture and a hand-in.
//
//     the work --select-files--> what may go --in-work--> its secret values --stand-ins--> the same with stand-ins --same-cluster--> result
import { mapStrings } from '#lib/base/map-strings.ts';
import type { CommandLine, FileText, SavedSession } from '#protocol/index.ts';
import { actionKeysOf } from '#app/scenes/story/chapters.ts';
import type { Choices } from './choices.ts';
import { secretPathsOf } from './file-uses.ts';
import { type Parts, WorkVisitor } from './in-work.ts';
import { selectFiles } from './select-files.ts';
import { type Hide, SecretValues } from './stand-ins.ts';

export interface Work extends Parts {
  /** The commands that the recipient will run, whose files go as if they had been read. */
  readonly planned?: readonly CommandLine[] | undefined;
  /** Whether a file goes even if no command reads it. */
  readonly isBrought?: ((file: FileText) => boolean) | undefined;
  /** A text that the recipient has anyway, such as the lesson. No value in it is secret. */
  readonly publicText?: string | undefined;
}

/** The lists of files and settings that the dialog shows. */
export interface Report {
  readonly sentNames: readonly string[];
  /** The files that `hasOtherFiles` adds. */
  readonly otherNames: readonly string[];
  /** The settings and files whose values `hasSecretValues` keeps. */
  readonly secretNames: readonly string[];
}

export interface Filtered extends Parts {
  readonly report: Report;
}

export const commandsOf = (session: SavedSession | undefined): readonly CommandLine[] =>
  session?.inputs.flatMap(({ input }) => (input.type === 'kubectl' ? input : [])) ?? [];

/** A picture is long, and holds no value. */
const isPicture = (text: string): boolean => text.startsWith('data:image/');

/** The mark of a command that was undone still has that command as its key. */
function withoutStaleMarks(session: SavedSession): SavedSession {
  const { demo, inputs } = session;
  const keys = demo ? actionKeysOf(inputs) : [];
  const marks = demo?.marks.filter(({ action, actionKey }) => actionKey === (keys[action] ?? '')) ?? [];
  return demo ? { ...session, demo: { ...demo, marks } } : session;
}

/** Ties the marks of a demo to their commands again, after those have been changed. */
export function withNewKeys(session: SavedSession): SavedSession {
  const { demo, inputs } = session;
  const keys = demo ? actionKeysOf(inputs) : [];
  const marks = demo?.marks.map((mark) => ({ ...mark, actionKey: keys[mark.action] ?? '' })) ?? [];
  return demo ? { ...session, demo: { ...demo, marks } } : session;
}

export class Filter {
  private readonly work: Parts;
  private readonly choices: Choices;
  private readonly values = new SecretValues();
  private readonly visitor: (hide: Hide, unchanged?: Set<string>) => WorkVisitor;
  /** A file that needs no stand-in is parsed for only one variant. */
  private readonly unchanged = new Set<string>();
  private readonly names: Omit<Report, 'secretNames'>;

  constructor({ planned = [], isBrought = () => false, publicText = '', ...work }: Work, choices: Choices) {
    const commands = [...commandsOf(work.session), ...planned];
    const selection = selectFiles({ commands, editorFiles: work.files, isBrought, hasOtherFiles: choices.hasOtherFiles });
    const secretPaths = secretPathsOf([...work.files, ...commands.flatMap(({ program, files }) => (program === 'helm' ? files : []))]);

    this.work = { ...work, session: work.session && withoutStaleMarks(work.session) };
    this.choices = choices;
    this.visitor = (hide, unchanged) => new WorkVisitor(selection, [...new Set(secretPaths)], hide, unchanged);
    this.names = { sentNames: selection.sentNames, otherNames: selection.otherNames };

    const learner = this.visitor(this.values.note);
    const open = learner.visit(work);
    for (const command of planned) learner.inCommand(command);

    // The key of a demo's chapter repeats its command.
    const withoutKeys = { ...open, session: open.session && { ...open.session, demo: undefined } };
    mapStrings(withoutKeys, (text) => (isPicture(text) ? text : this.values.noteOpenText(text)));
    this.values.addPublicText(publicText);
  }

  /** Keeps the values that the filtered cluster has printed by itself. Returns whether there were any. */
  keepPrinted(printed: string): boolean {
    return this.values.addPrintedText(printed);
  }

  /** Each `variant` has other stand-ins. */
  result(variant = 0): Filtered {
    const standIns = this.values.standIns(variant);
    const inPlaces = this.visitor(standIns.hide, this.unchanged).visit(this.work);
    const hidden = mapStrings(inPlaces, (text) => (isPicture(text) ? text : standIns.hideAnywhere(text)));
    const report = { ...this.names, secretNames: [...standIns.replaced].filter((name) => name !== '').toSorted() };

    if (this.choices.hasSecretValues) return { ...this.visitor((value) => value).visit(this.work), report };
    if (!hidden.session || standIns.replaced.size === 0) return { ...hidden, report };
    return { ...hidden, session: withNewKeys({ ...hidden.session, hasStandIns: true }), report };
  }
}
