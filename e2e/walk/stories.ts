/** The stories that the walk can step through. Their manifests are in `stories/`. */
import { readFileSync } from 'node:fs';
import { parse } from 'node:path';
import { defaultFile } from '#app/explainers/examples/default-file.ts';
import type { Language } from '#app/i18n/index.ts';

/** Applies the open file, after replacing its text if `manifest` is given, or types a command in the page's terminal. */
export type StoryAction =
  | { readonly type: 'apply'; readonly manifest?: (language: Language) => string }
  | { readonly type: 'command'; readonly line: string };

export interface Story {
  readonly title: string;
  /** Runs to its result first, without screenshots. */
  readonly setUp?: StoryAction;
  readonly action: StoryAction;
}

const applyPath = (path: string | URL): StoryAction => ({ type: 'apply', manifest: () => readFileSync(path, 'utf8') });
const apply = (name: string): StoryAction => applyPath(new URL(`stories/${name}.yaml`, import.meta.url));

export const STORIES: Readonly<Record<string, Story>> = {
  'story-default': { title: 'The default file', action: { type: 'apply' } },
  'story-claim': { title: 'A pod with a claim, an init container and a readiness probe', action: apply('claim') },
  'story-sidecar': { title: 'An init container and a sidecar', action: apply('sidecar') },
  'story-service': { title: 'A Deployment and its Service', action: apply('service') },
  'story-rolling-update': {
    title: 'A rolling update',
    setUp: { type: 'apply' },
    action: { type: 'apply', manifest: (language) => defaultFile(language).text.replace('nginx:1.27', 'nginx:1.28') },
  },
  'story-deletion': {
    title: 'Deleting a pod that has a Service, a claim and a preStop hook',
    setUp: apply('deletion'),
    action: { type: 'command', line: 'kubectl delete pod web' },
  },
  'story-pending': { title: 'A pod that fits no node', action: apply('pending') },
  'story-failed-pull': { title: 'An image that cannot be pulled', action: apply('failed-pull') },
  'story-crash-loop': { title: 'A crash loop', action: apply('crash-loop') },
};

/** Returns the story of applying a manifest, by its id: `file-shop` for `shop.yaml`. */
export function storyOfFile(path: string): Readonly<Record<string, Story>> {
  const { name, base } = parse(path);
  return { [`file-${name.replaceAll(/[^\w-]/g, '-')}`]: { title: base, action: applyPath(path) } };
}
