// Creates share links, and opens the one in the page's URL.
import i18next from 'i18next';
import { LESSON_FRAGMENT, lessonInAddress, setLessonInAddress } from '../../../lessons/state.ts';
import { type OpenOutcome, importCluster } from '../../../state/clusters/open.ts';
import type { LessonProgress } from '../../../state/clusters/cluster.ts';
import { isEmbedded } from '../../../state/embed.ts';
import type { SavedSession } from '../../../protocol/index.ts';
import { activateFile, addFile, useFiles } from '../files/files.ts';
import { filesLoaded } from '../files/persistence.ts';
import { notify } from '../../kit/notices.ts';

const LINK_PREFIX = '#s=';

/** Compression needs a library, which loads on demand. */
const codec = () => import('../../../state/share.ts');

type DecodedLink = ReturnType<Awaited<ReturnType<typeof codec>>['decodeSession']>;

export async function linkTo(session: SavedSession, lesson?: LessonProgress): Promise<URL> {
  const { encodeSession, encodeText } = await codec();
  const address = new URL(globalThis.location.href);
  setLessonInAddress(address, lesson);
  const source = lesson?.source === undefined ? '' : `&${LESSON_FRAGMENT}${encodeText(lesson.source)}`;
  address.hash = `s=${encodeSession(session)}${source}`;
  return address;
}

/** The lesson that came with the last link, if it is not built in. */
let linkedLesson: string | undefined;

/** Returns the session in the URL, or the reason why it cannot be read, and removes it from the URL. */
export async function takeLinkFromAddress(): Promise<DecodedLink | undefined> {
  const { hash } = globalThis.location;
  if (!hash.startsWith(LINK_PREFIX)) return undefined;
  const { decodeSession, decodeText } = await codec();
  const { pathname, search } = globalThis.location;
  // An embed saves nothing, so a reload needs the link again.
  if (!isEmbedded) globalThis.history.replaceState(globalThis.history.state, '', pathname + search);
  const [session = '', lesson] = hash.slice(LINK_PREFIX.length).split(`&${LESSON_FRAGMENT}`);
  linkedLesson = lesson === undefined ? undefined : decodeText(lesson);
  return decodeSession(session);
}

export function reportBadLink(problem: Extract<DecodedLink, string>): void {
  notify(i18next.t(`link.${problem}`, { ns: 'errors' }), { kind: 'problem' });
}

/** Shows the file that the session applied last. The user's own files stay. */
async function showLastFile({ inputs }: SavedSession): Promise<void> {
  const last = inputs.flatMap(({ input }) => (input.type === 'kubectl' ? input.files : [])).at(-1);
  if (!last) return;
  await filesLoaded;
  const same = useFiles.getState().files.find(({ text }) => text === last.text);
  if (same) activateFile(same.id);
  else addFile(last.name, last.text);
}

/** Opens a link's session as a new cluster, in the lesson that the address names. */
export async function openLink(session: SavedSession): Promise<OpenOutcome> {
  const lesson = lessonInAddress(new URL(globalThis.location.href));
  const outcome = await importCluster(session, {
    origin: 'link',
    ...(lesson && { lesson: { ...lesson, ...(linkedLesson !== undefined && { source: linkedLesson }) } }),
  });
  if (outcome === 'opened') await showLastFile(session);
  return outcome;
}
