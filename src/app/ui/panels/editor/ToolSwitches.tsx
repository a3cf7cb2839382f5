import { useTranslation } from 'react-i18next';
import { useIsHidden } from '#app/lessons/state.ts';
import { focusBrowser, focusTerminal, type TerminalPlace, toggleTool, useLayout } from '../../actions/layout.ts';
import { useHasTool } from '../../actions/screen/shown-controls.ts';
import { Button } from '../../kit/Button.tsx';
import styles from './FileTabs.module.css';

/** The terminal's and the browser's buttons: switches if the tools open below the editor, and otherwise tabs. */
export function ToolSwitches({ place }: { readonly place: TerminalPlace | undefined }): React.JSX.Element {
  const { t } = useTranslation('shell');
  const isTerminalAllowed = !useIsHidden('terminal');
  const hasTerminal = useHasTool('terminal') && isTerminalAllowed;
  const hasBrowser = useHasTool('browser');
  const isTab = place === 'tab';
  const shown = useLayout(({ tool, browserOpen }) => (isTab ? tool : browserOpen ? 'browser' : place && 'terminal'));
  return (
    <>
      {hasTerminal && (
        <Button
          icon="terminal"
          className={isTab ? styles['toolTab'] : styles['terminalSwitch']}
          aria-pressed={shown === 'terminal'}
          data-testid="terminal-toggle"
          data-tool-switch
          data-panel-control
          onClick={isTab ? focusTerminal : () => toggleTool('terminal')}
        >
          {t('panels.terminal')}
        </Button>
      )}
      {hasBrowser && (
        <Button
          icon="browser"
          className={isTab ? styles['toolTab'] : styles['browserSwitch']}
          aria-pressed={shown === 'browser'}
          data-testid="browser-toggle"
          data-tool-switch
          data-panel-control
          onClick={isTab ? focusBrowser : () => toggleTool('browser')}
        >
          {t('panels.browser')}
        </Button>
      )}
    </>
  );
}

/** The tabs of a lesson that has no editor. */
export function ToolTabs(): React.JSX.Element {
  return (
    <div className={styles['strip']}>
      <ToolSwitches place="tab" />
    </div>
  );
}
