// Whether the first screen of index.html still covers the live page.
import { create } from 'zustand';

const useCovered = create<{ readonly isCovered: boolean }>()(() => ({ isCovered: false }));

export const markCovered = (isCovered: boolean): void => useCovered.setState({ isCovered });

/** Returns the main button's test id. While the page is covered, the first screen's button has it. */
export const useMainActionId = (): string | undefined => useCovered(({ isCovered }) => (isCovered ? undefined : 'main-action'));
