import { describe, expect, it } from 'vitest';
import { differences } from './compare.ts';
import { play } from './player.ts';
import { loadScenarios, readRecording } from './scenario.ts';
import { SimulatedCluster } from './simulated.ts';

describe('scenarios recorded on a real node', () => {
  it.each(loadScenarios().map((scenario) => [scenario.name, scenario] as const))('%s', async (name, scenario) => {
    const found = differences(readRecording(name), await play(new SimulatedCluster(scenario), scenario));
    const parts: readonly string[] = scenario.differs?.parts ?? [];
    expect(found.filter(({ part }) => !parts.includes(part))).toEqual([]);
    // A known difference that has disappeared must be removed from the list.
    expect(found.map(({ part }) => part)).toEqual(expect.arrayContaining([...parts]));
  });
});
