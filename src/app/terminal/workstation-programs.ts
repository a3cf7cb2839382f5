// The programs that need the cluster's network or clock. They run on the workstation in the worker, with the same code as on a node.
import { DEFAULT_HOSTS, HOSTS_FILE, entryInHosts } from '#lib/base/hosts-file.ts';
import type { CommandLine } from '#protocol/index.ts';
import { baseName } from '#lib/shell/paths.ts';
import { dockerArguments } from '#lib/shell/programs/docker-line.ts';
import { type HttpClient, readHttpArgs } from '#lib/shell/programs/http-syntax.ts';
import { named } from '#lib/shell/registry.ts';
import { docker } from './docker.ts';
import { withClusterDaemon } from './minikube-docker.ts';
import type { ProgramResult } from './output.ts';
import { type Process, type TerminalProgram, asResult, readAll, refuse, stdinFile } from './process.ts';
import { internetHostOf } from './web/internet.ts';
import { isDownload } from './web/requests.ts';

const runOnWorkstation = (line: CommandLine, { around, hear, signal }: Process): Promise<ProgramResult> =>
  around.kubectl(line, hear, signal).then(asResult);

/** Matches an option that sends a file. Captures the letters before `d` or the long name, and the path. */
const FILE_BODY = /^(?:(-[sSkfivL]*)d ?@|--(data|data-binary|json) @|--(post-file)[ =])(.+)$/s;

/** Replaces the name of a file to send with its text, because curl and wget run in the cluster's session, which has no tabs. */
function withBodies(args: readonly string[], process: Process): readonly string[] {
  const words = [...args];
  for (let i = 0; i < words.length; i++) {
    const [word = '', next = ''] = words.slice(i);
    const count = FILE_BODY.test(word) ? 1 : 2;
    const [, letters, long, post, path] = FILE_BODY.exec(count === 1 ? word : `${word} ${next}`) ?? [];
    const text = path === undefined ? undefined : path === '-' ? readAll(process) : process.files.read(path);
    if (text === undefined) continue;
    const option = post ? '--post-data' : long === 'json' ? '--json' : '--data-raw';
    const others = letters === undefined || letters === '-' ? [] : [letters];
    words.splice(i, count, ...others, option, letters !== undefined || long === 'data' ? text.replaceAll(/[\r\n]/g, '') : text);
    i += others.length + 1;
  }
  return words;
}

/** The places where a cluster's objects name the hosts that they serve. */
const SERVED_HOSTS = [
  ['ingresses', '{.items[*].spec.rules[*].host}'],
  ['httproutes', '{.items[*].spec.hostnames[*]}'],
] as const;

/** Whether an Ingress or an HTTPRoute has a host, or a wildcard that covers it. */
async function isServedByCluster(host: string, { around }: Process): Promise<boolean> {
  for (const [kind, path] of SERVED_HOSTS) {
    const { stdout } = await around.runReadOnly({ args: ['get', kind, '-A', '-o', `jsonpath=${path}`], files: [] });
    const names = stdout.split(/\s+/);
    if (names.some((name) => name === host || (name.startsWith('*.') && host.endsWith(name.slice(1))))) return true;
  }
  return false;
}

/** Returns the site on the internet that curl or wget would connect to, if there is one. */
async function findInternetHost(program: HttpClient, words: readonly string[], process: Process): Promise<string | undefined> {
  const isRedirected = words.includes('--resolve') || words.includes('--connect-to');
  const [host] = readHttpArgs(program, words).words.flatMap((word) => internetHostOf(word) ?? []);
  return host === undefined || isRedirected || (await isServedByCluster(host, process)) ? undefined : host;
}

/** Runs curl or wget outside the cluster, and saves what it has downloaded. */
async function request(program: HttpClient, words: readonly string[], process: Process): Promise<ProgramResult> {
  const hosts = process.files.read(HOSTS_FILE) ?? DEFAULT_HOSTS;
  if (!entryInHosts(hosts, words)) {
    if (isDownload(words)) return (await import('./web/downloads.ts')).download(program, words, process);

    const host = await findInternetHost(program, words, process);
    if (host !== undefined) return refuse(process.around.say('internet', { name: program, host }));
  }

  const given = withBodies(words, process);
  // -O names the file after the URL.
  const options = readHttpArgs(program, given);
  const args = program === 'curl' && options.has('O', 'remote-name') ? [...given, '-o', baseName(options.words.at(-1) ?? '')] : given;
  const files = hosts === DEFAULT_HOSTS ? [] : [{ name: HOSTS_FILE, text: hosts }];
  const result = await runOnWorkstation({ program, args, files }, process);
  for (const { name, text } of result.written ?? []) process.files.write(name, text);
  return result;
}

export const WORKSTATION_PROGRAMS: Readonly<Record<string, TerminalProgram>> = {
  ...named<TerminalProgram>('docker docker-compose podman', async (words, host, name) => {
    const given = dockerArguments(name, words);
    const result = await docker(given, host, (args, files) =>
      runOnWorkstation({ program: 'docker', args, files: [...files, ...stdinFile([], host)] }, host),
    );
    return withClusterDaemon(given, result, host);
  }),
  curl: (args, host) => request('curl', args, host),
  date: (args, host) => runOnWorkstation({ program: 'date', args, files: [] }, host),
  helm: async (args, host) => (await import('./helm.ts')).helm(args, host),
  sleep: (args, host) => runOnWorkstation({ program: 'sleep', args, files: [] }, host),
  ssh: (args, host) => runOnWorkstation({ program: 'ssh', args, files: stdinFile(args, host) }, host),
  wget: (args, host) => request('wget', args, host),
};
