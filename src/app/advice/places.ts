// Gives each root cause the one place that explains it. The other places may mark it, without a sentence.

export type Place = 'card' | 'editor' | 'terminal' | 'caption' | 'picture';

export interface Screen {
  /** `unsolved` is a deed that is not done yet. `other` is a solved task, a question or a look. */
  readonly task: 'none' | 'unsolved' | 'other';
  readonly visible: readonly Place[];
}

/**
 * `candidates` are the places that know the cause, such as the editor for a field of the open file. A lesson's card comes before them all.
 * A tool comes before the caption, because it offers the fix.
 */
export function placeOf(kind: 'refusal' | 'finding', candidates: Partial<Record<Place, boolean>>, { task, visible }: Screen): Place {
  if (task === 'unsolved' || (task === 'other' && kind === 'refusal')) return 'card';

  const order: readonly Place[] = task === 'none' ? ['editor', 'terminal', 'caption'] : ['caption'];
  return order.find((place) => candidates[place] === true && visible.includes(place)) ?? 'picture';
}
