// Holds how the student entered the lesson that they started last in this tab.
import { create } from 'zustand';
import type { SiteEntry } from '#app/lessons/site/entry.ts';

export const useSiteEntry = create<{ readonly entry: SiteEntry | undefined }>()(() => ({ entry: undefined }));

export const setSiteEntry = (entry: SiteEntry | undefined): void => useSiteEntry.setState({ entry });
