import { CowLog } from '../../../base/cow-log.ts';
import type { Entry } from '../../wire/raft.ts';

const BEGINNING = { index: 0, term: 0, data: undefined };

/** A member's log: entries count from 1, and the oldest may be forgotten. Of the last one forgotten the term stays known. */
export class RaftLog<T> {
  /** The first one stands for all that came before. */
  private entries = new CowLog<Entry<T>>();
  private offset = 0;

  constructor() {
    this.entries.push(BEGINNING);
  }

  /** Index of the oldest entry that can be read; one more than `last` if there is none. */
  get first(): number {
    return this.entries.start + this.offset + 1;
  }

  get last(): number {
    return this.entries.end + this.offset - 1;
  }

  get lastTerm(): number {
    return this.termAt(this.last) ?? 0;
  }

  /** undefined for what is forgotten and for what is not there yet. */
  termAt(index: number): number | undefined {
    return index >= this.first - 1 && index <= this.last ? this.entries.get(index - this.offset).term : undefined;
  }

  get(index: number): Entry<T> {
    return this.entries.get(index - this.offset);
  }

  /** The entries from `index` on, at most `limit`. */
  from(index: number, limit: number): readonly Entry<T>[] {
    const count = Math.max(0, Math.min(limit, this.last - index + 1));
    return Array.from({ length: count }, (_, i) => this.get(index + i));
  }

  append(entry: Entry<T>): void {
    this.entries.push(entry);
  }

  /** Forgets the entries from `index` on: another leader has others. */
  cut(index: number): void {
    this.entries.cut(index - this.offset);
  }

  /** Forgets the entries up to `index`. */
  compact(index: number): void {
    this.entries.trim(index - this.offset);
  }

  /** Begins anew after a snapshot of everything up to `index`. */
  restart(index: number, term: number): void {
    this.entries = new CowLog<Entry<T>>();
    this.entries.push({ index, term, data: undefined });
    this.offset = index;
  }

  clone(): RaftLog<T> {
    const copy = new RaftLog<T>();
    copy.entries = this.entries.clone();
    copy.offset = this.offset;
    return copy;
  }
}
