// Opens lessons that are not built in: from a file, a link, or an address on this site.
import '../../../kit/texts/lessons.ts';
import i18next from 'i18next';
import { SOURCE_MAX, parseLesson } from '../../../../lessons/format/parse.ts';
import { LessonError } from '../../../../lessons/format/problems.ts';
import type { Lesson } from '../../../../lessons/lesson.ts';
import { LESSON_FRAGMENT, hasLessonLink, useLessonDialog } from '../../../../lessons/state.ts';
import type { LessonProgress } from '../../../../state/clusters/cluster.ts';
import { isEmbedded } from '../../../../state/embed.ts';
import { decodeText as decodeLink } from '../../../../state/share.ts';
import { decodeText } from '../../../actions/files/decode-text.ts';
import { notifyUntilRead, reasonOf } from '../../../kit/notices.ts';
import { openAddressedLesson, startLesson } from '../../../actions/start-lesson.ts';

const FETCH_MS = 30_000;
/** A character takes up to four bytes. */
const BYTES_MAX = 4 * SOURCE_MAX;

function refuse(key: 'brokenLink' | 'otherSite' | 'notFetched' | 'notText', values: Readonly<Record<string, string>> = {}): undefined {
  notifyUntilRead({ kind: 'problem', text: i18next.t(`open.${key}`, { ns: 'lessons', ...values }) });
  return undefined;
}

/** Returns the lesson, or shows its problems. */
function parseOrReport(source: string, name: string): Lesson | undefined {
  try {
    return parseLesson(source);
  } catch (error) {
    if (!(error instanceof LessonError)) throw error;
    useLessonDialog.setState({ dialog: { kind: 'problems', name, problems: error.problems } });
    return undefined;
  }
}

async function openLessonText(source: string, name: string): Promise<void> {
  const lesson = parseOrReport(source, name);
  if (lesson) await startLesson(lesson);
}

export async function openLessonBlob(blob: Blob, name: string): Promise<void> {
  // A longer file is still over the limit after truncation, so it is rejected as too long.
  const decoded = decodeText(new Uint8Array(await blob.slice(0, BYTES_MAX + 4).arrayBuffer()));
  if (typeof decoded === 'string') refuse('notText', { name });
  else await openLessonText(decoded.text, name);
}

/** Opens the lesson in the URL fragment, and removes the fragment. */
export async function openLessonLink(): Promise<void> {
  const { hash, pathname, search } = globalThis.location;
  // An embed saves nothing, so a reload needs the link again.
  if (!isEmbedded) globalThis.history.replaceState(globalThis.history.state, '', pathname + search);
  const source = decodeLink(hash.slice(1 + LESSON_FRAGMENT.length));
  if (source === undefined) refuse('brokenLink');
  else await openLessonText(source, i18next.t('open.link', { ns: 'lessons' }));
}

async function readUpTo(response: Response, bytes: number): Promise<Blob> {
  const parts: Uint8Array<ArrayBuffer>[] = [];
  const reader = response.body?.getReader();
  for (let size = 0; reader && size <= bytes;) {
    const { value } = await reader.read();
    if (!value) break;
    parts.push(value);
    size += value.length;
  }
  await reader?.cancel();
  return new Blob(parts);
}

/** Opens the lesson file that `?lesson=` names. It must be on this origin, and cross-origin redirects fail. */
async function openLessonUrl(path: string): Promise<void> {
  const { href, origin } = globalThis.location;
  const address = URL.canParse(path, href) ? new URL(path, href) : undefined;
  if (address?.origin !== origin || !address.protocol.startsWith('http')) return refuse('otherSite', { name: path });
  let blob: Blob;
  try {
    const response = await fetch(address, { mode: 'same-origin', cache: 'no-cache', signal: AbortSignal.timeout(FETCH_MS) });
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    blob = await readUpTo(response, BYTES_MAX);
  } catch (error) {
    return refuse('notFetched', { name: path, reason: reasonOf(error) });
  }
  return openLessonBlob(blob, path);
}

/** Opens the lesson that the URL named or contained when the page loaded. */
export async function openFromAddress(asked: LessonProgress | undefined): Promise<void> {
  if (hasLessonLink()) await openLessonLink();
  else if (asked) await (/\.(?:ya?ml|json)$/i.test(asked.id) ? openLessonUrl(asked.id) : openAddressedLesson(asked));
}
