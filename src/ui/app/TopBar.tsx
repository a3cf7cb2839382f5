import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, IconButton } from '../kit/Button.tsx';
import type { IconName } from '../kit/Icon.tsx';
import { lazyComponent } from '../kit/lazy.tsx';
import { useIsHidden, useLesson } from '../../lessons/state.ts';
import { showSystemNamespaces, useViews } from '../../state/views.ts';
import { closeLessonMenu, openLessonMenu, useLessonMenu } from '../actions/course-menu.ts';
import { constant, useLive } from '../kit/live.ts';
import { Menu, MenuChoices, MenuHeading, MenuItem, MenuLine } from '../kit/Menu.tsx';
import { Notices } from '../kit/Notices.tsx';
import { notify, reasonOf } from '../kit/notices.ts';
import { setPreference, type Theme, usePreferences } from '../kit/preferences.ts';
import { PHONE } from '../kit/screen.ts';
import { SMALL, useMediaQuery } from '../kit/useMediaQuery.ts';
import { showDemoDialog } from '../actions/demos/panels.ts';
import { DropZone } from './DropZone.tsx';
import { usePorts } from '../actions/ports.ts';
import type { FramePort } from '../actions/session/frame-port.ts';
import { Facts } from './Facts.tsx';
import { FaultsMenu } from './FaultsMenu.tsx';
import { showHelp, showSearch, TOP_BAR_ID } from '../actions/layout.ts';
import { SaveBanner } from './SaveBanner.tsx';
import styles from './TopBar.module.css';
import { Wordmark } from './Wordmark.tsx';

// Dialogs load on demand.
const ShareDialog = lazyComponent(async () => (await import('./ShareDialog.tsx')).ShareDialog);
const ResetDialog = lazyComponent(async () => (await import('./ResetDialog.tsx')).ResetDialog);
const ClustersDialog = lazyComponent(async () => (await import('../features/clusters/ClustersDialog.tsx')).ClustersDialog);
const AddonsDialog = lazyComponent(async () => (await import('../features/addons/AddonsDialog.tsx')).AddonsDialog);
const LessonList = lazyComponent(async () => (await import('../features/course/lessons/LessonList.tsx')).LessonList);

const NOTHING = constant(undefined);

const THEME_ICONS: Readonly<Record<Theme, IconName>> = { system: 'system', light: 'sun', dark: 'moon' };

function UndoButton({ port, iconOnly }: { readonly port: FramePort | undefined; readonly iconOnly: boolean }): React.JSX.Element {
  const { t } = useTranslation('shell');
  const input = useLive(port?.undoable ?? NOTHING);
  const hint = input === undefined ? t('undo.nothing') : t(`undo.${input.what}`, { name: input.name });
  const undo = (): void => {
    port?.undo().then(
      () => notify(t('undo.done')),
      (error: unknown) => notify(reasonOf(error), { kind: 'problem' }),
    );
  };
  const common = { icon: 'undo', hint, unavailable: input === undefined, onClick: undo, 'data-testid': 'undo' } as const;
  return iconOnly ? <IconButton {...common} label={t('undo.label')} /> : <Button {...common}>{t('undo.label')}</Button>;
}

function ThemeChoices(): React.JSX.Element {
  const { t } = useTranslation('shell');
  const theme = usePreferences((state) => state.theme);
  const options = (['system', 'light', 'dark'] as const).map((value) => ({ value, label: t(`theme.${value}`), icon: THEME_ICONS[value] }));
  return <MenuChoices value={theme} options={options} onChoose={(value) => setPreference('theme', value)} />;
}

/** The system namespaces switch as a menu item, because a phone has no room for it beside the view tabs. */
function SystemNamespacesItem(): React.JSX.Element {
  const { t } = useTranslation('views');
  const isShown = useViews((state) => state.showSystem);
  return (
    <MenuItem testId="toggle-system" onSelect={() => showSystemNamespaces(!isShown)}>
      {t(isShown ? 'hideSystemItem' : 'showSystemItem')}
    </MenuItem>
  );
}

