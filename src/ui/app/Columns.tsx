// The layout for a large screen: the editor and terminal beside the view, in panels that can be resized.
import { type ComponentType, type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { Group, Panel, useDefaultLayout, usePanelRef } from 'react-resizable-panels';
import { useIsHidden } from '../../lessons/state.ts';
import { readStored, writeStored } from '../../state/storage.ts';
import { useWorld } from '../../state/store.ts';
import { IconButton } from '../kit/Button.tsx';
import { cx } from '../kit/classNames.ts';
import { usePreferences } from '../kit/preferences.ts';
import { SplitHandle } from '../kit/SplitHandle.tsx';
import styles from './AppLayout.module.css';
import { foldEditor, foldTimeline, makeRoomForPresenter, useLayout } from '../actions/layout.ts';
import type { LayoutProps, PanelSlots } from './panel-slots.ts';
import { NarratorRegion, Region, StageRegion } from './Regions.tsx';

/** Stores panel sizes under the page's key prefix, tolerating unavailable storage. */
const layoutStorage = {
  getItem: (key: string): string | null => readStored(key) ?? null,
  setItem: (key: string, value: string): void => {
    writeStored(key, value);
  },
};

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
  // At the Story level, collapse the lanes without changing the user's setting for the other levels.
  const fold = useFold(folded || isStory, isStory ? () => undefined : foldTimeline, TIMELINE_SIZE);
  const layout = useDefaultLayout({ id: 'rows', storage: layoutStorage });
  usePresenterSize(fold.ref);
  const { timeline: Timeline } = places;
  return (
    <Group orientation="vertical" id="rows" className={styles['fill']} {...layout}>
      <Panel id="upper" minSize="12rem" className={styles['upper']}>
        <StageRegion />
        <NarratorRegion narrator={places.narrator} />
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
  const [hasEditor, hasTerminal] = [!useIsHidden('editor'), !useIsHidden('terminal')];
  const folded = useLayout((state) => state.editorFolded);
  const terminal = useLayout((state) => state.terminalOpen || !hasEditor) && hasTerminal;
  return (
    <>
      {folded && (
        <div className={styles['rail']}>
          <IconButton icon="unfoldLeft" label={t('panels.unfoldEditor')} data-testid="unfold-editor" onClick={() => foldEditor(false)} />
        </div>
      )}
      <Group orientation="vertical" id="editor-rows" className={cx(styles['fill'], folded && styles['hidden'])} inert={folded}>
        {hasEditor && (
          <Panel id="text" minSize="10rem">
            <Region panel="editor" className={styles['editor']}>
              {editor}
            </Region>
          </Panel>
        )}
        {terminal && hasEditor && <SplitHandle id="resize-terminal" label={t('panels.resizeTerminal')} />}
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

export function Columns({ places, editor }: LayoutProps): React.JSX.Element {
  const { t } = useTranslation('shell');
  const folded = useLayout((state) => state.editorFolded);
  const fold = useFold(folded, foldEditor);
  const width = useLayout((state) => state.editorWidth);
  useEffect(() => {
    if (width) fold.ref.current?.resize(`${width.percent}%`);
  }, [width, fold.ref]);
  const layout = useDefaultLayout({ id: 'columns', storage: layoutStorage });
  const hidden = [useIsHidden('editor'), useIsHidden('terminal')];
  if (hidden.every(Boolean)) return <Right places={places} />;
  return (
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
  );
}
