// The tools that list a node's packet rules: iptables-save, iptables, ipvsadm and nft. None of them changes a rule.
import { SIMULATES } from '#lib/kubernetes/messages/phrases.ts';
import { readArgs } from '#lib/shell/programs/args.ts';
import type { RulesListing } from '../../wire/network.ts';
import { noEffect } from './hints.ts';
import type { ProgramProcess } from '../../linux/process.ts';
import { sendServiceRequest } from '../../node/machine/services.ts';
import { exitWith, joinLines } from './output.ts';

const ONLY_KUBE_PROXY = 'Wheelhouse lists only the rules of kube-proxy, not those of Docker, the firewall or the network plugin.';
const ALL_CHAINS = ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'];
/** The chains that each table has even without rules. */
const BUILT_IN_CHAINS: ReadonlyMap<string, readonly string[]> = new Map([
  ['filter', ['INPUT', 'FORWARD', 'OUTPUT']],
  ['nat', ALL_CHAINS.filter((chain) => chain !== 'FORWARD')],
  ['mangle', ALL_CHAINS],
  ['raw', ['PREROUTING', 'OUTPUT']],
  ['security', ['INPUT', 'FORWARD', 'OUTPUT']],
]);

/** Fetches a listing from the node's network stack and passes it to `print`, which may return an exit code. */
function withListing(tool: string, listing: RulesListing, process: ProgramProcess, print: (text: string) => number | void): number {
  const result = sendServiceRequest(process, { to: 'netfilter', listing });
  if (!result) return 0;
  if (result.outcome === 'answered') {
    const code = print(result.text) ?? 0;
    if (listing === 'iptables') process.note(ONLY_KUBE_PROXY);
    return code;
  }
  return exitWith(
    process,
    `${tool}: this cluster has no kube-proxy; select a node or a Service on the page to see the rules it would write`,
    1,
  );
}

/** Returns one table of iptables-save's output, or '' if it has none of that name. */
const tableOf = (saved: string, name: string): string =>
  saved.split(/(?<=^COMMIT\n)/m).find((table) => table.startsWith(`*${name}\n`)) ?? '';

export function iptablesSave(given: readonly string[], process: ProgramProcess): number {
  const table = readArgs(given, 't', ['table']).value('t', 'table');
  return withListing('iptables-save', 'iptables', process, (saved) => process.emit(table === undefined ? saved : tableOf(saved, table)));
}

export function iptables(given: readonly string[], process: ProgramProcess): number {
  const args = readArgs(given, 't', ['table']);
  const isList = args.has('L', 'list');
  if (!isList && !args.has('S', 'list-rules')) return exitWith(process, `iptables: ${SIMULATES} only -L and -S, which list rules`, 1);
  const table = args.value('t', 'table') ?? 'filter';
  const builtIn = BUILT_IN_CHAINS.get(table);
  if (!builtIn) return exitWith(process, `iptables: table '${table}' does not exist`, 1);
  return withListing('iptables', 'iptables', process, (saved) => {
    const lines = tableOf(saved, table).split('\n');
    const [wanted] = args.words;
    const declared = new Set([...builtIn, ...lines.flatMap((line) => /^:(\S+)/.exec(line)?.[1] ?? [])]);
    const chains = [...declared].filter((chain) => wanted === undefined || chain === wanted);
    if (args.has('v', 'verbose')) process.note(noEffect('iptables -v'));
    const style = { isNumeric: args.has('n', 'numeric'), isNumbered: args.has('line-numbers', 'line') };
    if (wanted !== undefined && chains.length === 0) return exitWith(process, 'iptables: No chain/target/match by that name.', 1);
    const rulesOf = (chain: string): readonly string[] => lines.filter((line) => line.startsWith(`-A ${chain} `));
    if (isList) return process.emit(chains.map((chain) => listChain(chain, rulesOf(chain), lines, style)).join('\n'));
    const declarations = chains.map((chain) => (isBuiltIn(chain) ? `-P ${chain} ACCEPT` : `-N ${chain}`));
    process.emit(joinLines([...declarations, ...chains.flatMap(rulesOf)]));
  });
}

const isBuiltIn = (chain: string): boolean => !chain.startsWith('KUBE-');

interface ListingStyle {
  readonly isNumeric: boolean;
  readonly isNumbered: boolean;
}

/** Formats a chain as `iptables -L` does, with the matches that kube-proxy's Service rules use. */
function listChain(chain: string, rules: readonly string[], all: readonly string[], { isNumeric, isNumbered }: ListingStyle): string {
  const numberCell = (text: string | number): string => (isNumbered ? String(text).padEnd(5) : '');
  const anywhere = isNumeric ? '0.0.0.0/0' : 'anywhere';
  const references = all.filter((line) => line.endsWith(` -j ${chain}`)).length;
  const rows = rules.map((rule, i) => {
    const flag = (name: string): string | undefined => new RegExp(` ${name} ("[^"]*"|\\S+)`).exec(rule)?.[1]?.replaceAll('"', '');
    const address = (name: string): string => (rule.includes(` ! ${name} `) ? '!' : '') + (flag(name)?.replace(/\/32$/, '') ?? anywhere);
    const protocol = flag('-p') ?? 'all';
    const details = [
      ['--comment', '/* % */'],
      ['--dport', `${protocol} dpt:%`],
      ['--ctstate', 'ctstate %'],
      ['--probability', 'statistic mode random probability %'],
      ['--to-destination', `${protocol} to:%`],
      ['--to-ports', 'redir ports %'],
      ['--reject-with', 'reject-with %'],
    ].flatMap(([name = '', format = '']) => (flag(name) === undefined ? [] : format.split('%').join(flag(name))));
    return `${numberCell(i + 1)}${(flag('-j') ?? '').padEnd(9)}  ${protocol.padEnd(4)} --  ${address('-s').padEnd(20)} ${address('-d').padEnd(20)} ${details.join(' ')}\n`;
  });
  const title = `Chain ${chain} (${isBuiltIn(chain) ? 'policy ACCEPT' : `${references} references`})`;
  return `${title}\n${numberCell('num')}target     prot opt source               destination\n${rows.join('')}`;
}

export function ipvsadm(given: readonly string[], process: ProgramProcess): number {
  const args = readArgs(given, '', []);
  if (given.length > 0 && !args.has('L', 'list') && !args.has('l'))
    return exitWith(process, `ipvsadm: ${SIMULATES} only -L, which lists virtual servers`, 1);
  return withListing('ipvsadm', 'ipvs', process, (text) => process.emit(text));
}

export function nft(given: readonly string[], process: ProgramProcess): number {
  const command = readArgs(given, '', []).words.join(' ');
  if (!/^list (?:ruleset|tables|table (?:ip )?kube-proxy)$/.test(command))
    return exitWith(process, `nft: ${SIMULATES} only "list ruleset", "list tables" and "list table ip kube-proxy"`, 1);
  return withListing('nft', 'nftables', process, (text) => process.emit(command === 'list tables' ? text.replace(/ \{[^]*/, '\n') : text));
}
