import { expect, it } from 'vitest';
import { loadDocumentsFor } from './documents.ts';
import { WorldHost } from './host.ts';
import type { Command } from '../protocol/index.ts';

it('loads the OpenAPI documents only for commands that need them, such as explain', async () => {
  const host = new WorldHost({ seed: 1, nodes: [], options: {} });
  const look = (...args: readonly string[]): Extract<Command, { readonly type: 'query' }> => ({
    type: 'query',
    query: { type: 'look', args, files: [] },
  });
  await loadDocumentsFor(look('get', 'pods'));
  expect(host.handle(look('explain', 'pod.spec.nodeName'))).toMatchObject({ output: { exitCode: 1 } });
  await loadDocumentsFor(look('explain', 'pod.spec.nodeName'));
  expect(host.handle(look('explain', 'pod.spec.nodeName'))).toMatchObject({
    output: { exitCode: 0, stdout: expect.stringContaining('FIELD: nodeName <string>') as string },
  });
});
