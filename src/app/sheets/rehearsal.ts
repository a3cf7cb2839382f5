// Plays a sheet in a cluster of its own, and reports how each step goes.
import i18next from 'i18next';
import { adviseOnCommand } from '#app/advice/commands/command.ts';
import { translateHints } from '#app/i18n/hints.ts';
import { findingSentence } from '#app/scenes/findings/words.ts';
import type { ClusterDriver } from '#app/state/driver.ts';
import type { FinishedCommand } from '#app/terminal/course-mismatch.ts';
import { HeadlessTerminal } from '#app/terminal/headless.ts';
import type { ProgramOutput } from '#app/terminal/output.ts';
import { rawUrlOf } from '#app/terminal/web/addresses.ts';
import type { Web } from '#app/terminal/web/requests.ts';
import type { FileText, SavedSession, WorldConfig } from '#protocol/index.ts';
import { differenceOf } from './differences.ts';
import { type Chosen, type FittedCommand, fitCommand, withChoices } from './fit/fit.ts';
import { followerOf } from './followers.ts';
import { type Place, endsWithPrompt, isExit, listenedPort, placeOf, shellStartOf } from './places.ts';
import { isBrokenOnPurpose, isRolloutStatus, stuckRollouts, workloadIn } from './rollouts.ts';
import { type Command, type Sheet, type SheetFile, type Step, firstLineOf } from './sheet.ts';
import { findSkippedCause } from './skipped.ts';
import { type Failure, failureOf, failureOfLine } from './verdicts.ts';
import { type FileResult, writeSheetFile } from './writing.ts';
import './texts.ts';

/**
 * - `works`, `fails`, `notSimulated` and `expected`: see `Failure`.
 * - `stuck`: the command was accepted, and its rollout does not finish. A later line may yet release it.
 * - `needsValue`: nothing fits a placeholder. `needsDownload`: a rehearsal downloads nothing unasked.
 * - `edit`: the reader has to change a file here, which the rehearsal leaves as it is.
 */
export type LineVerdict = 'works' | Failure['verdict'] | 'stuck' | 'needsValue' | 'needsDownload' | 'edit' | FileResult;

export interface Download {
  readonly address: string;
  /** The file that would take its place. */
  readonly tab: string;
}

export interface LineReport {
  readonly step: Step;
  /** The command as it was run, or the file's text. */
  readonly text: string;
  readonly verdict: LineVerdict;
  readonly cause: string;
  /** Sentences about the cluster's new problems, about output that differs from the author's, and about a pod that would fit. */
  readonly notes: readonly string[];
  readonly download?: Download | undefined;
  /** The commands that the line has given to the cluster. They show whether the sheet was written for another one. */
  readonly commands: readonly FinishedCommand[];
}

export interface RehearsalStart {
  readonly config: WorldConfig;
  /** The inputs that came before the sheet's first command. */
  readonly session?: SavedSession | undefined;
  /** The sheet's own path. It decides where its commands run. */
  readonly name: string;
  readonly files: readonly FileText[];
  /** The files that no block may overwrite. By default, all of `files`. */
  readonly keptFiles?: readonly string[];
}

interface Judged extends Pick<LineReport, 'verdict' | 'cause' | 'download'> {
  /** How the output differs from the author's. */
  readonly difference?: string | undefined;
}

const WORKS: Judged = { verdict: 'works', cause: '' };
const CONTROL_C = '\u0003';
const UNREMARKABLE: ReadonlySet<LineVerdict> = new Set(['works', 'written', 'same']);

export const isFailure = ({ verdict }: LineReport): boolean => verdict === 'fails' || verdict === 'needsValue';
export const isWorthListing = ({ verdict, notes }: LineReport): boolean => !UNREMARKABLE.has(verdict) || notes.length > 0;

class Rehearsal {
  private readonly terminal: HeadlessTerminal;
  private readonly sheet: Sheet;
  private readonly driver: ClusterDriver;
  private readonly keptFiles: readonly string[];
  private readonly knownFindings = new Set<string>();
  private readonly downloads: Download[] = [];
  /** The steps that were not simulated, or need a download. */
  private readonly skipped: Step<Command>[] = [];
  private chosen: Chosen = {};
  private opener: Step<Command> | undefined;
  /** The number of changes whose effects have been looked at, and the rollouts that were stuck then. */
  private checked: { readonly changeCount: number; readonly stuck: readonly string[] } = { changeCount: 0, stuck: [] };

