import { useTranslation } from 'react-i18next';
import { SERVICE_RANGE_COMMAND } from '#app/advice/remedies.ts';
import { useAnswer } from '#app/ui/actions/useAnswer.ts';

/** Names the range from which this cluster gives Services their addresses, which the API server's refusal does not. */
export function ServiceRange(): React.ReactNode {
  const { t } = useTranslation('advice');
  const range = useAnswer({ type: 'look', args: SERVICE_RANGE_COMMAND, files: [] })?.output?.stdout;
  return range ? t('command.withServiceRange', { sentence: '', range }) : null;
}
