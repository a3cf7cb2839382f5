import { describe, expect, it } from 'vitest';
import type { ApiObject } from '../../api/meta.ts';
import type { Write, WriteResult } from '../controller.ts';
import { beginSteps, continueSteps, runSteps } from '../steps.ts';
import { TestKit } from '../testing/testkit.ts';
import { contentOf } from './remaining.ts';
import { namespaceController } from './index.ts';
import { deleteContent } from './delete-content.ts';

const NAMESPACE = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'x' } } as const;
const STUCK = 'unexpected items still remain in namespace: x for gvr: /v1, Resource=secrets';

/** Sweeps a namespace whose only object is a Secret that never goes. Requests for Secrets get the status code of their verb, or 200. */
function sweepSecrets(codes: Readonly<Record<string, number | undefined>>) {
  const { scope } = new TestKit(namespaceController);
  const verbs: string[] = [];
  let errors: readonly string[] = [];
  const answer = (write: Write): WriteResult => {
    const { verb, gvr } = write.spec;
    if (gvr.resource !== 'secrets') return { write, code: 200, body: NAMESPACE };
    verbs.push(verb);
    const body = { ...NAMESPACE, message: 'refused', items: [{ metadata: { name: 's' } }] };
    return { write, code: codes[verb] ?? 200, body: body as ApiObject };
  };
  for (let journal = beginSteps('x'); ;) {
    const { progress, writes } = runSteps(journal, (name, steps) => {
      ({ errors } = contentOf(deleteContent(NAMESPACE, steps, scope), name));
      return {};
    });
    if (!progress) return { verbs: verbs.join(' '), errors };
    journal = continueSteps(progress, (writes as readonly Write[]).map(answer));
  }
}

describe('sweeping a resource', () => {
  it.each([
    [{}, 'deletecollection list', [STUCK]],
    [{ deletecollection: 500 }, 'deletecollection', ['refused']],
    [{ deletecollection: 405 }, 'deletecollection list delete list', [STUCK]],
    [{ deletecollection: 405, delete: 404 }, 'deletecollection list delete list', [STUCK]],
    [{ deletecollection: 405, delete: 403 }, 'deletecollection list delete', ['refused']],
  ])('with the answers %j sends %s', (codes, verbs, errors) => {
    expect(sweepSecrets(codes)).toEqual({ verbs, errors });
  });

  it('finds nothing left of a resource that cannot be listed', () => {
    expect(sweepSecrets({ deletecollection: 404, list: 404 })).toEqual({ verbs: 'deletecollection list', errors: [] });
  });
});
