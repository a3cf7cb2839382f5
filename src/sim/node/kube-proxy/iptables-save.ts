// Tables of iptables and their text, as iptables-save prints it.

const BUILT_IN = ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'];
const rank = (chain: string): number => (BUILT_IN.includes(chain) ? BUILT_IN.indexOf(chain) : BUILT_IN.length);

/** The packet mark that requests masquerading (SNAT to the node's address). */
export const MARK = '0x4000';

export class Table {
  private readonly name: string;
  private readonly chains: Map<string, string[]>;

  /** `chains` exist even when they have no rules. */
  constructor(name: string, chains: readonly string[]) {
    this.name = name;
    this.chains = new Map(chains.map((chain) => [chain, []]));
  }

  add(chain: string, ...rules: readonly string[]): void {
    const known = this.chains.get(chain);
    if (known) known.push(...rules);
    else this.chains.set(chain, [...rules]);
  }

  toString(): string {
    const chains = [...this.chains].sort(([a], [b]) => rank(a) - rank(b) || (a < b ? -1 : 1));
    return [
      `*${this.name}`,
      ...chains.map(([chain]) => `:${chain} - [0:0]`),
      ...chains.flatMap(([chain, rules]) => rules.map((rule) => `-A ${chain} ${rule}`)),
      'COMMIT',
      '',
    ].join('\n');
  }
}

export function comment(text: string): string {
  return `-m comment --comment ${text.includes(' ') ? `"${text}"` : text}`;
}
