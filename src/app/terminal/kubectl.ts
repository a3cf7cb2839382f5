// kubectl in the page's terminal. A session does not record the current directory, so paths are passed as the names of tabs.
import type { FileText } from '#protocol/index.ts';
import { fileTypeOf } from '#lib/base/file-type.ts';
import { type Directory, KUBECONFIG_FILE } from './directory.ts';
import { NO_OUTPUT, type ProgramResult, failed } from './output.ts';
import { type Process, asResult, stdinFile } from './process.ts';
import { merged } from './transcript.ts';
import { ownWords, verbIndex } from './verbs.ts';
import { fileUrls } from './web/requests.ts';
import { hasRule } from '#lib/base/compat/rules.ts';

/** Captures the part of a flag's value that comes before the path. */
const WHOLE = /^()(.*)$/s;
const PATH_FLAGS: Readonly<Record<string, RegExp>> = {
  '-f': WHOLE,
  '-Rf': WHOLE,
  '--filename': WHOLE,
  '-k': WHOLE,
  '--kustomize': WHOLE,
  '--from-file': /^([^=]*=)?(.*)$/s,
  '--from-env-file': WHOLE,
  '--patch-file': WHOLE,
  '--cert': WHOLE,
  '--key': WHOLE,
  '--custom': WHOLE,
  '--kubeconfig': WHOLE,
  '--certificate-authority': WHOLE,
  '--client-certificate': WHOLE,
  '--client-key': WHOLE,
  '-o': /^([\w-]+-file=|templatefile=)(.*)$/s,
  '--output': /^([\w-]+-file=|templatefile=)(.*)$/s,
};
/** The flags that take a value, of the verbs whose other words are paths. */
const OTHER_VALUE_FLAGS = /^(?:-[cno]|--(?:container|namespace|context|cluster|user|as|token|retries|output|load-restrictor))$/;

/** Replaces each path in kubectl's arguments. */
function mapPaths(args: readonly string[], replace: (path: string) => string): readonly string[] {
  const at = verbIndex(args);
  const verb = args[at];
  const end = ownWords(args).length;
  // kubectl config only records the path of a certificate, unless it embeds the file.
  const isRecorded = verb === 'config' && !args.some((word) => word.startsWith('--embed-certs'));
  // For logs, -f means --follow.
  const patternOf = (flag: string): RegExp | undefined =>
    (flag === '-f' && verb === 'logs') || (isRecorded && /^--(?:certificate|client)-/.test(flag)) ? undefined : PATH_FLAGS[flag];
  const inValue = (flag: string, value: string): string =>
    value.replaceAll(flag === '--kubeconfig' ? /[^:]+/g : /[^,]+/g, (item) => {
      const [, before = '', path] = patternOf(flag)?.exec(item) ?? [];
      return path === undefined || /^(?:-?$|https?:)/.test(path) ? item : before + replace(path);
    });
  return args.map((word, i) => {
    const previous = args[i - 1] ?? '';
    if (i >= end) return word;
    if (previous.startsWith('-') && patternOf(previous)) return inValue(previous, word);
    const [, flag, equals = '', value = ''] = /^(--[\w-]+(?==)|-[a-z])(=?)(.+)$/s.exec(word) ?? [];
    if (flag !== undefined) return flag + equals + inValue(flag, value);
    const isOperand = i > at && !word.startsWith('-') && !word.includes(':') && !OTHER_VALUE_FLAGS.test(previous);
    return isOperand && (verb === 'cp' || verb === 'kustomize') ? replace(word) : word;
  });
}

/** Applies the KUBECONFIG variable unless the command has its own flag. */
function withKubeconfig(args: readonly string[], path = ''): readonly string[] {
  const isGiven = ownWords(args).some((word) => word.startsWith('--kubeconfig'));
  return path === '' || isGiven ? args : args.toSpliced(verbIndex(args) + 1, 0, `--kubeconfig=${path}`);
}

/** `kubectl kustomize` builds the current directory unless it is given another. */
function withDirectory(args: readonly string[], files: Directory): readonly string[] {
  const isAtHome = files.tabName('.') === '.';
  return args.at(-1) === 'kustomize' && verbIndex(args) === args.length - 1 && !isAtHome ? [...args, '.'] : args;
}

