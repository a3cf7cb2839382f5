// busybox nslookup. Since 1.29 it queries the server directly. Earlier versions use the libc resolver and print less.
import { RESOLVES_NO_NAMES } from '#lib/kubernetes/messages/phrases.ts';
import { operandsOf } from '#lib/shell/programs/args.ts';
import { fail } from '#lib/shell/program.ts';
import type { DialResult, Resolver } from '../../wire/network.ts';
import { isAddress, reverseName } from '../../net/names.ts';
import { limitationNote } from '../../linux/reach.ts';
import type { ClientProcess } from '../../linux/reach.ts';
import { readResolver } from '../../net/resolver.ts';

const TIMEOUT_US = 10_000_000;
const FAILED = 1;
/** Hint for a common pitfall. */
const FQDN_HINT = ` (busybox treats a name with a dot as fully qualified, and ${RESOLVES_NO_NAMES} outside the cluster)`;
/** Images with busybox nslookup. The others have BIND's, whose output is nearly the same. */
const BUSYBOX = /busybox|alpine|\/curl\b/;

/** Versions before 1.29. The Kubernetes project's busybox image has not been updated in years, even under `latest`. */
const OLD_BUSYBOX = /\bbusybox:1\.(?:\d|1\d|2[0-8])(?:\.|-|$)|(?:k8s\.io|k8s\.gcr\.io|google[-_]containers)\/busybox(?::latest)?$/;

function queryName(process: ClientProcess, host: string, server: string | undefined): DialResult | undefined {
  return process.dial({ host, protocol: 'DNS', port: 0, asked: undefined, timeoutUs: TIMEOUT_US, ...(server !== undefined && { server }) });
}

/** Does a reverse lookup. Returns undefined while pending. */
const queryAddress = (process: ClientProcess, address: string, server: string | undefined): DialResult | undefined =>
  queryName(process, `${reverseName(address)}.`, server);

export function nslookup(words: readonly string[], process: ClientProcess): number | undefined {
  const [host = '', given] = operandsOf(words);
  const server = given === undefined || isAddress(given) ? given : queryName(process, given, undefined)?.addresses[0];
  const isCname = words.some((word) => /^-(?:t|ty|type|q|query|querytype)=cname$/i.test(word));
  if (!isCname && OLD_BUSYBOX.test(process.image)) return legacyNslookup(host, server, process);
  const isBusybox = BUSYBOX.test(process.image);
  const names = isAddress(host) ? [`${reverseName(host)}.`] : isBusybox ? questionsFor(host, process) : [host];
  const answers: DialResult[] = [];
  for (const name of names) {
    const dialled = queryName(process, name, server);
    if (!dialled) return 0;
    if (dialled.outcome === 'timeout') {
      process.emit(';; connection timed out; no servers could be reached\n\n');
      return FAILED;
    }
    answers.push(dialled);
  }
  const answering = answers[0]?.text;
  process.emit(`Server:\t\t${answering}\nAddress:\t${answering}${isBusybox ? ':' : '#'}53\n\n`);
  const why = isBusybox && answers[0]?.missing ? FQDN_HINT : limitationNote(answers[0] as DialResult);
  const texts = answers.map((answer, i) => {
    const asked = (names[i] ?? '').replace(/\.$/, '');
    if (!isCname || answer.outcome !== 'answered') return formatLookup(answer, asked, isAddress(host), why, isBusybox);
    return `${aliasLines(answer, isBusybox)[0] ?? `*** Can't find ${asked}: No answer\n`}\n`;
  });
  process.emit(texts.join(''));
  // It also queries AAAA records, and prints a blank line for an empty answer.
  if (isBusybox && !isCname && !isAddress(host))
    process.emit(answers.map(({ outcome }, i) => (outcome === 'answered' ? '\n' : texts[i])).join(''));
  return answers.every(({ outcome }) => outcome === 'answered') ? 0 : FAILED;
}

/**
 * busybox applies the search domains only to names without a dot, and then queries all of them. So `web.default` is not found, and `web`
 * prints both hits and misses.
 */
function questionsFor(host: string, process: ClientProcess): readonly string[] {
  const { searches } = resolverOf(process);
  return host.includes('.') || searches.length === 0 ? [`${host.replace(/\.$/, '')}.`] : searches.map((domain) => `${host}.${domain}.`);
}

/** BIND prints the canonical name with its trailing dot. */
function aliasLines({ name, aliases = [] }: DialResult, isBusybox: boolean): readonly string[] {
  return aliases.map((alias, i) => `${alias}\tcanonical name = ${aliases[i + 1] ?? name}${isBusybox ? '' : '.'}\n`);
}

function formatLookup(answer: DialResult, asked: string, isReverse: boolean, why: string, isBusybox: boolean): string {
  const { outcome, name, addresses, rcode = 'NXDOMAIN' } = answer;
  if (outcome !== 'answered') return `** server can't find ${asked}: ${rcode}${why}\n\n`;
  if (isReverse) return `${asked}\tname = ${name}\n\n`;
  return `${[...aliasLines(answer, isBusybox), ...addresses.map((address) => `Name:\t${name}\nAddress: ${address}\n`)].join('')}\n`;
}

const resolverOf = (process: ClientProcess): Resolver => readResolver(process.files.contentOf('/etc/resolv.conf', process.nowUs) ?? '');

/** Old nslookup prints the reverse name of each address, starting with the server's. */
function legacyNslookup(host: string, given: string | undefined, process: ClientProcess): number | undefined {
  const [server = ''] = given === undefined ? resolverOf(process).servers : [given];
  const print = (title: string, name: string, addresses: readonly string[]): boolean => {
    const lines: string[] = [];
    for (const [i, address] of addresses.entries()) {
      const back = queryAddress(process, address, given);
      if (!back) return false;
      lines.push(`Address ${i + 1}: ${address}${back.outcome === 'answered' ? ` ${back.name}` : ''}\n`);
    }
    process.emit(`${title.padEnd(10)} ${name}\n${lines.join('')}`);
    return true;
  };
  if (!print('Server:', server, [server])) return 0;
  process.emit('\n');
  const dialled = isAddress(host) ? { outcome: 'answered', addresses: [host], missing: '' } : queryName(process, host, given);
  if (!dialled) return 0;
  if (dialled.outcome === 'answered' && dialled.addresses.length > 0) {
    print('Name:', host, dialled.addresses);
    return 0;
  }
  return fail(process, `nslookup: can't resolve '${host}'${dialled.missing === '' ? '' : ` (${dialled.missing})`}`, FAILED);
}
