// The buttons of Details that change the page around its tables.
import { useEffect, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { leaveScheduling, showBesideFlow, useScheduling } from '#app/state/scheduling.ts';
import {
  closeInspector,
  focusStage,
  foldEditor,
  foldTimeline,
  hasRoomBesideFlow,
  makeRoomBesideFlow,
  useLayout,
} from '../../actions/layout.ts';
import { IconButton } from '../../kit/Button.tsx';

function close(): void {
  leaveScheduling();
  focusStage();
}

function onResize(listener: () => void): () => void {
  addEventListener('resize', listener);
  return () => removeEventListener('resize', listener);
}

function BesideFlowButton(): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const hasRoom = useSyncExternalStore(onResize, hasRoomBesideFlow);
  const isBeside = useScheduling((state) => state.isBesideFlow) && hasRoom;
  // Only Details has this button, so Flow goes when Details closes.
  useEffect(() => () => showBesideFlow(false), []);

  function toggle(): void {
    if (!isBeside) makeRoomBesideFlow();
    closeInspector();
    showBesideFlow(!isBeside);
  }

  return (
    <IconButton
      small
      icon={isBeside ? 'unfoldLeft' : 'foldLeft'}
      label={t('besideFlow')}
      {...(!hasRoom && { hint: t('besideNoRoom') })}
      unavailable={!hasRoom}
      aria-pressed={isBeside}
      data-testid="scheduling-beside"
      data-panel-control
      onClick={toggle}
    />
  );
}

export function RoomButtons(): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const isRoomy = useLayout((state) => state.editorFolded && state.timelineFolded);

  function toggleRoom(): void {
    foldEditor(!isRoomy);
    foldTimeline(!isRoomy);
  }

  return (
    <>
      <IconButton
        small
        icon="wide"
        label={t(isRoomy ? 'lessRoom' : 'room')}
        aria-pressed={isRoomy}
        data-testid="scheduling-room"
        data-panel-control
        onClick={toggleRoom}
      />
      <BesideFlowButton />
      <IconButton small icon="close" label={t('close')} data-testid="scheduling-close" onClick={close} />
    </>
  );
}