  constructor(sheet: Sheet, driver: ClusterDriver, { config, name, files, keptFiles }: RehearsalStart) {
    const web: Web = (address, tab) => {
      const text = this.terminal.directory.home.read(tab);
      if (!text) this.downloads.push({ address, tab });
      return Promise.resolve(text ? { text } : { problem: '' });
    };
    this.sheet = sheet;
    this.driver = driver;
    this.keptFiles = keptFiles ?? files.map((file) => file.name);
    this.terminal = new HeadlessTerminal(driver, config, files, web, shellStartOf(name));
  }

  write(step: Step<SheetFile>): LineReport {
    const verdict = writeSheetFile(step, this.terminal.directory, this.keptFiles);
    return {
      step,
      text: step.text,
      verdict,
      cause: verdict === 'kept' ? i18next.t('kept', { ns: 'sheets' }) : '',
      notes: [],
      commands: [],
    };
  }

  async play(step: Step<Command>): Promise<LineReport> {
    const { driver, terminal, sheet } = this;
    const place = placeOf(sheet, step, terminal.shellOutput === undefined ? undefined : this.opener);
    const surroundings = { cluster: driver, directory: terminal.directory, chosen: this.chosen, isInShell: place === 'shell' };
    const fitted = await fitCommand(sheet, step, surroundings);
    const judged = this.withSkippedCause(step, await this.run(step, fitted, place));

    const follower = followerOf(sheet, step);
    const isUnderWay = follower !== undefined && (await terminal.runToAnswer(follower.delayUs));
    if (!isUnderWay) await terminal.finishChange();

    // The effects of a change that is under way are reported with the step that follows it.
    const { stuck, findings } = isUnderWay ? { stuck: [], findings: [] } : await this.newProblems();
    const { difference, ...outcome } =
      judged.verdict === 'works' && stuck.length > 0 ? { ...judged, ...this.stuckAt(step, stuck) } : judged;
    const offers = outcome.verdict === 'fails' ? offersIn(fitted) : [];
    const notes = [...findings, ...offers, ...(difference === undefined ? [] : [difference])];
    return { step, text: fitted.text, ...outcome, notes, commands: terminal.takeFinishedCommands() };
  }

  /** Notes a step that was skipped, and does not blame the sheet for a failure that follows from one. */
  private withSkippedCause(step: Step<Command>, judged: Judged): Judged {
    if (judged.verdict === 'notSimulated' || judged.verdict === 'needsDownload') this.skipped.push(step);

    const cause = judged.verdict === 'fails' ? findSkippedCause(this.skipped, step, judged.cause) : undefined;
    if (!cause) return judged;
    return { verdict: 'notSimulated', cause: i18next.t('followsSkipped', { ns: 'sheets', command: firstLineOf(cause.text) }) };
  }

  private stuckAt(step: Step<Command>, names: readonly string[]): Judged {
    const verdict = isBrokenOnPurpose(this.sheet, step) ? 'expected' : isRolloutStatus(step.text) ? 'fails' : 'stuck';
    return { verdict, cause: i18next.t('stuck', { ns: 'sheets', names: names.join(', ') }) };
  }

  private async run(step: Step<Command>, fitted: FittedCommand, place: Place): Promise<Judged> {
    const { terminal } = this;
    const { text, unfilled } = fitted;
    if (unfilled.length > 0)
      return { verdict: 'needsValue', cause: i18next.t('unfilled', { ns: 'sheets', placeholders: unfilled.join(' ') }) };

    this.chosen = withChoices(this.chosen, fitted);
    if (place === 'nowhere') return isExit(text) ? WORKS : { verdict: 'fails', cause: i18next.t('noShell', { ns: 'sheets' }) };

    const shellOutput = terminal.shellOutput;
    if (shellOutput !== undefined && !endsWithPrompt(shellOutput)) await terminal.type(CONTROL_C);
    if (place === 'shell') return this.runInShell(step, text);

    if (terminal.shellOutput !== undefined) await terminal.type('exit\n');
    if (terminal.shellOutput !== undefined) await terminal.stopShell();

    const port = listenedPort(text);
    if (port !== undefined) await terminal.stopCommands((running) => listenedPort(running) === port);
    this.opener = step;
    return this.runAtPrompt(step, text);
  }

  private async runAtPrompt(step: Step<Command>, text: string): Promise<Judged> {
    const { outputs, limit } = await this.terminal.run(text, followerOf(this.sheet, step) !== undefined);
    const [download] = this.downloads.splice(0);
    if (download) return judgedDownload(download);
    if (limit !== undefined) return { verdict: 'notSimulated', cause: limit };

    const failure = failureOfLine(outputs, step.printed);
    const stderr = outputs.map((output) => output.stderr).join('');
    const hasGivenUp = /exceeded its progress deadline|timed out/.test(stderr);
    if (isRolloutStatus(text) && (hasGivenUp || this.terminal.isLeftWaiting)) return this.stuckAt(step, [workloadIn(text)]);

    if (failure)
      return judgedOf(
        failure,
        failure.verdict === 'fails' ? (await adviseOnCommand(text, stderr, this.terminal.around))?.sentence : undefined,
      );
    if (step.edit) return { verdict: 'edit', cause: `${step.edit.instruction}\n${i18next.t('notEdited', { ns: 'sheets' })}`.trim() };
    return { ...WORKS, difference: differenceText(step, outputs) };
  }

