import { useTranslation } from 'react-i18next';
import { useWorld } from '../../../state/store.ts';
import { usePorts } from '../../actions/ports.ts';
import { Button } from '../../kit/Button.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { Menu, MenuItem } from '../../kit/Menu.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import { applyFile, useAnswers } from '../../actions/files/answers.ts';
import styles from './ActionBar.module.css';
import { fileTypeOf } from '../../../base/file-type.ts';
import { activeFile, useFiles } from '../../actions/files/files.ts';

const ACTIONS = { manifest: 'apply', text: 'apply', dockerfile: 'build', machine: 'saveOnMachine' } as const;
const TEST_IDS = { apply: 'apply', build: 'build-image', saveOnMachine: 'save-on-machine' };

/** Apply, dry run and diff; for a Dockerfile, build; for a machine's file, save. */
export function ActionBar({ onDiff }: { readonly onDiff: () => void }): React.JSX.Element {
  const { t } = useTranslation('editor');
  const connected = usePorts((ports) => ports.editor !== undefined);
  const pending = useAnswers((state) => state.pending);
  const downloading = useWorld((state) => state.downloading);
  const presenter = usePreferences((state) => state.presenter);
  const action = useFiles((state) => ACTIONS[fileTypeOf(activeFile(state)?.name ?? '')]);
  const hint = (words: string): string => (connected ? words : t('notConnected'));
  return (
    <div className={styles['bar']}>
      <Button
        look="primary"
        data-testid={TEST_IDS[action]}
        unavailable={!connected}
        hint={hint(t(`${action}Title`))}
        onClick={() => void applyFile(false)}
      >
        {t(action)}
        {!presenter && (
          <span className={styles['keys']}>
            <KeyHint bare keys="Mod+Enter" />
          </span>
        )}
      </Button>
      {action === 'apply' && (
        <Menu trigger={<Button square icon="chevronDown" aria-label={`${t('dryRun')} · ${t('diff')}`} data-testid="apply-menu" />}>
          <MenuItem
            testId="dry-run"
            disabled={!connected}
            hint={t('dryRunTitle')}
            aside={<KeyHint keys="Mod+Shift+Enter" />}
            onSelect={() => void applyFile(true)}
          >
            {t('dryRun')}
          </MenuItem>
          <MenuItem testId="diff" disabled={!connected} hint={t('diffTitle')} aside={<KeyHint keys="Alt+Enter" />} onSelect={onDiff}>
            {t('diff')}
          </MenuItem>
        </Menu>
      )}
      <output className={styles['status']}>{pending !== undefined && t(downloading ? 'queued' : 'working')}</output>
    </div>
  );
}
