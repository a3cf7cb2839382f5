// Stacks the cards of one band into the columns. Each column fills from the top in order of creation, so a new card goes below the others.
import type { AppObject } from '../../protocol/index.ts';
import type { Band, LinkIndex } from './bands.ts';
import { type Box, COLUMN, type Card, type Column, type Format, GAP, bottomOf, cardHeight, rightOf } from './geometry.ts';

export interface LayoutContext {
  readonly index: LinkIndex;
  readonly columns: readonly Column[];
  readonly format: Format;
  /** How many pods a band shows as two-line cards. */
  readonly maxRows: number;
  /** Every card is tall enough for a finger. */
  readonly isTouch: boolean;
}

/** The gap between stacked cards that may be linked. */
export const LINK_GAP = 12;

export class BandLayout {
  readonly band: Band;
  readonly context: LayoutContext;
  readonly top: number;
  readonly workload: string;
  readonly cards: Card[] = [];
  /** The area reserved for the pods. */
  frame: Box | undefined;
  /** The y position of the next card in each column. */
  private readonly free: number[];
  private readonly placed = new Set<string>();
  private lowest: number;

  constructor(band: Band, context: LayoutContext, top: number) {
    this.band = band;
    this.context = context;
    this.top = top;
    this.lowest = top;
    this.workload = band.root?.workload ?? '';
    this.free = context.columns.map(() => top);
  }

  get bottom(): number {
    return this.lowest;
  }

  /** Lists the members that have no card yet. */
  remaining(test: (object: AppObject) => boolean): readonly AppObject[] {
    return this.band.members.filter((object) => !this.placed.has(object.key) && test(object));
  }

  isPlaced({ key }: AppObject): boolean {
    return this.placed.has(key);
  }

  /** Returns the first free y of all columns from `first` to `last`. */
  nextY(first: number, last = first): number {
    return Math.max(...this.free.slice(first, last + 1));
  }

  span(first: number, last = first): Column {
    const [from, to] = [this.context.columns[first], this.context.columns[last]];
    return from && to ? { x: from.x, width: to.x + to.width - from.x } : { x: 0, width: 0 };
  }

  /** Reserves a box, so that later cards in the columns that it overlaps go below it. */
  reserve(box: Box, gap = GAP): void {
    for (const [column, { x, width }] of this.context.columns.entries())
      if (box.x < x + width && x < rightOf(box)) this.free[column] = Math.max(this.nextY(column), bottomOf(box) + gap);
    this.lowest = Math.max(this.lowest, bottomOf(box));
  }

  add(card: Card, gap = GAP): void {
    this.cards.push(card);
    this.reserve(card.box, gap);
    if (card.shape === 'grid') for (const pod of card.pods) this.omit(pod);
    else this.placed.add(card.id);
  }

  omit({ key }: AppObject): void {
    this.placed.add(key);
  }

  addObject(object: AppObject, shape: 'full' | 'wide' | 'short' | 'line', box: Box, gap = GAP): void {
    this.add({ id: object.key, shape, object, box, workload: this.workload }, gap);
  }

  /** Adds a full card to a column, at its first free place from `minY` on. */
  stack(object: AppObject, column: number, minY = this.top, gap = LINK_GAP): Box {
    const span = this.span(column);
    const box = { ...span, y: Math.max(minY, this.nextY(column)), height: cardHeight(object, span.width, this.context) };
    this.addObject(object, 'full', box, gap);
    return box;
  }

  /** Adds an object and, to its right, the objects that it refers to: a claim's volume, or a ServiceAccount's bindings and their roles. */
  stackChain(object: AppObject, column: number, minY = this.top): void {
    const next = this.context.index
      .targets(object, 'uses')
      .filter((each) => column < COLUMN.owner && !this.isPlaced(each) && this.band.members.includes(each));
    const last = next.length === 0 ? column : next.some(({ role }) => role === 'binding') ? COLUMN.owner : column + 1;
    const { y } = this.stack(object, column, Math.max(minY, this.nextY(column, last)), GAP);
    for (const each of next) if (!this.isPlaced(each)) this.stackChain(each, column + 1, y);
  }
}
