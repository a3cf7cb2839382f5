import { describe, expect, it } from 'vitest';
import type { SessionInput, UserInput } from './index.ts';
import { isAutoscaled, restHorizonUs } from './idle.ts';

const at = (seconds: number, input: UserInput): SessionInput => ({ position: 0, atUs: seconds * 1e6, input });
const MENDED = at(100, { type: 'linkRestore', a: 'kube-apiserver', b: 'kube-scheduler' });

describe('the silence after which a cluster counts as idle', () => {
  it('is short if no fault was injected', () => {
    expect(restHorizonUs([], 0)).toBe(12e6);
    const applied = { type: 'kubectl', args: ['apply'], files: [] } as const;
    expect([4e6, 60e6].map((nowUs) => restHorizonUs([at(0, applied), at(2, { ...applied, looks: true })], nowUs))).toEqual([46e6, 12e6]);
  });

  it('exceeds the sync period of a HorizontalPodAutoscaler', () => {
    const objects = new Map([
      ['pods/default/web', 1],
      ['horizontalpodautoscalers.autoscaling/default/web', 1],
    ]);
    expect(restHorizonUs([], 0, isAutoscaled(objects.keys()))).toBeGreaterThan(30e6);
  });

  it("exceeds an autoscaler's five-minute scale-down window", () => {
    const deleted = at(0, { type: 'kubectl', args: ['delete', 'pod', 'crowd'], files: [] });
    expect(restHorizonUs([deleted], 10e6, true)).toBeGreaterThan(350e6);
  });

  it('covers client retries after a link is repaired, and no longer', () => {
    expect(restHorizonUs([MENDED], 100e6)).toBe(60e6);
    expect(restHorizonUs([MENDED], 130e6)).toBe(30e6);
    expect(restHorizonUs([MENDED], 900e6)).toBe(12e6);
  });

  it("covers a stopped node's lease and tolerations, regardless of later inputs", () => {
    expect(restHorizonUs([at(100, { type: 'nodeStop', node: 'node-1' }), MENDED], 110e6)).toBeGreaterThan(340e6);
  });
});