function useLanguageSwitch(): () => void {
  const language = usePreferences((state) => state.language);
  return () => setPreference('language', language === 'en' ? 'zh-CN' : 'en');
}

interface ActionProps {
  readonly ready: boolean;
  readonly onShare: () => void;
  readonly onReset: () => void;
  readonly onClusters: () => void;
  readonly onAddons: () => void;
}

function WideActions({ ready, onShare, onReset, onClusters }: ActionProps): React.JSX.Element {
  const { t } = useTranslation(['shell', 'work']);
  const theme = usePreferences((state) => state.theme);
  const switchLanguage = useLanguageSwitch();
  return (
    <>
      <Button icon="share" unavailable={!ready} data-testid="share" onClick={onShare}>
        {t('share.label')}
      </Button>
      <IconButton icon="clusters" label={t('work:clusters.title')} unavailable={!ready} data-testid="clusters" onClick={onClusters} />
      <span className={styles['gap']} />
      <Button className={styles['language']} hint={t('language.switchTo')} data-testid="language" onClick={switchLanguage}>
        {t('language.name')}
      </Button>
      <Menu
        align="end"
        trigger={<Button icon={THEME_ICONS[theme]} className={styles['square']} aria-label={t('theme.label')} data-testid="theme" />}
      >
        <MenuHeading>{t('theme.label')}</MenuHeading>
        <ThemeChoices />
      </Menu>
      <PresenterButton />
      <IconButton icon="help" label={t('help.label')} data-testid="help" onClick={() => showHelp(true)} />
      <IconButton icon="reset" label={t('reset.label')} unavailable={!ready} data-testid="reset" onClick={onReset} />
    </>
  );
}

function PresenterButton(): React.JSX.Element {
  const { t } = useTranslation('shell');
  const presenter = usePreferences((state) => state.presenter);
  return (
    <IconButton
      icon="presenter"
      label={t('presenter.label')}
      hint={presenter ? t('presenter.off') : t('presenter.on')}
      aria-pressed={presenter}
      data-testid="presenter"
      onClick={() => setPreference('presenter', !presenter)}
    />
  );
}

function NarrowActions({ ready, onShare, onReset, onClusters, onAddons }: ActionProps): React.JSX.Element {
  const { t } = useTranslation(['shell', 'work', 'story']);
  const switchLanguage = useLanguageSwitch();
  const isPhone = useMediaQuery(PHONE);
  return (
    <>
      {!isPhone && <PresenterButton />}
      <Menu align="end" trigger={<Button icon="more" className={styles['square']} aria-label={t('more')} data-testid="more" />}>
        {isPhone && (
          <MenuItem icon="search" disabled={!ready} testId="search" onSelect={() => showSearch(true)}>
            {t('search.title')}
          </MenuItem>
        )}
        <MenuItem icon="share" disabled={!ready} testId="share" onSelect={onShare}>
          {t('share.label')}
        </MenuItem>
        <MenuItem icon="clusters" disabled={!ready} testId="clusters" onSelect={onClusters}>
          {t('work:clusters.title')}
        </MenuItem>
        <MenuItem icon="demo" disabled={!ready} testId="demos" onSelect={() => showDemoDialog('demos')}>
          {t('story:demos')}
        </MenuItem>
        <MenuItem icon="addon" disabled={!ready} testId="addons" onSelect={onAddons}>
          {t('addons')}
        </MenuItem>
        <MenuItem icon="help" testId="help" onSelect={() => showHelp(true)}>
          {t('help.label')}
        </MenuItem>
        <MenuItem icon="reset" disabled={!ready} testId="reset" onSelect={onReset}>
          {t('reset.label')}
        </MenuItem>
        <MenuLine />
        {isPhone && <SystemNamespacesItem />}
        <MenuItem testId="language" onSelect={switchLanguage}>
          {t('language.switchTo')}
        </MenuItem>
        <MenuLine />
        <MenuHeading>{t('theme.label')}</MenuHeading>
        <ThemeChoices />
      </Menu>
    </>
  );
}

