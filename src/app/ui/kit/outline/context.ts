// The components of this folder draw the course for the page and for the static site. So they use only links and plain class names.
import { createContext, useContext } from 'react';
import type { Language } from '#app/i18n/index.ts';
import { standingsOnPath } from '#app/lessons/former-path.ts';
import type { PathStep } from '#app/lessons/path.ts';
import type { CourseProgress } from '#app/lessons/standing.ts';

export interface TaskPlace {
  /** Counted from 1. */
  readonly task: number;
  readonly tasks: number;
}

export interface OutlineProgress extends Omit<CourseProgress, 'clusters'> {
  /** The tasks at which unfinished lessons go on, by the lesson's id. */
  readonly places: ReadonlyMap<string, TaskPlace>;
  readonly next: PathStep | undefined;
}

export interface OutlineLinks {
  /** Returns the address of the full page with these parameters. */
  readonly page: (parameters: Readonly<Record<string, string>>) => string;
  readonly explainer: (id: string, step: 'read' | 'check') => string;
  readonly still: (id: string) => string;
  /** Set if leaving the page would lose work. */
  readonly target?: '_blank' | undefined;
}

export interface OutlineSetting {
  readonly language: Language;
  readonly links: OutlineLinks;
  /** A static page has none. */
  readonly progress?: OutlineProgress | undefined;
}

export const OutlineContext = createContext<OutlineSetting | undefined>(undefined);

/** The demos that a teacher has ticked for a lecture. */
export const TickContext = createContext<{ readonly ticked: readonly string[]; readonly toggle: (id: string) => void } | undefined>(
  undefined,
);

export function useOutlineSetting(): OutlineSetting {
  const setting = useContext(OutlineContext);
  if (!setting) throw new Error('the outline is drawn outside its context');
  return setting;
}

/** Returns the progress as the core path counts it: a topic's former lessons stand for its present one. */
export const onCorePath = (progress: OutlineProgress | undefined): OutlineProgress | undefined =>
  progress && { ...progress, standings: standingsOnPath(progress.standings) };

export function isFinished(progress: OutlineProgress | undefined, lessonId: string): boolean {
  const standing = progress?.standings.get(lessonId);
  return standing !== undefined && standing !== 'started';
}
