// Compatibility code: a part of the reader of release 1.4.0. Do not change what it finds; see parse.ts.
// Judges single lines of a sheet: their prompt, and whether they read as a command or as output.
import { MISSING_PROGRAMS } from '#app/terminal/missing-programs.ts';
import { VERBS, verbIndex } from '#app/terminal/verbs.ts';

/** Longer lines are data, and some patterns would be slow on them. */
const JUDGED_LENGTH_MAX = 2_000;

/** The prompts of a shell in a container, and of a database's client. */
const INNER_PROMPTS = [
  // `/ # `, `/usr/share $ ` and `~ # `
  /(?:\/[\w./-]*|~) [#$]/,
  /(?:ba)?sh-\d[\d.]*[#$]/,
  // `[ root@curl:/ ]$ `
  /\[ \w+@[^\]]+ \]\$/,
  // `root@web-5d9f8-x2k4j:/# `. A machine's prompt mostly has its home directory there.
  /\w+@[\w.-]+:\/(?!home|root|opt|etc\/kubernetes)\S*[#$]/,
  /(?:mysql|MariaDB \[[^\]]*\]|redis|[\d.]+:6379)>|postgres=#/,
];
const OUTER_PROMPTS = [
  // `[root@master ~]#`
  /\[[\w.-]+@[^\]]*\] ?[#$]/,
  /~[\w/.-]*#(?= )/,
  // `anna@laptop:~/lab$`, `anna@mac lab %` and `master:~ #`
  /[\w.-]+@[\w.-]+(?::\S*| \S+) ?[#$%]|[\w.-]+:[~/]\S* ?[#$]/,
  /PS [A-Z]:[^>]*>|[A-Z]:\\[^>]*>/,
  /➜ +(?:\S+ +(?:git:\(\S+\) +)?(?:✗ +)?(?=kubectl|helm|docker|minikube|curl|cat))?/,
  // `$ `, `controlplane $ ` and `~/lab$ `
  /(?:[\w~/.-]+ ?)?\$(?= |$)|[%❯›λ](?= )|\$(?=kubectl)/,
];

const anyOf = (patterns: readonly RegExp[]): RegExp => new RegExp(`^(?:${patterns.map(({ source }) => source).join('|')})`);
const PROMPT = anyOf([...INNER_PROMPTS, ...OUTER_PROMPTS]);

/** Splits `[root@master ~]# kubectl get pods` into its prompt and its command. A lone `#` may begin a comment, and is left alone. */
export function splitPrompt(line: string): { readonly prompt: string; readonly rest: string } {
  const text = line.trimStart();
  const prompt = PROMPT.exec(text.slice(0, 200))?.[0] ?? '';
  return { prompt: prompt.trimEnd(), rest: text.slice(prompt.length).trimStart() };
}

const wordsOf = (list: string): ReadonlySet<string> => new Set(list.split(' '));

const PROGRAMS = wordsOf(
  `${Object.values(MISSING_PROGRAMS).join(' ')} kubectl k helm minikube docker docker-compose podman kustomize curl wget ssh sudo watch ` +
    'cat cd ls ll pwd echo printf export unset source alias mkdir rm cp mv touch chmod chown tee grep sed awk jq base64 diff tar unzip ' +
    'head tail find tree env printenv date sleep exit clear vi vim nano code sh bash eval for while until if whoami id make mvn npm go',
);
/** The programs whose name may also begin a sentence or a line of output. */
const ENGLISH_WORDS = wordsOf(
  'for while until if make find host service open more less free top head tail code source export date exit clear go id kind node links ' +
    'route jobs mount kill watch http kubelet containerd hostname uptime env tree echo sleep java python ping',
);
const KUBECTL_VERBS = new Set([...VERBS, 'completion', 'convert', 'plugin', 'krew', 'alpha', 'rolling-update', 'help', 'ns', 'ctx']);

/** A command that talks to the cluster from the user's own machine. */
export const isClusterCommand = (text: string): boolean => /(?:^|[\s(|;&`])(?:kubectl|helm|minikube)\s|^(?:k|kind)\s/.test(text);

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
function looksPrinted(text: string): boolean {
  const bare = text.replaceAll(/"[^"]*"|'[^']*'/g, '""').replace(/\s(?:#|\/\/).*/, '');
  const isRow = /^\S+(?: {2,}|\t)[^\s-].*(?: {2,}|\t)[^\s-]/.test(bare);
  const isReport = /^\S+ "" \w+(?: \w+)*$|^\S+ (?:is|are|has|was|will|can|version:?|v\d\S*|[-=:]) /.test(bare) && !bare.startsWith('echo');
  return isRow || (isReport && !/^\S+ version (?:-|$)/.test(bare));
}

const isSentence = (text: string): boolean =>
  /^[a-z]+(?: [A-Za-z,']+){3,}[.:!]?$|[a-z][.:]$/.test(text) && !/^(?:echo|for \w+ in) /.test(text);

/** Whether a line without a prompt begins with a known program, an assignment or a script, and is no output. */
export function readsAsCommand(line: string): boolean {
  const text = line.trim().slice(0, JUDGED_LENGTH_MAX);
  const [program = '', ...args] = text.split(/\s+/);
  if (program === 'kubectl' || program === 'k') return isKubectlCommand(args);
  if (kubectlAliasIn(text) !== undefined) return true;
  if (/^[A-Za-z_]\w*=["']?(?:\$\(|`)/.test(text)) return true;
  if (!PROGRAMS.has(program) || looksPrinted(text)) return false;
  return !ENGLISH_WORDS.has(program) || !isSentence(text);
}

/** Whether a line is a command, given that its block is a script. `istioctl install -y` is, and `pod/web created` is not. */
export function mayBeCommand(line: string): boolean {
  const text = line.trim().slice(0, JUDGED_LENGTH_MAX);
  if (readsAsCommand(text)) return true;
  return !looksPrinted(text) && /^(?:[A-Za-z_]\w*=\S|\.{1,2}\/\S|\. \S|\w+ ?\(\) ?\{|[a-z][\w-]*(?: [\w./-]+)* --?[a-z])/.test(text);
}

/** Removes a remark such as the Chinese words in `kubectl get pods   查看 Pod`, which a shell would take for arguments. */
export function withoutRemark(text: string): string {
  if (text.includes('\n') || text.length > JUDGED_LENGTH_MAX) return text;

  const masked = text.replaceAll(/"[^"]*"|'[^']*'/g, (quoted) => '_'.repeat(quoted.length));
  const start = masked.search(/ \/\/(?: |\p{Script=Han})| {2}\p{Script=Han}|(?<=\S)#\s*\p{Script=Han}| ?（| <-+ | ←/u);
  return (start < 0 ? text : text.slice(0, start)).trimEnd();
}

/** Removes the number in `2. kubectl get pods`, and a backtick that is left over from inline code. */
export function withoutListMarks(line: string): string {
  const text = /^\d{1,2}[.、)] ?(.+)/.exec(line)?.[1] ?? line;
  if (!readsAsCommand(text)) return line;
  return /^[^`]*\w`$/.test(text) ? text.slice(0, -1) : text;
}
