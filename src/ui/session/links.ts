// Share links: making one, and opening the one in the address.
import i18next from 'i18next';
import { lessonInAddress, setLessonInAddress } from '../../lessons/state.ts';
import { type OpenOutcome, importCluster } from '../../state/clusters/open.ts';
import type { LessonProgress } from '../../state/clusters/cluster.ts';
import { isEmbedded } from '../../state/embed.ts';
import type { SavedSession } from '../../protocol/index.ts';
import { activateFile, addFile, useFiles } from '../editor/files.ts';
import { filesLoaded } from '../editor/persistence.ts';
import { notify } from '../shared/notices.ts';

const LINK_PREFIX = '#s=';

/** Compression needs a library, which loads on demand. */
const codec = () => import('../../state/share.ts');

type DecodedLink = ReturnType<Awaited<ReturnType<typeof codec>>['decodeSession']>;

export async function linkTo(session: SavedSession, lesson?: LessonProgress): Promise<URL> {
  const { encodeSession } = await codec();
  const address = new URL(globalThis.location.href);
  setLessonInAddress(address, lesson);
  address.hash = `s=${encodeSession(session)}`;
  return address;
}

/** Returns the session in the address, or why it cannot be read, and removes it from the address. */
export async function takeLinkFromAddress(): Promise<DecodedLink | undefined> {
  const { hash } = globalThis.location;
  if (!hash.startsWith(LINK_PREFIX)) return undefined;
  const { decodeSession } = await codec();
  const { pathname, search } = globalThis.location;
  // An embed saves nothing, so a reload needs the link again.
  if (!isEmbedded) globalThis.history.replaceState(globalThis.history.state, '', pathname + search);
  return decodeSession(hash.slice(LINK_PREFIX.length));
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
  const outcome = await importCluster(session, { origin: 'link', ...(lesson && { lesson }) });
  if (outcome === 'opened') await showLastFile(session);
  return outcome;
}
