import type { ComponentType } from 'react';
import { useTranslation } from 'react-i18next';
import { useLesson, useLessonDialog } from '../../lessons/state.ts';
import { isEmbedded } from '../../state/embed.ts';
import { useMemoryPause } from '../../state/memory-pause.ts';
import { usePorts } from '../actions/ports.ts';
import { IconButton } from '../kit/Button.tsx';
import { cx } from '../kit/classNames.ts';
import { lazyComponent } from '../kit/lazy.tsx';
import { OVERLAYS_ID } from '../kit/overlays.ts';
import { useTabbed, useTouchAttribute } from '../kit/screen.ts';
import styles from './AppLayout.module.css';
import { Columns } from './Columns.tsx';
import { closeInspector, focusStage, PANEL_IDS, showHelp, showSearch, useLayout } from '../actions/layout.ts';
import type { LayoutProps } from './panel-slots.ts';
import { Region } from './Regions.tsx';
import { SessionBanner } from './SessionBanner.tsx';
import { DemoLayer } from '../features/demos/DemoLayer.tsx';
import { TopBar } from './TopBar.tsx';
import './touch.css';
import { useGlobalKeys } from './useGlobalKeys.ts';
import { useViewAddress } from './useViewAddress.ts';

export function InspectorRegion({ place: Place }: { readonly place: ComponentType }): React.JSX.Element {
  const { t } = useTranslation('shell');
  const open = useLayout((state) => state.inspectorOpen);
  const settled = useLayout((state) => state.inspectorSettled);
  const needed = useLayout((state) => state.inspectorNeeded);
  const close = (): void => {
    closeInspector();
    focusStage();
  };
  return (
    <Region panel="inspector" className={cx(styles['inspector'], open && styles['open'], settled && styles['settled'])} inert={!open}>
      {needed && <Place />}
      <div className={styles['inspectorClose']}>
        <IconButton icon="close" label={t('panels.closeInspector')} data-testid="inspector-close" onClick={close} />
      </div>
    </Region>
  );
}

const LessonStrip = lazyComponent(async () => (await import('../features/course/lessons/LessonStrip.tsx')).LessonStrip);
const LessonDialogs = lazyComponent(async () => (await import('../features/course/lessons/LessonDialogs.tsx')).LessonDialogs);
const PanelTabs = lazyComponent(async () => (await import('./PanelTabs.tsx')).PanelTabs);
const EmbedBar = lazyComponent(async () => (await import('./EmbedBar.tsx')).EmbedBar);
const SearchDialog = lazyComponent(async () => (await import('../features/search/SearchDialog.tsx')).SearchDialog);
const MemoryDialog = lazyComponent(async () => (await import('./MemoryDialog.tsx')).MemoryDialog);
const ShortcutSheet = lazyComponent(async () => (await import('./ShortcutSheet.tsx')).ShortcutSheet);

/** The page layout: top bar, editor, stage with narrator, timeline, and the sliding inspector. */
export function AppLayout({ places, editor }: LayoutProps): React.JSX.Element {
  const { t } = useTranslation('shell');
  useGlobalKeys();
  const inspecting = useLayout((state) => state.inspectorSettled);
  const helping = useLayout((state) => state.helpOpen);
  const searching = useLayout((state) => state.searchOpen);
  const memoryPause = useMemoryPause((state) => state.pause);
  useViewAddress();
  const inLesson = useLesson((state) => state.lesson !== undefined);
  const hasLessonDialog = useLessonDialog((state) => state.dialog !== undefined);
  const lessonFolded = useLayout((state) => state.lessonFolded);
  const port = usePorts((ports) => ports.shell);
  const isTabbed = useTabbed();
  useTouchAttribute();
  const Layout = isTabbed || isEmbedded ? PanelTabs : Columns;
  return (
    <div className={styles['page']} data-tabbed={isTabbed || undefined} data-embedded={isEmbedded || undefined}>
      <a
        className={styles['skip']}
        href={`#${PANEL_IDS.stage}`}
        onClick={(event) => {
          event.preventDefault();
          focusStage();
        }}
      >
        {t('panels.skipToStage')}
      </a>
      {isEmbedded ? <EmbedBar /> : <TopBar />}
      <DemoLayer />
      {port !== undefined && <SessionBanner port={port} />}
      {inLesson && (
        <section
          id={PANEL_IDS.lesson}
          className={styles['lesson']}
          hidden={isTabbed && lessonFolded}
          aria-label={t('panels.lesson')}
          tabIndex={-1}
        >
          <LessonStrip />
        </section>
      )}
      <main className={styles['work']} data-inspecting={inspecting || undefined}>
        <Layout places={places} editor={editor} />
        <InspectorRegion place={places.inspector} />
        <div id={OVERLAYS_ID} />
      </main>
      {memoryPause && <MemoryDialog pause={memoryPause} />}
      {hasLessonDialog && <LessonDialogs />}
      {helping && <ShortcutSheet onClose={() => showHelp(false)} />}
      {searching && <SearchDialog onClose={() => showSearch(false)} />}
    </div>
  );
}
