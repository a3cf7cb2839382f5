import { type ComponentType, type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { Group, Panel, useDefaultLayout, usePanelRef } from 'react-resizable-panels';
import { useLesson } from '../../lessons/state.ts';
import { useScheduling } from '../../state/scheduling.ts';
import { useWorld } from '../../state/store.ts';
import { useCurrentView, useViews } from '../../state/views.ts';
import { Rail } from '../story/Rail.tsx';
import { VIEWS } from '../views/registry.ts';
import { VIEW_PANEL_ID, ViewTabs } from '../views/ViewTabs.tsx';
import { usePorts } from '../ports.ts';
import { IconButton } from '../shared/Button.tsx';
import { cx } from '../shared/classNames.ts';
import { lazyComponent } from '../shared/lazy.tsx';
import { OVERLAYS_ID } from '../shared/overlays.ts';
import { PanelBoundary } from '../shared/PanelBoundary.tsx';
import { usePreferences } from '../shared/preferences.ts';
import { SplitHandle } from '../shared/SplitHandle.tsx';
import { readStored, writeStored } from '../../state/storage.ts';
import { useSize } from '../shared/useSize.ts';
import {
  besidePx,
  closeInspector,
  focusStage,
  foldEditor,
  foldTimeline,
  makeRoomForPresenter,
  PANEL_IDS,
  showHelp,
  showSearch,
  useLayout,
} from './layout.ts';
import type { PanelSlots } from './panel-slots.ts';
import { useMemoryPause } from '../../state/memory-pause.ts';
import { SessionBanner } from './SessionBanner.tsx';
import styles from './AppLayout.module.css';
import { TopBar } from './TopBar.tsx';
import { useGlobalKeys } from './useGlobalKeys.ts';
import { useViewAddress } from './useViewAddress.ts';

/** Stores panel sizes under the page's key prefix, tolerating unavailable storage. */
const layoutStorage = {
  getItem: (key: string): string | null => readStored(key) ?? null,
  setItem: (key: string, value: string): void => {
    writeStored(key, value);
  },
};

interface RegionProps {
  readonly panel: keyof typeof PANEL_IDS;
  readonly className?: string;
  readonly inert?: boolean;
  readonly children: ReactNode;
}

/** A named page region that F6 can focus, with its own error boundary. */
function Region({ panel, className, inert, children }: RegionProps): React.JSX.Element {
  const { t } = useTranslation('shell');
  const name = t(`panels.${panel}`);
  return (
    <section
      id={PANEL_IDS[panel]}
      className={cx(styles['region'], className)}
      aria-label={name}
      tabIndex={-1}
      inert={inert}
      data-testid={PANEL_IDS[panel]}
    >
      <PanelBoundary name={name}>{children}</PanelBoundary>
    </section>
  );
}

/** Keeps a collapsible panel in sync with its toggle, including when it is dragged shut. */
function useFold(
  folded: boolean,
  onFold: (folded: boolean) => void,
  size?: string,
): { readonly ref: ReturnType<typeof usePanelRef>; readonly onResize: () => void } {
  const ref = usePanelRef();
  useEffect(() => {
    const panel = ref.current;
    if (panel === null || panel.isCollapsed() === folded) return;
    if (folded) panel.collapse();
    else if (size) panel.resize(size);
    else panel.expand();
  }, [folded, ref, size]);
  const onResize = (): void => {
    const collapsed = ref.current?.isCollapsed() ?? folded;
    if (collapsed !== folded) onFold(collapsed);
  };
  return { ref, onResize };
}

function Inspector({ place: Place }: { readonly place: ComponentType }): React.JSX.Element {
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

/** The stage, with a scheduling decision beside it or in its place. If three panels do not fit, the inspector replaces the decision. */
function StageArea(): ReactNode {
  const current = useCurrentView();
  const Stage = VIEWS[useViews((state) => state.main)];
  const open = useScheduling((state) => state.open);
  const beside = useScheduling((state) => state.beside);
  const inspecting = useLayout((state) => state.inspectorSettled);
  const area = useRef<HTMLDivElement>(null);
  const { width } = useSize(area);
  const both = open && beside && width >= besidePx();
  const decision = open && (both || !beside || !inspecting);
  return (
    <div
      ref={area}
      id={VIEW_PANEL_ID}
      role="tabpanel"
      aria-labelledby={`view-tab-${current}`}
      className={cx(styles['view'], both && styles['two'])}
    >
      {(!decision || both) && (
        <div className={styles['aside']}>
          <Stage />
        </div>
      )}
      {decision && <VIEWS.scheduling />}
    </div>
  );
}

/** Fits the playback controls and all eight labelled lanes of a small cluster. */
const TIMELINE_SIZE = '12rem';

/** Scales the timeline's height with the text size when presenter mode is toggled. */
function usePresenterSize(ref: ReturnType<typeof usePanelRef>): void {
  const presenter = usePreferences((state) => state.presenter);
  const before = useRef(false);
  useEffect(() => {
    if (before.current === presenter) return;
    before.current = presenter;
    makeRoomForPresenter(presenter);
    if (ref.current?.isCollapsed() === false) ref.current.resize(TIMELINE_SIZE);
  }, [presenter, ref]);
}

function Right({ places }: { readonly places: PanelSlots }): React.JSX.Element {
  const { t } = useTranslation('shell');
  const folded = useLayout((state) => state.timelineFolded);
  const isStory = useWorld((state) => state.level === 'story');
  const view = useCurrentView();
  // The Story level keeps the lanes closed without changing what the user chose for the other levels.
  const fold = useFold(folded || isStory, isStory ? () => undefined : foldTimeline, TIMELINE_SIZE);
  const layout = useDefaultLayout({ id: 'rows', storage: layoutStorage });
  usePresenterSize(fold.ref);
  const { narrator: Narrator, timeline: Timeline } = places;
  // Hide the narrator while a decision replaces the stage, because it describes hidden messages. Keep it if the worker is dead or slow.
  const decision = useScheduling(({ open, beside }) => open && !beside);
  const silent = useWorld(({ status, slow }) => decision && status !== 'dead' && !slow);
  return (
    <Group orientation="vertical" id="rows" className={styles['fill']} {...layout}>
      <Panel id="upper" minSize="12rem" className={styles['upper']}>
        <Region panel="stage" className={styles['stage']}>
          <ViewTabs />
          {view === 'flow' && <Rail />}
          <StageArea />
        </Region>
        {!silent && (
          <Region panel="narrator" className={styles['narrator']}>
            <Narrator />
          </Region>
        )}
      </Panel>
      <SplitHandle id="resize-timeline" label={t('panels.resizeTimeline')} disabled={isStory} />
      <Panel
        id="timeline"
        panelRef={fold.ref}
        onResize={fold.onResize}
        defaultSize={isStory ? '3rem' : TIMELINE_SIZE}
        minSize="7rem"
        maxSize="60%"
        collapsible
        collapsedSize="3rem"
        groupResizeBehavior="preserve-pixel-size"
      >
        <Region panel="timeline" className={styles['timeline']}>
          <Timeline />
        </Region>
      </Panel>
    </Group>
  );
}

function EditorColumn({ editor, terminal: Terminal }: { readonly editor: ReactNode; readonly terminal: ComponentType }): React.JSX.Element {
  const { t } = useTranslation('shell');
  const folded = useLayout((state) => state.editorFolded);
  const terminal = useLayout((state) => state.terminalOpen);
  return (
    <>
      {folded && (
        <div className={styles['rail']}>
          <IconButton icon="unfoldLeft" label={t('panels.unfoldEditor')} data-testid="unfold-editor" onClick={() => foldEditor(false)} />
        </div>
      )}
      <Group orientation="vertical" id="editor-rows" className={cx(styles['fill'], folded && styles['hidden'])} inert={folded}>
        <Panel id="text" minSize="10rem">
          <Region panel="editor" className={styles['editor']}>
            {editor}
          </Region>
        </Panel>
        {terminal && <SplitHandle id="resize-terminal" label={t('panels.resizeTerminal')} />}
        {terminal && (
          <Panel id="terminal" defaultSize="45%" minSize="8rem">
            <Region panel="terminal" className={styles['editor']}>
              <Terminal />
            </Region>
          </Panel>
        )}
      </Group>
    </>
  );
}

const LessonStrip = lazyComponent(async () => (await import('../lessons/LessonStrip.tsx')).LessonStrip);
const SearchDialog = lazyComponent(async () => (await import('../search/SearchDialog.tsx')).SearchDialog);
const MemoryDialog = lazyComponent(async () => (await import('./MemoryDialog.tsx')).MemoryDialog);
const ShortcutSheet = lazyComponent(async () => (await import('./ShortcutSheet.tsx')).ShortcutSheet);

/** The page layout: top bar, editor, stage with narrator, timeline, and the sliding inspector. */
export function AppLayout({ places, editor }: { readonly places: PanelSlots; readonly editor: ReactNode }): React.JSX.Element {
  const { t } = useTranslation('shell');
  useGlobalKeys();
  const inspecting = useLayout((state) => state.inspectorSettled);
  const helping = useLayout((state) => state.helpOpen);
  const searching = useLayout((state) => state.searchOpen);
  const memoryPause = useMemoryPause((state) => state.pause);
  useViewAddress();
  const inLesson = useLesson((state) => state.lesson !== undefined);
  const port = usePorts((ports) => ports.shell);
  const folded = useLayout((state) => state.editorFolded);
  const fold = useFold(folded, foldEditor);
  const width = useLayout((state) => state.editorWidth);
  useEffect(() => {
    if (width) fold.ref.current?.resize(`${width.percent}%`);
  }, [width, fold.ref]);
  const layout = useDefaultLayout({ id: 'columns', storage: layoutStorage });
  return (
    <div className={styles['page']}>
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
      <TopBar />
      {port !== undefined && <SessionBanner port={port} />}
      {inLesson && (
        <section id={PANEL_IDS.lesson} aria-label={t('panels.lesson')} tabIndex={-1}>
          <LessonStrip />
        </section>
      )}
      <main className={styles['work']} data-inspecting={inspecting || undefined}>
        <Group orientation="horizontal" id="columns" className={styles['fill']} {...layout}>
          <Panel
            id="editor"
            panelRef={fold.ref}
            onResize={fold.onResize}
            defaultSize="30%"
            minSize="17rem"
            maxSize="60%"
            collapsible
            collapsedSize="2.75rem"
          >
            <EditorColumn editor={editor} terminal={places.terminal} />
          </Panel>
          <SplitHandle id="resize-editor" upright label={t('panels.resizeEditor')} />
          <Panel id="right" minSize="24rem">
            <Right places={places} />
          </Panel>
        </Group>
        <Inspector place={places.inspector} />
        <div id={OVERLAYS_ID} />
      </main>
      {memoryPause && <MemoryDialog pause={memoryPause} />}
      {helping && <ShortcutSheet onClose={() => showHelp(false)} />}
      {searching && <SearchDialog onClose={() => showSearch(false)} />}
    </div>
  );
}
