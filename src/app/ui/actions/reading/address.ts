// Keeps the paragraph and the values of its knobs in the address, as in `?stop=4&knob.period=3`.
import { type Paragraph, paragraphsOf } from '#app/explainers/explainer.ts';
import { type KnobValues, isAllowed } from '#app/explainers/knobs/knob.ts';
import { editAddress } from '#app/state/address.ts';
import { KNOB_PARAMETER_PREFIX, readingPlaceOf } from '#app/state/reading.ts';
import { useKnobs } from '../knobs.ts';
import { useReader } from './reader-state.ts';

/** A value that its knob does not allow is ignored. */
export function addressedValues(paragraph: Paragraph | undefined): KnobValues {
  const parameters = new URLSearchParams(globalThis.location.search);
  const entries = (paragraph?.knobSet?.knobs ?? []).flatMap((knob) => {
    const value = parameters.get(KNOB_PARAMETER_PREFIX + knob.name);
    return value !== null && isAllowed(knob, value) ? [[knob.name, value] as const] : [];
  });
  return Object.fromEntries(entries);
}

/** Writes the values of the current paragraph's knobs into an address, unless they are the starting values. */
export function writeKnobValues({ searchParams }: URL, paragraphs: readonly Paragraph[]): void {
  const { values } = useKnobs.getState();
  const earlier = [...searchParams.keys()].filter((key) => key.startsWith(KNOB_PARAMETER_PREFIX));
  for (const key of earlier) searchParams.delete(key);

  for (const { name, start } of paragraphs[useReader.getState().paragraph]?.knobSet?.knobs ?? []) {
    const value = values[name] ?? start;
    if (value !== start) searchParams.set(KNOB_PARAMETER_PREFIX + name, value);
  }
}

/** A knob changes the address only when its run begins, because Safari limits how often that may happen. */
export function keepStopInAddress(): () => void {
  function write(): void {
    const { explainer, step, paragraph, status } = useReader.getState();
    if (!explainer || status === 'closed') return;

    editAddress((address) => {
      // The browser may already have gone to the next place.
      if (readingPlaceOf(address)?.id !== explainer.id) return;

      if (paragraph > 0 && step !== 'check') address.searchParams.set('stop', String(paragraph + 1));
      else address.searchParams.delete('stop');
      writeKnobValues(address, paragraphsOf(explainer));
    });
  }

  write();
  return useReader.subscribe(write);
}
