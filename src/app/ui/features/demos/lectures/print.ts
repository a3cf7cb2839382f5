// Opens a lecture's plan or worksheet in a window of its own, and prints it.
import i18next from 'i18next';
import type { Lecture } from '#app/lectures/lecture.ts';
import { reportFailure } from '../../../actions/files/actions.ts';
import { notify } from '../../../kit/notices.ts';
import type { PaperKind } from './Paper.tsx';

export function printLecture(lecture: Lecture, kind: PaperKind): void {
  // The window is opened first, because browsers block one that comes later.
  const popup = globalThis.open('', '_blank');
  if (!popup) return notify(i18next.t('lecture.blocked', { ns: 'demos' }), { kind: 'problem' });

  import('./Paper.tsx')
    .then(({ printIn }) => printIn(popup, lecture, kind))
    .catch((error: unknown) => {
      popup.close();
      reportFailure(error);
    });
}
