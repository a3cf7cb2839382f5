// Tells the visitor when a saved session is not shown as it was saved.
import i18next from 'i18next';
import { useWorld } from '../../state/store.ts';
import type { ReplayProblem } from '../../state/store.ts';
import type { SavedSession } from '../../protocol/index.ts';
import { copyText } from '../shared/clipboard.ts';
import { dismissNotice, notify, notifyUntilRead } from '../shared/notices.ts';
import type { Notice } from '../shared/notices.ts';

type LinkTo = (session: SavedSession) => Promise<URL>;

function noticeOf(problem: ReplayProblem, linkTo: LinkTo): Notice {
  const t = i18next.getFixedT(null, 'errors');
  if (problem.kind === 'diverged')
    return { kind: 'problem', text: problem.skipped > 0 ? t('replay.skipped', { skipped: problem.skipped }) : t('replay.diverged') };
  if (problem.isLink) return { kind: 'problem', text: t('replay.linkFailed') };
  const copy = async (): Promise<void> => {
    try {
      await copyText((await linkTo(problem.session)).href);
      notify(i18next.t('copied', { ns: 'shell' }));
    } catch {
      notifyUntilRead({ kind: 'problem', text: t('replay.copyFailed'), action });
    }
  };
  const action = { label: t('replay.copy'), run: () => void copy() };
  return { kind: 'problem', text: t('replay.failed'), action };
}

/** From now on. That a session differs is said only while it is open; that one failed stays, also if a lesson then begins anew. */
export function tellReplayProblems(linkTo: LinkTo): void {
  let ofOpenSession: Notice | undefined;
  const tell = (problem: ReplayProblem | undefined): void => {
    if (ofOpenSession) dismissNotice(ofOpenSession);
    const notice = problem && noticeOf(problem, linkTo);
    if (notice) notifyUntilRead(notice);
    ofOpenSession = problem?.kind === 'diverged' ? notice : undefined;
  };
  tell(useWorld.getState().replayProblem);
  useWorld.subscribe(({ replayProblem }, before) => {
    if (replayProblem !== before.replayProblem) tell(replayProblem);
  });
}
