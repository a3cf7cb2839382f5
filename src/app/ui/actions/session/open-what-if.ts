import '../../kit/texts/remedies.ts';
import i18next from 'i18next';
import { openScheduling } from '#app/state/scheduling.ts';
import { openComparison, setLinkedWhatIf } from '#app/state/what-if.ts';
import { readLinkedWhatIf } from '#app/state/what-if-link.ts';
import { notify } from '../../kit/notices.ts';
import { showFile } from '../files/files.ts';

/** Shows the what-if of a link whose cluster has opened. */
export function openLinkedWhatIf(field: unknown): void {
  const linked = readLinkedWhatIf(field);
  if (!linked) {
    notify(i18next.t('brokenLink', { ns: 'remedies' }), { kind: 'problem' });
  } else if (linked.kind === 'workload') {
    if (linked.file) showFile(linked.file.name, linked.file.text);
    openComparison(linked.workload, linked.choice);
  } else {
    openScheduling({ pod: linked.pod, number: linked.attempt, tab: 'picture' });
    setLinkedWhatIf(linked);
  }
}
