// Links, files and hand-ins that the pages of released commits saved, with the results that those pages showed.
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadLessonFor } from '../../lessons/lookup.ts';
import type { SavedSession } from '../../protocol/index.ts';
import { parseSessionFile } from '../../ui/actions/files/session-file.ts';
import { PageTerminal } from '../page-terminal.ts';
import { changeSimulator } from './change-simulator.ts';
import { accepted, attemptIn, marksOf, sessionInLink } from './reopen.ts';

interface Expected {
  readonly outputs: Readonly<Record<string, readonly string[]>>;
  readonly marks?: { readonly solved: string };
}

const FOLDER = new URL('from-the-page/', import.meta.url);
const NAMES = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => /\.(link|attempt|wheelhouse)/.test(name));

const read = (name: string): string => readFileSync(new URL(name, FOLDER), 'utf8');
const expectedOf = (name: string): Expected => JSON.parse(read(name.replace(/\..*/, '.expected.json'))) as Expected;

async function sessionOf(name: string): Promise<SavedSession> {
  if (name.endsWith('.link')) return sessionInLink(read(name));
  if (name.endsWith('.attempt.json')) return (await attemptIn(read(name))).session;
  return accepted(accepted(parseSessionFile(read(name))).clusters[0]?.session ?? 'it has no cluster');
}

test.each(NAMES)('%s opens whole', async (name) => {
  const session = await sessionOf(name);
  const terminal = new PageTerminal(session.config);
  expect(terminal.cluster.host.restore(session)).toBeUndefined();
  for (const [command, lines] of Object.entries(expectedOf(name).outputs)) {
    const printed = (await terminal.type(command)).replace(/^Docker host: .*/, '').replaceAll(/ +/g, ' ');
    expect([command, ...printed.split('\n').filter(Boolean)]).toEqual([command, ...lines]);
  }
});

test.each(NAMES.filter((name) => expectedOf(name).marks))('%s keeps its marks, also in a changed simulator', async (name) => {
  const marks = await marksOf(read(name), loadLessonFor);
  expect(`${marks.solved} / ${marks.outOf}`).toBe(expectedOf(name).marks?.solved);
  changeSimulator();
  expect(await marksOf(read(name), loadLessonFor)).toEqual(marks);
});
