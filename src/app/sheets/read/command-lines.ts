// Judges single lines of a sheet: whether they read as a command or as output.
import { appearanceOf } from '#lib/yaml/look-alikes.ts';
import { MISSING_PROGRAMS } from '#app/terminal/missing-programs.ts';
import { VERBS, verbIndex } from '#app/terminal/verbs.ts';

/** Longer lines are data, and some patterns would be slow on them. */
const JUDGED_LENGTH_MAX = 2_000;

const wordsOf = (list: string): ReadonlySet<string> => new Set(list.split(' '));

const PROGRAMS = wordsOf(
  `${Object.values(MISSING_PROGRAMS).join(' ')} kubectl k helm minikube docker docker-compose podman kustomize curl wget ssh sudo watch ` +
    'cat cd ls ll pwd echo printf export unset source alias mkdir rm cp mv touch chmod chown tee grep sed awk jq base64 diff tar unzip ' +
    'head tail find tree env printenv date sleep exit clear vi vim nano code sh bash eval for while until if whoami id make mvn npm go ' +
    'set test time timeout read wait',
);
/** The programs whose name may also begin a sentence or a line of output. */
const ENGLISH_WORDS = wordsOf(
  'for while until if make find host service open more less free top head tail code source export date exit clear go id kind node links ' +
    'route jobs mount kill watch http kubelet containerd hostname uptime env tree echo sleep java python ping ' +
    'set test time timeout read wait',
);
const KUBECTL_VERBS = new Set([...VERBS, 'completion', 'convert', 'plugin', 'krew', 'alpha', 'rolling-update', 'help', 'ns', 'ctx']);
/** `./run.sh`, `. env.sh`, `[ -d work ]`, `(cd lab && make)`, `greet() {` and any program with an option. */
const SHELL_SYNTAX =
  /^(?:\.{1,2}\/\S|\. \S|\[\[? (?:.* )?(?:-\w+|[!=]=?) .* \]|\( ?[a-z]+ .*[;&|]|\w+ ?\(\) ?\{|[a-z][\w-]*(?: [\w./-]+)* --?[a-z])/;
/** `kubectl [command]`, `kubectl <verb> pods`, `[flags]`, `[-n NAME]`, `(-f FILE | TYPE)` and `kubectl run ...`. */
const SYNOPSIS =
  /^(?:kubectl|k|helm|minikube) [<[]|\[(?:flags|options?|command|--?\w[^\]]*)\]|\[\w+ ?\|[^\]]*\]|\(-\w \w+ \||\s(?:\.{3}|…)$/i;

/** A word processor's dashes and quotes do not keep a line from being a command. The terminal says what is wrong with them. */
const judged = (line: string): string => appearanceOf(line.trim().slice(0, JUDGED_LENGTH_MAX));

const withoutQuoted = (text: string): string => text.replaceAll(/"[^"]*"|'[^']*'/g, '""');

export const isProgram = (word: string): boolean => PROGRAMS.has(word);

/** A command that talks to the cluster from the user's own machine. */
export const isClusterCommand = (text: string): boolean =>
  /(?:^|[\s(|;&`])(?:kubectl|helm|minikube)\s|^(?:k|kind)\s/.test(text) || kubectlAliasIn(text) !== undefined;

export const isAssignment = (text: string): boolean => /^[A-Za-z_]\w*=\S/.test(text);

export const isSynopsis = (text: string): boolean =>
  isClusterCommand(text) && SYNOPSIS.test(withoutQuoted(judged(text.split('\n', 1).join())).replace(/\s#.*/, ''));

function isKubectlCommand(args: readonly string[]): boolean {
  const verb = args[verbIndex(args)];
  return verb === undefined ? args.length > 0 : KUBECTL_VERBS.has(verb);
}

/** Returns the author's own name for kubectl, such as `kk` or `microk8s kubectl`, if a command begins with one. */
export function kubectlAliasIn(text: string): string | undefined {
  const [, alias, args = ''] = /^(?:sudo )?(k[a-z]{1,3}|kubecolor|kubectl\.exe|microk8s[. ]kubectl|k3s kubectl) (.+)/.exec(text) ?? [];
  const words = args.split(' ');
  return alias !== undefined && !PROGRAMS.has(alias) && VERBS.includes(words[verbIndex(words)] ?? '') ? alias : undefined;
}

/** Whether a line has the columns of a table, or reports what a command has done. */
export function looksPrinted(line: string): boolean {
  const bare = withoutQuoted(judged(line)).replace(/\s(?:#|\/\/).*/, '');
  const isRow = /^\S+(?: {2,}|\t)[^\s-].*(?: {2,}|\t)[^\s-]/.test(bare);
  const isResult = /^[a-z][\w.]*\/\S+ [a-z][a-z ()]*$|^\S+ "" \w+(?: \w+)*$|^error: /i.test(bare);
  const isStatement = /^\S+ (?:is|are|has|was|will|can|version:?|v\d\S*|[-=:]) /.test(bare) && !/^\S+ version (?:-|$)/.test(bare);
  return isRow || ((isResult || isStatement) && !bare.startsWith('echo'));
}

const isSentence = (text: string): boolean =>
  /^[a-z]+(?: [A-Za-z\d,']+){3,}[.:!]?$|[a-z][.:]$/.test(text) && !/^(?:echo|for \w+ in) /.test(text);

/** Whether a line without a prompt begins with a known program, or assigns the output of one, and is no output. */
export function readsAsCommand(line: string): boolean {
  const text = judged(line);
  const [program = '', ...args] = text.replace(/^(?:[A-Z_]+=\S* +)+(?=[a-z])/, '').split(/\s+/);
  if (program === 'kubectl' || program === 'k') return isKubectlCommand(args);
  if (kubectlAliasIn(text) !== undefined) return true;
  if (/^[A-Za-z_]\w*=["']?(?:\$\(|`)/.test(text)) return true;
  if (!PROGRAMS.has(program) || looksPrinted(text)) return false;
  return !ENGLISH_WORDS.has(program) || args[0] === 'kubectl' || !isSentence(text);
}

/** Whether a line is a command, given that its block is a script. `kubens -c` and `kubectl gte pods` are, and `pod/web created` is not. */
export function isScriptLine(line: string): boolean {
  const text = judged(line);
  if (readsAsCommand(text)) return true;

  const isUnknownVerb = /^kubectl [a-z]/.test(text) && !isSentence(text);
  return !looksPrinted(text) && (isUnknownVerb || isAssignment(text) || SHELL_SYNTAX.test(text));
}

/** Whether a line could be a command of a program that is not known, such as `kubens dev`, `Kubectl get pods` or `Get-Content pod.yaml`. */
export function mightBeCommand(line: string): boolean {
  const text = judged(line);
  const hasShape = /^(?:[a-z][\w.-]* +[^\s=:]|kubectl\b|Kubectl |[A-Z][a-z]+-[A-Z]|\$[\w:]+ ?=|--?[a-z]|[~/][\w./-]+ -|\| ?[a-z]+ )/.test(
    text,
  );
  return hasShape && !looksPrinted(text) && !isSentence(text);
}

/** Removes a remark such as the Chinese words in `kubectl get pods   查看 Pod`, which a shell would take for arguments. */
export function withoutRemark(text: string): string {
  if (text.includes('\n') || text.length > JUDGED_LENGTH_MAX) return text;

  const masked = text.replaceAll(/"[^"]*"|'[^']*'/g, (quoted) => '_'.repeat(quoted.length));
  const start = masked.search(
    / \/\/(?: |\p{Script=Han})| {2}[-=>]*\p{Script=Han}|(?<=\S)#\s*\p{Script=Han}| ?（| <-+ | ←| `(?=[^`]*\p{Script=Han})[^`]*`$/u,
  );
  // A remark within a comment is left to the shell.
  return (start < 0 || / #/.test(masked.slice(0, start)) ? text : text.slice(0, start)).trimEnd();
}

/** Removes the number in `2. kubectl get pods`, and a backtick that is left over from inline code. */
export function withoutListMarks(line: string): string {
  const text = /^\d{1,2}[.、)] ?(.+)/.exec(line)?.[1] ?? line;
  if (!readsAsCommand(text)) return line;
  return /^[^`]*\w`$/.test(text) ? text.slice(0, -1) : text;
}
