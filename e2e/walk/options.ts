/** The command line of `npm run walk`. */
import { statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import type { ViewportSize } from '@playwright/test';
import { LANGUAGES, type Language } from '#app/i18n/index.ts';
import { DEMO_IDS, WALK_IDS, type WalkSettings } from './course.ts';
import { type Screen, parseScreen } from './screens.ts';
import { STORIES, storyOfFile } from './stories.ts';

export const USAGE = `Usage: npm run walk -- [NAME…] [--file MANIFEST] [--lang zh-CN] [--size 1366x768] [--theme dark]
                [--also 1280x720-presenter,390x844] [--steps] [--blind] [--jobs N]

  demo-NAME             take a screenshot at every stop of a ready demo
  story-NAME, stories   take one at every step of a story in e2e/walk/stories.ts, or of all those
  --file MANIFEST       take one at every step of applying a manifest
  --steps               take one at every step in lessons and demos too
  --also SCREEN,...     also check these screens at the end of every task
  --blind               write shuffled screenshots and captions to blind/NAME/, for a reader to match;
                        the answers are in NAME/blind-key.txt
  --jobs N              walk this many lessons side by side`;

export interface Options extends Required<WalkSettings> {
  readonly ids: readonly string[];
  readonly language: Language;
  readonly viewport: ViewportSize;
  readonly theme: 'light' | 'dark';
  readonly jobs: number;
}

/** A page mostly waits while a caption is read, so several share a core. */
const JOBS_PER_CORE = 3;

function screenOf(flag: '--size' | '--also', name: string): Screen {
  const screen = parseScreen(name);
  if (!screen) throw new Error(`${flag} must be a width and a height in pixels, such as 1366x768, not "${name}".`);
  return screen;
}

export function parseOptions(args: string[]): Options {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      lang: { type: 'string', default: 'en' },
      size: { type: 'string', default: '1366x768' },
      also: { type: 'string', default: '' },
      theme: { type: 'string', default: 'light' },
      file: { type: 'string' },
      steps: { type: 'boolean', default: false },
      blind: { type: 'boolean', default: false },
      jobs: { type: 'string', default: String(Math.min(12, availableParallelism() * JOBS_PER_CORE)) },
    },
  });
  const { lang, size, also, theme, file, steps, blind, jobs } = values;
  const known = [...WALK_IDS, ...Object.keys(STORIES)];
  const named = positionals.flatMap((name) => (name === 'stories' ? Object.keys(STORIES) : name));
  const unknown = named.find((id) => !known.includes(id));
  if (unknown !== undefined) throw new Error(`There is no lesson, demo or story "${unknown}". Choose from: ${known.join(' ')}`);
  if (file !== undefined && !statSync(file, { throwIfNoEntry: false })?.isFile())
    throw new Error(`--file must name a manifest, but "${file}" is not a file.`);
  if (theme !== 'light' && theme !== 'dark') throw new Error(`--theme must be light or dark, not "${theme}".`);
  const language = LANGUAGES.find((each) => each === lang);
  if (!language) throw new Error(`--lang must be ${LANGUAGES.join(' or ')}, not "${lang}".`);
  if (!/^[1-9]\d*$/.test(jobs)) throw new Error(`--jobs must be a whole number from 1, not "${jobs}".`);
  const fileStory = file === undefined ? {} : storyOfFile(file);
  const stories = { ...STORIES, ...fileStory };
  const chosen = [...new Set(named), ...Object.keys(fileStory)];
  const ids = chosen.length > 0 ? chosen : WALK_IDS;
  const screen = screenOf('--size', size);
  if (screen.isPresenter && !ids.every((id) => id in stories || DEMO_IDS.includes(id)))
    throw new Error(`Lessons are played outside presenter mode. Use --also ${size}.`);
  return {
    ids,
    stories,
    language,
    ...screen,
    theme,
    capturesSteps: steps || blind,
    isBlind: blind,
    otherScreens: also === '' ? [] : also.split(',').map((name) => screenOf('--also', name)),
    jobs: Number(jobs),
  };
}
