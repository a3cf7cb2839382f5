import { describe, expect, it } from 'vitest';
import { BENCHMARKS } from './benchmarks.ts';
import { FORMER_NAMES } from './former-names.ts';
import RELEASED_NAMES from './released-names.json' with { type: 'json' };
import { select } from './selection.ts';

const NAMES = BENCHMARKS.map(({ name }) => name);

function only(pattern: string): { readonly names: readonly string[]; readonly notes: readonly string[] } {
  const { wanted, notes } = select(BENCHMARKS, pattern);
  return { names: wanted.map(({ name }) => name), notes };
}

describe('--only', () => {
  it('leaves out the optional benchmarks unless it matches them', () => {
    const largest = 'largest: peak memory with 150,000 pods on 5,000 nodes';
    expect(only('').names).not.toContain(largest);
    expect(only('LARGEST')).toEqual({ names: [largest], notes: [] });
  });

  it('compares with the outdated peer only when asked', () => {
    expect(only('').names.join()).not.toContain('webernetes');
    expect(only('webernetes').names).toEqual([expect.stringContaining('webernetes')]);
  });

  it.each(RELEASED_NAMES)('runs or explains the released name "%s"', (name) => {
    const { names, notes } = only(name);
    const isExplained = notes.some((note) => note.startsWith(`"${name}" `));
    expect(names.includes(name) || isExplained).toBe(true);
  });

  it('runs the successor of a renamed benchmark', () => {
    const successor = 'slow link: bytes until the first Apply is answered, gzipped';
    expect(only('page: first usable view')).toEqual({
      names: [successor],
      notes: [`"page: first usable view" is now part of "${successor}".`],
    });
  });

  it('selects a benchmark by a part of its old name, also beside others', () => {
    const renamed = 'decision: p95 time to redraw scheduling for another CPU request, 100 nodes';
    expect(only('what-if|^helm')).toEqual({
      names: [renamed, 'helm: CPU to install a chart, against applying its objects'],
      notes: [`"decision: p95 what-if redraw, 100 nodes" is now called "${renamed}".`],
    });
  });

  it('says that a benchmark has been removed, and what comes closest', () => {
    expect(only('kernel alone')).toEqual({
      names: [],
      notes: ['"kernel alone" has been removed. The nearest benchmark is "rollout: starting 300 pods on 3 nodes, first run".'],
    });
    expect(only('API load').notes).toEqual(['"API load for 60 s" has been removed. Nothing replaces it.']);
  });

  it('mentions a removed benchmark beside those that it runs', () => {
    const { names, notes } = only('Preemption|API load');
    expect(names).toEqual(['scheduler: Preemption, 5,000 pods after 20,000']);
    expect(notes).toHaveLength(1);
  });

  it('refers only to benchmarks that exist', () => {
    expect(NAMES).toEqual(expect.arrayContaining(FORMER_NAMES.flatMap(({ now, nearest }) => now ?? nearest ?? [])));
  });

  it('lists the benchmarks if none matches', () => {
    expect(only('no such thing')).toEqual({
      names: [],
      notes: ['No benchmark matches "no such thing". There are:', ...NAMES.map((name) => `  ${name}`)],
    });
  });

  it('refuses a pattern that is no regular expression', () => {
    expect(only('scale (')).toEqual({ names: [], notes: ['--only takes a regular expression, and "scale (" is not one.'] });
  });
});
