import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import type { InternalError, UserInput } from '#protocol/index.ts';
import { formatCommand } from '#app/terminal/format-command.ts';
import { dismissInternalError } from '#app/state/world.ts';
import { IconButton } from '../kit/Button.tsx';
import { CopyButton } from '../kit/CopyButton.tsx';
import { Icon } from '../kit/Icon.tsx';
import { useResolved } from '../kit/useResolved.ts';
import styles from './SessionBanner.module.css';

const COMMAND_LENGTH_MAX = 80;

function commandsIn(inputs: readonly UserInput[]): string {
  const text = inputs.flatMap((input) => (input.type === 'kubectl' ? formatCommand(input) : [])).join('; ');
  return text.length > COMMAND_LENGTH_MAX ? `${text.slice(0, COMMAND_LENGTH_MAX)}…` : text;
}

/** Reports an exception from which the simulator has recovered. */
export function InternalErrorBanner({ error }: { readonly error: InternalError }): React.JSX.Element {
  const { t } = useTranslation(['errors', 'shell']);
  const writeReport = useCallback(async () => (await import('#app/sharing/bug-report.ts')).reportOf(error, navigator.userAgent), [error]);
  const report = useResolved(writeReport);
  const command = commandsIn(error.removed);
  const removal = command === '' ? t('internal.removedAction') : t('internal.removedCommand', { command });
  return (
    <div className={styles['banner']} role="alert" data-testid="internal-error">
      <Icon name="alert" />
      <p className={styles['text']}>
        <strong>{t('internal.title')}</strong> {error.removed.length > 0 ? removal : t('internal.unchanged')} {t('internal.report')}
      </p>
      {report !== undefined && <CopyButton main text={report} label={t('internal.copy')} />}
      <IconButton icon="close" label={t('shell:dismiss')} onClick={dismissInternalError} />
    </div>
  );
}