  /** A shell prints no exit codes, so the rehearsal asks for it. */
  private async runInShell(step: Step<Command>, text: string): Promise<Judged> {
    const { terminal } = this;
    const output = await terminal.type(`${text}\n`);
    if (!/[#$] $/.test(terminal.shellOutput ?? '')) return WORKS;

    const exitCode = /^\d+$/m.exec(await terminal.type('echo $?\n'))?.[0] ?? '0';
    const answer = output.split('\n').slice(text.split('\n').length, -1);
    return exitCode === '0' ? WORKS : judgedOf(failureOf(answer.join('\n'), step.printed));
  }

  /** Returns the problems and the stuck rollouts that the cluster did not have before its latest changes. */
  private async newProblems(): Promise<Record<'stuck' | 'findings', readonly string[]>> {
    const { changeCount } = this.terminal;
    const before = this.checked;
    if (changeCount === before.changeCount) return { stuck: [], findings: [] };

    const answer = await this.driver.query<'findings'>({ type: 'findings' });
    const problems = answer.findings.filter(({ verdict }) => verdict !== 'note');
    const fresh = problems.filter(({ id }) => !this.knownFindings.has(id));
    for (const { id } of fresh) this.knownFindings.add(id);

    // Without a problem, an incomplete rollout is only slow, or waits for something that is not simulated.
    const stuck = problems.some(({ verdict }) => verdict === 'problem') ? await stuckRollouts(this.driver) : [];
    this.checked = { changeCount, stuck };
    return {
      stuck: stuck.filter((name) => !before.stuck.includes(name)),
      findings: fresh.map((finding) => i18next.t('afterwards', { ns: 'sheets', finding: findingSentence(finding, i18next) })),
    };
  }
}

/** The files that a teacher can put beside the sheet, such as `components.yaml`. */
const TEXT_FILE = /\.(?:ya?ml|json|conf|properties|env|html|sql)$/i;
/** An archive or a package, such as `helm.tar.gz`. */
const PACKED_FILE = /\.(?:t?gz|tar|xz|bz2|zip|deb|rpm|exe|msi|pkg|dmg)$/i;

/** A program, an installer or an archive would be of no use here, even if the teacher supplied it. */
function judgedDownload(download: Download): Judged {
  const { address, tab } = download;
  const isUsable = TEXT_FILE.test(tab) || (rawUrlOf(address) !== undefined && !PACKED_FILE.test(tab));
  if (isUsable) return { verdict: 'needsDownload', cause: i18next.t('needsDownload', { ns: 'sheets' }), download };
  return { verdict: 'notSimulated', cause: i18next.t('noInternet', { ns: 'sheets', address }) };
}

function judgedOf({ verdict, message }: Failure, advice?: string): Judged {
  const said = translateHints(message) || i18next.t('silentFailure', { ns: 'sheets' });
  return { verdict, cause: advice === undefined ? said : `${said}\n${advice}` };
}

function differenceText({ text, printed }: Command, outputs: readonly ProgramOutput[]): string | undefined {
  // An empty line ends a table, so that a note after it is no row.
  const streams = [outputs.map(({ stdout }) => stdout).join(''), outputs.map(({ stderr }) => stderr).join('')];
  const difference = differenceOf(text, printed, streams.join('\n\n'));
  return difference && i18next.t(`differs.${difference.code}`, { ns: 'sheets', ours: '', ...difference });
}

function offersIn({ pieces }: FittedCommand): readonly string[] {
  return pieces.flatMap(({ substitution }) =>
    substitution?.offer === undefined ? [] : i18next.t('onlyPod', { ns: 'sheets', from: substitution.from, pod: substitution.offer }),
  );
}

/** Opens a cluster in the driver, and yields a report for each step. To stop it, leave the loop. */
export async function* rehearse(sheet: Sheet, start: RehearsalStart, driver: ClusterDriver): AsyncGenerator<LineReport> {
  await driver.open(start.config, start.session);
  const rehearsal = new Rehearsal(sheet, driver, start);

  for (const step of sheet.steps) yield step.kind === 'command' ? await rehearsal.play(step) : rehearsal.write(step);
}
