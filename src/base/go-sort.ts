// Go's sort.Sort, down to where equal elements end up: what real programs print depends on it (models the pattern-defeating
// quicksort of Go's sort package). Up to 12 elements it is an insertion sort, hence stable.

/** Ranges up to this length use insertion sort. */
const SHORT = 12;
/** From here on a pivot is the median of three medians. */
const LONG = 50;
/** Maximum number of out-of-order pairs to fix before treating a range as unsorted. */
const MAX_REPAIRS = 5;
/** This many swaps during pivot selection mean that the range is descending. */
const ALL_SWAPPED = 12;

/** Returns a sorted copy. `less` reports whether its first argument sorts before the second. */
export function goSort<T>(items: readonly T[], less: (a: T, b: T) => boolean): readonly T[] {
  const sorter = new Sorter([...items], less);
  sorter.sort(0, items.length, bitLength(items.length));
  return sorter.items;
}

const bitLength = (n: number): number => 32 - Math.clz32(n);

class Sorter<T> {
  readonly items: T[];
  private readonly comesFirst: (a: T, b: T) => boolean;

  constructor(items: T[], comesFirst: (a: T, b: T) => boolean) {
    this.items = items;
    this.comesFirst = comesFirst;
  }

  private less(i: number, j: number): boolean {
    return this.comesFirst(this.items[i] as T, this.items[j] as T);
  }

  private swap(i: number, j: number): void {
    const kept = this.items[i] as T;
    this.items[i] = this.items[j] as T;
    this.items[j] = kept;
  }

  /** Sorts [from, to). Falls back to heapsort after `badPivots` unbalanced partitions. */
  sort(from: number, to: number, badPivots: number): void {
    let [start, end, left, isBalanced, wasInPlace] = [from, to, badPivots, true, true];
    while (end - start > SHORT) {
      const length = end - start;
      if (left === 0) return this.heapSort(start, end);
      if (!isBalanced) {
        this.scatter(start, length);
        left--;
      }
      const { pivot, isRising } = this.choosePivot(start, end);
      if (isRising && isBalanced && wasInPlace && this.repair(start, end)) return;
      if (start > 0 && !this.less(start - 1, pivot)) {
        start = this.partitionEqual(start, end, pivot);
        continue;
      }
      const { middle, isInPlace } = this.partition(start, end, pivot);
      wasInPlace = isInPlace;
      isBalanced = Math.min(middle - start, end - middle) >= Math.floor(length / 8);
      // Recurse into the shorter side and iterate on the longer one.
      if (middle - start < end - middle) {
        this.sort(start, middle, left);
        start = middle + 1;
      } else {
        this.sort(middle + 1, end, left);
        end = middle;
      }
    }
    this.insertionSort(start, end);
  }

  private insertionSort(start: number, end: number): void {
    for (let i = start + 1; i < end; i++) this.sink(i, start);
  }

  /** Moves an element towards the front until it is in order. */
  private sink(from: number, start: number): void {
    for (let i = from; i > start && this.less(i, i - 1); i--) this.swap(i, i - 1);
  }

  private heapSort(start: number, end: number): void {
    const length = end - start;
    for (let root = Math.floor((length - 1) / 2); root >= 0; root--) this.siftDown(root, length, start);
    for (let last = length - 1; last >= 0; last--) {
      this.swap(start, start + last);
      this.siftDown(0, last, start);
    }
  }

  private siftDown(from: number, length: number, start: number): void {
    for (let root = from; ;) {
      let child = 2 * root + 1;
      if (child >= length) return;
      if (child + 1 < length && this.less(start + child, start + child + 1)) child++;
      if (!this.less(start + root, start + child)) return;
      this.swap(start + root, start + child);
      root = child;
    }
  }

  /** Shuffles three elements near the middle to break patterns that cause bad pivots. */
  private scatter(start: number, length: number): void {
    const mask = (1n << BigInt(bitLength(length))) - 1n;
    const first = start + Math.floor(length / 4) * 2 - 1;
    let random = BigInt(length);
    for (let i = 0; i < 3; i++) {
      random = nextRandom(random);
      const other = Number(random & mask);
      this.swap(first + i, start + (other >= length ? other - length : other));
    }
  }

  /** Picks the median of a sample and reports whether the range looks sorted. Reverses a range that looks descending. */
  private choosePivot(start: number, end: number): { readonly pivot: number; readonly isRising: boolean } {
    const quarter = Math.floor((end - start) / 4);
    const places = [start + quarter, start + quarter * 2, start + quarter * 3] as const;
    let swaps = 0;
    const median = (a: number, b: number, c: number): number => {
      const ordered = (x: number, y: number): readonly [number, number] => {
        if (!this.less(y, x)) return [x, y];
        swaps++;
        return [y, x];
      };
      const [low, high] = ordered(a, b);
      const [middle] = ordered(high, c);
      return ordered(low, middle)[1];
    };
    const [i, j, k] =
      end - start < LONG
        ? places
        : [
            median(places[0] - 1, places[0], places[0] + 1),
            median(places[1] - 1, places[1], places[1] + 1),
            median(places[2] - 1, places[2], places[2] + 1),
          ];
    const pivot = median(i, j, k);
    if (swaps < ALL_SWAPPED) return { pivot, isRising: swaps === 0 };
    for (let a = start, b = end - 1; a < b; a++, b--) this.swap(a, b);
    return { pivot: end - 1 - (pivot - start), isRising: true };
  }

  /** Sorts a range that is nearly sorted; false if it is not. */
  private repair(start: number, end: number): boolean {
    let i = start + 1;
    for (let repairs = 0; repairs < MAX_REPAIRS; repairs++) {
      while (i < end && !this.less(i, i - 1)) i++;
      if (i === end) return true;
      if (end - start < LONG) return false;
      this.swap(i, i - 1);
      if (i - start >= 2) this.sink(i - 1, 0);
      for (let j = i + 1; j < end && this.less(j, j - 1); j++) this.swap(j, j - 1);
    }
    return false;
  }

  /** Moves elements less than the pivot before it, and the rest after it. */
  private partition(start: number, end: number, pivot: number): { readonly middle: number; readonly isInPlace: boolean } {
    this.swap(start, pivot);
    let [i, j, swaps] = [start + 1, end - 1, 0];
    for (; ; i++, j--, swaps++) {
      while (i <= j && this.less(i, start)) i++;
      while (i <= j && !this.less(j, start)) j--;
      if (i > j) break;
      this.swap(i, j);
    }
    this.swap(j, start);
    return { middle: j, isInPlace: swaps === 0 };
  }

  /** Partitions into elements equal to the pivot, then greater ones. Requires that none is less. */
  private partitionEqual(start: number, end: number, pivot: number): number {
    this.swap(start, pivot);
    let [i, j] = [start + 1, end - 1];
    for (; ; i++, j--) {
      while (i <= j && !this.less(start, i)) i++;
      while (i <= j && this.less(start, j)) j--;
      if (i > j) return i;
      this.swap(i, j);
    }
  }
}

/** Xorshift on 64 bits, seeded with the length: the same input always gives the same order. */
function nextRandom(seed: bigint): bigint {
  let random = BigInt.asUintN(64, seed ^ (seed << 13n));
  random ^= random >> 7n;
  return BigInt.asUintN(64, random ^ (random << 17n));
}