function DemosButton({ ready }: { readonly ready: boolean }): React.JSX.Element {
  const { t } = useTranslation('story');
  return (
    <Button icon="demo" unavailable={!ready} data-testid="demos" onClick={() => showDemoDialog('demos')}>
      {t('demos')}
    </Button>
  );
}

/** Opens the list of lessons, and shows the title of the current one. */
function Lessons({ ready, iconOnly }: { readonly ready: boolean; readonly iconOnly: boolean }): React.JSX.Element {
  const { t } = useTranslation('shell');
  const lesson = useLesson((state) => state.lesson);
  const language = usePreferences((state) => state.language);
  const open = useLessonMenu((state) => state.tab !== undefined);
  const title = lesson?.title[language];
  const common = { icon: 'lesson', unavailable: !ready, onClick: () => openLessonMenu(), 'data-testid': 'lessons' } as const;
  return (
    <>
      {iconOnly ? (
        <IconButton {...common} label={title ?? t('lessons')} />
      ) : (
        <Button {...common} className={styles['lesson']}>
          <span>{title ?? t('lessons')}</span>
        </Button>
      )}
      {open && <LessonList onClose={closeLessonMenu} />}
    </>
  );
}

/** The product name, the lesson, the cluster's counts and the actions on the whole session. */
export function TopBar(): React.JSX.Element {
  const { t } = useTranslation('shell');
  const port = usePorts((ports) => ports.shell);
  const presenter = usePreferences((state) => state.presenter);
  const narrow = useMediaQuery(SMALL) || presenter;
  const hasFaults = !useIsHidden('faults');
  const isPhone = useMediaQuery(PHONE);
  const [dialog, setDialog] = useState<'share' | 'reset' | 'clusters' | 'addons'>();
  const close = (): void => setDialog(undefined);
  const actions: ActionProps = {
    ready: port !== undefined,
    onShare: () => setDialog('share'),
    onReset: () => setDialog('reset'),
    onClusters: () => setDialog('clusters'),
    onAddons: () => setDialog('addons'),
  };
  return (
    <>
      <header id={TOP_BAR_ID} className={styles['bar']} aria-label={t('product')} tabIndex={-1}>
        <Wordmark name={t('product')} />
        <Lessons ready={port !== undefined} iconOnly={narrow} />
        {!narrow && <DemosButton ready={port !== undefined} />}
        {!narrow && (
          <Button icon="addon" unavailable={port === undefined} data-testid="addons" onClick={actions.onAddons}>
            {t('addons')}
          </Button>
        )}
        <span className={styles['divider']} />
        {port === undefined ? <p className={styles['starting']}>{t('facts.starting')}</p> : <Facts facts={port.facts} />}
        <Notices />
        <fieldset className={styles['actions']} aria-label={t('topBar')}>
          {!isPhone && (
            <IconButton
              icon="search"
              label={t('search.title')}
              unavailable={port === undefined}
              data-testid="search"
              onClick={() => showSearch(true)}
            />
          )}
          {hasFaults && <FaultsMenu port={port} />}
          <UndoButton port={port} iconOnly={narrow} />
          {narrow ? <NarrowActions {...actions} /> : <WideActions {...actions} />}
        </fieldset>
        {port !== undefined && dialog === 'share' && <ShareDialog port={port} onClose={close} />}
        {port !== undefined && dialog === 'reset' && <ResetDialog port={port} onClose={close} />}
        {dialog === 'clusters' && <ClustersDialog onClose={close} />}
        {dialog === 'addons' && <AddonsDialog onClose={close} />}
      </header>
      <SaveBanner onShowClusters={actions.onClusters} />
      <DropZone />
    </>
  );
}
