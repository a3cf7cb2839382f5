import type { IncomingMessage, ServerResponse } from 'node:http';
import { expect, it } from 'vitest';
import { runToEnd } from '../kubectl/run-to-end.ts';
import { serveSim } from './sim-routes.ts';
import { WorldServer } from './world-server.ts';

interface Attempts {
  readonly attempts: readonly {
    readonly summary: { readonly node: string };
    readonly attempt: { readonly detail?: { readonly feasible: readonly string[] } };
  }[];
}

function ask<T>(world: WorldServer, method: string, path: string, body = ''): T {
  let text = '';
  const response = {
    writeHead: () => undefined,
    end: (said: string) => {
      text = said;
    },
  } as unknown as ServerResponse;
  serveSim(world, { method, url: `/sim/v1/${path}` } as IncomingMessage, body, response);
  return JSON.parse(text) as T;
}

it('tells how the scheduler decided, with the table of the attempt', () => {
  const nodes = ['a', 'b', 'c'].map((name) => ({ name, cpu: '4', memory: '8Gi', pods: 110, zone: '' }));
  const world = new WorldServer({ seed: 1, components: ['apiserver', 'controller-manager', 'scheduler', 'nodes'], options: {}, nodes });
  expect(runToEnd(world.kernel, ['run', 'web', '--image=nginx'], [])).toMatchObject({ exitCode: 0 });
  ask(world, 'POST', 'advance', '{"until": "quiet"}');
  const { attempts } = ask<Attempts>(world, 'GET', 'scheduling/default/web');
  expect(attempts).toHaveLength(1);
  expect(attempts[0]?.attempt.detail?.feasible).toEqual(expect.arrayContaining(['a', 'b', 'c']));
  expect(['a', 'b', 'c']).toContain(attempts[0]?.summary.node);
});
