// The top bar of a real cluster's page, and the banners about its connection.
import { useTranslation } from 'react-i18next';
import { useWorld } from '#app/state/store.ts';
import { useWatch } from '#app/state/watch-client.ts';
import { LANGUAGE_NAMES } from '#app/i18n/language-names.ts';
import { forOtherLanguages } from '../other-languages.ts';
import { Facts } from '../Facts.tsx';
import bar from '../TopBar.module.css';
import { Wordmark } from '../Wordmark.tsx';
import { clusterFacts } from '../../actions/session/facts.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { cx } from '../../kit/classNames.ts';
import { liveOf } from '../../kit/live.ts';
import { type Theme, setPreference, usePreferences } from '../../kit/preferences.ts';
import { copyIntoSimulator } from '../../actions/copy-address.ts';
import styles from './Watch.module.css';

const FACTS = liveOf(useWorld, clusterFacts);
const NEXT_THEME: Readonly<Record<Theme, Theme>> = { system: 'dark', dark: 'light', light: 'system' };
const THEME_ICONS = { system: 'system', light: 'sun', dark: 'moon' } as const;

function Preferences(): React.JSX.Element {
  const { t } = useTranslation('shell');
  const { language, theme, presenter } = usePreferences();
  return (
    <>
      {forOtherLanguages(language, (other, testId) => (
        <Button key={other} hint={LANGUAGE_NAMES[other].switchTo} data-testid={testId} onClick={() => setPreference('language', other)}>
          {LANGUAGE_NAMES[other].name}
        </Button>
      ))}
      <IconButton
        icon={THEME_ICONS[theme]}
        label={`${t('theme.label')}: ${t(`theme.${theme}`)}`}
        data-testid="theme"
        onClick={() => setPreference('theme', NEXT_THEME[theme])}
      />
      <IconButton
        icon="presenter"
        label={t('presenter.label')}
        aria-pressed={presenter}
        data-testid="presenter"
        onClick={() => setPreference('presenter', !presenter)}
      />
    </>
  );
}

function Banners(): React.JSX.Element {
  const { t } = useTranslation('real');
  const { status, isStopped } = useWatch();
  const isLost = isStopped || status?.state === 'reconnecting';
  return (
    <output className={styles['banners']}>
      {isLost && (
        <span className={styles['lost']} data-testid="watch-lost">
          {isStopped ? t('watch.stopped') : t('watch.lost', { problem: status?.problem ?? '' })}
        </span>
      )}
      {status && status.forbidden.length > 0 && (
        <span className={styles['skipped']} data-testid="watch-skipped">
          {status.forbidden.includes('Pod') &&
            `${status.namespace === '' ? t('watch.tryNamespace') : t('watch.checkNamespace', { namespace: status.namespace })} `}
          {t('watch.skipped', { kinds: status.forbidden.join(', ') })}
        </span>
      )}
    </output>
  );
}

export function WatchBar(): React.JSX.Element {
  const { t } = useTranslation(['real', 'shell']);
  const { status, isStopped } = useWatch();
  const state = isStopped ? 'reconnecting' : (status?.state ?? 'loading');
  return (
    <header>
      <div className={cx(bar['bar'], styles['bar'])}>
        <Wordmark name={t('shell:product')} />
        <p className={styles['source']} data-testid="watch-status" data-state={state}>
          <b>{t('watch.title')}</b>
          <span className={styles['state']}>{t(`watch.state.${state}`)}</span>
          <code>{[status?.server, status?.namespace].filter(Boolean).join(' · ')}</code>
        </p>
        <Facts facts={FACTS} />
        <div className={styles['actions']}>
          <Button
            look="primary"
            hint={t('watch.copyHint')}
            unavailable={isStopped || state === 'loading'}
            data-testid="copy-into-simulator"
            onClick={() => copyIntoSimulator()}
          >
            {t('watch.copy')}
          </Button>
          <Preferences />
        </div>
      </div>
      <Banners />
    </header>
  );
}
