// The sections of the Dashboard view. An entry here gives a section its tab and lazy loading.
import type { ComponentType } from 'react';
import { create } from 'zustand';
import { lazyComponent } from '../../shared/lazy.tsx';

export const SECTIONS = {
  resources: lazyComponent(async () => (await import('./Resources.tsx')).Resources),
  monitoring: lazyComponent(async () => (await import('./Monitoring.tsx')).Monitoring),
  logs: lazyComponent(async () => (await import('../logs/LogsSection.tsx')).LogsSection),
} satisfies Readonly<Record<string, ComponentType>>;

export type SectionId = keyof typeof SECTIONS;

export const SECTION_IDS = Object.keys(SECTIONS) as readonly SectionId[];

export const useSection = create<{ readonly section: SectionId }>(() => ({ section: 'resources' }));

export function showSection(section: SectionId): void {
  useSection.setState({ section });
}