/** The position of the `.` in `-f .`, if it names the home directory and the command has no -R; otherwise -1. */
function homeIndex(args: readonly string[], files: Directory): number {
  const words = ownWords(args);
  if (files.tabName('.') !== '.' || words.some((word) => /^(?:-R|--recursive)/.test(word))) return -1;
  return words.findIndex((word, i) => words[i - 1] === '-f' && /^\.\/?$/.test(word));
}

/** Before version 4, `-f .` stands for all of the editor's manifests, in the order of their tabs. */
function withAllManifests(args: readonly string[], { around, files }: Process): readonly string[] {
  const at = around.clusterOptions && !hasRule(around.clusterOptions(), 'kubectlChecks') ? homeIndex(args, files) : -1;
  const manifests = at < 0 ? [] : around.files.all().filter(({ name }) => fileTypeOf(name) === 'manifest');
  return manifests.length === 0 ? args : args.with(at, manifests.map(({ name }) => name).join(','));
}

/** Says so if `-f .` leaves out the manifests in a folder. */
function folderHint(args: readonly string[], { around, files }: Process): string {
  const below = homeIndex(args, files) < 0 ? undefined : files.filesBelow('.').find(({ name }) => /\/.*\.(?:ya?ml|json)$/.test(name));
  return below ? `${around.say('folders', { folder: below.name.replace(/\/.*/s, '') })}\n` : '';
}

/** The tabs that kubectl reads. It looks for a folder's files under the folder's path without a leading slash. */
function filesFor(args: readonly string[], paths: readonly string[], { around, files: { home } }: Process): readonly FileText[] {
  // A kustomization can refer to other files indirectly, so its arguments do not name every file that it needs.
  const isBuilt = args[verbIndex(args)] === 'kustomize' || ownWords(args).some((arg) => /^(?:-k|--kustomize)/.test(arg));
  const places = paths.map((path) => home.absolute(path.replace(/[^/]*[*?].*$/, '')));
  return around.files.all().flatMap(({ name, text }) => {
    const place = home.absolute(name);
    if (!isBuilt && places.includes(place)) return [{ name, text }];
    return isBuilt || places.some((folder) => place.startsWith(`${folder}/`)) ? [{ name: name.replace(/^~?\//, ''), text }] : [];
  });
}

/** In a file for --from-env-file, a name without `=` takes its value from kubectl's environment. */
function withEnvironment({ name, text }: FileText, { variables: { environment } }: Process): FileText {
  return { name, text: text.replaceAll(/(?<=^[ \t]*)\w+$/gm, (key) => (environment.has(key) ? `${key}=${environment.get(key)}` : key)) };
}

export async function kubectl(words: readonly string[], process: Process): Promise<ProgramResult> {
  const { around, files, variables } = process;
  if (ownWords(words).some((word) => /^--applyset\b/.test(word)) && variables.environment.get('KUBECTL_APPLYSET')?.toLowerCase() !== 'true')
    return failed("error: unknown flag: --applyset\nSee 'kubectl apply --help' for usage.");
  if (fileUrls(words).length > 0) return (await import('./web/downloads.ts')).withDownloads(words, process, kubectl);
  const tabs = withKubeconfig(withDirectory(withAllManifests(words, process), files), variables.get('KUBECONFIG'));
  const paths: string[] = [];
  const args = mapPaths(tabs, (path) => {
    if (path === '/dev/stdin') return '-';
    const name = files.tabName(path);
    paths.push(name);
    // `cp . POD:DIR` copies the folder's contents, and not the folder.
    const isContents = tabs[verbIndex(tabs)] === 'cp' && /(?:^|\/)\.\/?$/.test(path) && name !== '.';
    return files.absolute(path) === KUBECONFIG_FILE ? KUBECONFIG_FILE : isContents ? `${name}/.` : name;
  });
  const named = filesFor(args, paths, process);
  const readsEnvFiles = ownWords(args).some((word) => word.startsWith('--from-env-file'));
  const line = {
    args,
    files: [...(readsEnvFiles ? named.map((file) => withEnvironment(file, process)) : named), ...stdinFile(args, process)],
  };
  const result = asResult(await around.kubectl(line, process.hear, process.signal));
  for (const { name, text } of result.written ?? []) files.home.write(name, text);
  const hint = folderHint(tabs, process);
  return hint === '' ? result : { ...merged([result, { ...NO_OUTPUT, stderr: hint }]), exitCode: result.exitCode };
}
