import { describe, expect, it } from 'vitest';
import { playScenario, recordedServer } from './player.ts';
import { loadScenarios } from './scenario.ts';

const scenarios = loadScenarios();
const further = loadScenarios(new URL('fixtures/further.ndjson.gz', import.meta.url));

// All scenarios share one server, as they did when recorded. Each uses its own object names.
const world = recordedServer();

describe('exchanges recorded with a real API server', () => {
  it('are all loaded', () => {
    expect(scenarios).toHaveLength(187);
  });

  it.each([...scenarios, ...further].map((scenario) => [scenario.id, scenario] as const))('%s', (_id, scenario) => {
    expect(playScenario(world, scenario)).toEqual([]);
  });
});
