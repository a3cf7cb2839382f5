import { CowMap } from '../../base/cow-map.ts';
import { Prng } from '../../base/prng.ts';

/**
 * Random values that depend only on the seed and an identity such as `pods/default/web`, not on earlier draws. Names, UIDs and addresses
 * come from here, so that they stay the same when the simulator changes (docs/formats.md).
 */
export class StableRandom {
  private readonly seed: number;
  /** How often each identity has been advanced. It lives in the kernel because it must outlast a component's restart. */
  private readonly generations: CowMap<number>;

  constructor(seed: number, generations = new CowMap<number>()) {
    this.seed = seed;
    this.generations = generations;
  }

  /** Returns the same stream for the same arguments until `advance` is called for the identity. */
  streamFor(identity: string, purpose: string): Prng {
    return Prng.keyed(this.seed, `${purpose} ${this.generations.get(identity) ?? 0} ${identity}`);
  }

  /** Advances an identity, so that its next object (another replica, or a recreated pod) gets different values. */
  advance(identity: string): void {
    this.generations.set(identity, (this.generations.get(identity) ?? 0) + 1);
  }

  clone(): StableRandom {
    return new StableRandom(this.seed, this.generations.clone());
  }
}
