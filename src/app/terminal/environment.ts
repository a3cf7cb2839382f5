// Builds the environment of the terminal's programs from the services of a page: adds hints to output, and implements `kubectl edit`.
import i18next from 'i18next';
import { HOSTS_FILE, entryInHosts } from '#lib/base/hosts-file.ts';
import { hasPromptOnNode } from '#lib/kubernetes/course-options.ts';
import type { CommandLine } from '#protocol/index.ts';
import { type AddFile, edit, editNew } from './edit.ts';
import type { ProgramOutput } from './output.ts';
import type { TerminalEnvironment, TextKey } from './process.ts';
import { verbIndex } from './verbs.ts';

export interface Page extends Pick<
  TerminalEnvironment,
  'kubectl' | 'runReadOnly' | 'recordSkipped' | 'addNode' | 'files' | 'web' | 'clusterOptions' | 'clear'
> {
  readonly addFile: AddFile;
  /** The machine that hints about ssh name. */
  firstNode(): string | undefined;
}

export const terminalText = (key: TextKey, values: Readonly<Record<string, string>> = {}): string =>
  i18next.t(key, { ns: 'terminal', ...values });

/** Commands that open ports which only this page can reach. */
const LISTENERS = new Set(['port-forward', 'proxy']);

const CURL_TIMED_OUT = 28;

/** Whether an HTTP client could not resolve a name or timed out, as happens with cluster DNS names and internal addresses. */
const isUnreachable = (name: string, { exitCode, stderr }: ProgramOutput): boolean =>
  name === 'curl' ? exitCode === 6 || exitCode === CURL_TIMED_OUT : name === 'wget' && /bad address|timed out/.test(stderr);

/** The terminal reaches nodes and load balancers, so a timeout at their addresses has another cause. */
const OUTER_ADDRESS = /^(?:\w+:\/\/)?(?:172\.18|203\.0\.113)\./;

/** Matches the error for a name such as `shop.test`, whose end shows that it is not that of a Service. */
const UNRESOLVED_SITE = /(?:resolve host: |bad address ')((?!\S*\.svc\b)[\w.-]+\.(?:test|local|example|info|com|net|org|io|cn))(?![\w.-])/;

/** Matches the error for a name such as `http：`, which would not resolve in a pod either. */
const MISTYPED_HOST = /(?:resolve host: |bad address ')[\w.-]*[^\w\s.:'-]/;

/** Explains why curl or wget has not connected, if the reason lies in where this terminal is. */
function connectionHint({ program, args, files }: CommandLine, said: ProgramOutput, page: Page): string | undefined {
  if (program !== 'curl' && program !== 'wget') return undefined;

  const entry = entryInHosts(files.find(({ name }) => name === HOSTS_FILE)?.text ?? '', args);
  if (entry) {
    const isUnanswered = /Failed to connect|can't connect|timed out/.test(said.stderr);
    return isUnanswered && !OUTER_ADDRESS.test(entry.address) ? terminalText('hostsAddress', entry) : undefined;
  }

  if (!isUnreachable(program, said) || args.some((word) => OUTER_ADDRESS.test(word))) return undefined;
  if (MISTYPED_HOST.test(said.stderr)) return undefined;

  const host = UNRESOLVED_SITE.exec(said.stderr)?.[1];
  if (host !== undefined) return terminalText('notInHosts', { host });

  // A node reaches the addresses of pods and Services, but does not resolve their names.
  const hasTimedOut = said.exitCode === CURL_TIMED_OUT || said.stderr.includes('timed out');
  if (!hasTimedOut) return terminalText('fromPod', { name: program });
  if (hasPromptOnNode(page.clusterOptions?.() ?? {})) return undefined;
  return `${terminalText('fromPod', { name: program })}\n${terminalText('fromNode', { name: program, node: page.firstNode() ?? 'NODE' })}`;
}

const withHint = (said: ProgramOutput, hint: string): ProgramOutput => ({ ...said, stderr: `${said.stderr}${hint}\n` });

export function environmentOf(page: Page): TerminalEnvironment {
  return {
    ...page,
    say: (key, values) => terminalText(key, { node: page.firstNode() ?? 'NODE', ...values }),
    async kubectl(line, hear, signal, isSubstituted) {
      const { program, args } = line;
      if (program) {
        const said = await page.kubectl(line, hear, signal);
        const hint = connectionHint(line, said, page);
        return hint === undefined ? said : withHint(said, hint);
      }
      const at = verbIndex(args);
      // The next line may connect to the port, so it waits until the port is open.
      const told = (said: ProgramOutput): void =>
        hear(said.exitCode === undefined && said.stdout !== '' ? withHint(said, terminalText('listens')) : { ...said, follows: false });
      const run = (asked: readonly string[]): Promise<ProgramOutput> =>
        page.kubectl({ ...line, args: asked }, LISTENERS.has(args[at] ?? '') ? told : hear, signal, isSubstituted);
      const editFlag = args[at] === 'create' && args[at + 1]?.startsWith('-') ? args.indexOf('--edit') : -1;
      if (editFlag >= 0) return editNew(args.toSpliced(editFlag, 1), run, page.addFile);
      return args[at] === 'edit' ? edit(line, (asked) => page.runReadOnly(asked), page.addFile) : run(args);
    },
  };
}
