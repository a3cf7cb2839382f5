/** The command line of `npm run walk`. */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import type { ViewportSize } from '@playwright/test';
import type { Language } from '../../src/i18n/index.ts';
import { WALK_IDS } from './course.ts';
import { type Screen, parseScreen } from './screens.ts';

export const USAGE = 'Usage: npm run walk -- [LESSON…] [--lang zh-CN] [--size 1366x768] [--also 1280x720-presenter,390x844] [--jobs N]';

export interface Options {
  readonly ids: readonly string[];
  readonly language: Language;
  readonly viewport: ViewportSize;
  /** Screens on which each stop is looked at too. */
  readonly otherScreens: readonly Screen[];
  readonly jobs: number;
}

/** A page mostly waits while a caption is read, so several share a core. */
const JOBS_PER_CORE = 3;

function screenOf(flag: '--size' | '--also', name: string): Screen {
  const screen = parseScreen(name);
  if (!screen) throw new Error(`${flag} must be a width and a height in pixels, such as 1366x768, not "${name}".`);
  if (screen.isPresenter && flag === '--size') throw new Error(`Lessons are played outside presenter mode. Use --also ${name}.`);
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
      jobs: { type: 'string', default: String(Math.min(12, availableParallelism() * JOBS_PER_CORE)) },
    },
  });
  const { lang, size, also, jobs } = values;
  const unknown = positionals.find((id) => !WALK_IDS.includes(id));
  if (unknown !== undefined) throw new Error(`There is no lesson or demo "${unknown}". Choose from: ${WALK_IDS.join(' ')}`);
  if (lang !== 'en' && lang !== 'zh-CN') throw new Error(`--lang must be en or zh-CN, not "${lang}".`);
  if (!/^[1-9]\d*$/.test(jobs)) throw new Error(`--jobs must be a whole number from 1, not "${jobs}".`);
  return {
    ids: positionals.length > 0 ? [...new Set(positionals)] : WALK_IDS,
    language: lang,
    viewport: screenOf('--size', size).viewport,
    otherScreens: also === '' ? [] : also.split(',').map((name) => screenOf('--also', name)),
    jobs: Number(jobs),
  };
}
