// Notifies the user when a replayed session differs from the saved one.
import i18next from 'i18next';
import { useWorld } from '#app/state/store.ts';
import type { ReplayProblem } from '#app/state/store.ts';
import { copyText } from '../../kit/clipboard.ts';
import { dismissNotice, notify, notifyUntilRead } from '../../kit/notices.ts';
import type { Notice } from '../../kit/notices.ts';
import { linkTo } from './links.ts';

function noticeOf(problem: ReplayProblem): Notice {
  const t = i18next.getFixedT(null, 'errors');
  if (problem.kind === 'diverged') {
    const { skipped, missed } = problem;
    const text = skipped > 0 ? t('replay.skipped', { skipped }) : t('replay.diverged');
    return { kind: 'problem', text: missed ? `${text} ${t('replay.missed', { missed })}` : text };
  }
  if (problem.isLink) return { kind: 'problem', text: t('replay.linkFailed') };
  const copy = async (): Promise<void> => {
    try {
      const { filterUnplayable } = await import('#app/sharing/bug-report.ts');
      await copyText((await linkTo(filterUnplayable(problem.session))).href);
      notify(i18next.t('copied', { ns: 'shell' }));
    } catch {
      notifyUntilRead({ kind: 'problem', text: t('replay.copyFailed'), action });
    }
  };
  const action = { label: t('replay.copy'), run: () => void copy() };
  return { kind: 'problem', text: t('replay.failed'), action };
}

/** Reports replay problems from now on. A divergence is shown only while its session is open; a failure stays until it is read. */
export function reportReplayProblems(): void {
  let divergence: Notice | undefined;
  const report = (problem: ReplayProblem | undefined): void => {
    if (divergence) dismissNotice(divergence);
    const notice = problem && noticeOf(problem);
    if (notice) notifyUntilRead(notice);
    divergence = problem?.kind === 'diverged' ? notice : undefined;
  };
  report(useWorld.getState().replayProblem);
  useWorld.subscribe(({ replayProblem }, before) => {
    if (replayProblem !== before.replayProblem) report(replayProblem);
  });
}
