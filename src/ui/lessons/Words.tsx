import { useTranslation } from 'react-i18next';
import type { Text } from '../../lessons/lesson.ts';
import { Icon } from '../shared/Icon.tsx';
import { usePreferences } from '../shared/preferences.ts';
import { showTerminal } from '../frame/layout.ts';
import styles from './Lessons.module.css';

async function runInTerminal(command: string): Promise<void> {
  showTerminal(true);
  const { start } = await import('../terminal/session.ts');
  start(command);
}

/** Renders a lesson text in the user's language, with runnable commands. */
export function Words({ text }: { readonly text: Text }): React.JSX.Element {
  const { t } = useTranslation('lessons');
  const language = usePreferences((state) => state.language);
  // Every second part is between backticks.
  const parts = text[language].split('`').map((part, index) => {
    if (index % 2 === 0) return part;
    if (!/^(?:kubectl|curl|ssh) /.test(part)) return <code key={part}>{part}</code>;
    return (
      <button key={part} type="button" className={styles['command']} title={t('run')} onClick={() => void runInTerminal(part)}>
        <Icon name="play" />
        {part}
      </button>
    );
  });
  return <>{parts}</>;
}
