// The buttons of Details that change the page around its tables.
import { useTranslation } from 'react-i18next';
import { leaveScheduling } from '#app/state/scheduling.ts';
import { focusStage, foldEditor, foldTimeline, useLayout } from '../../actions/layout.ts';
import { IconButton } from '../../kit/Button.tsx';

function close(): void {
  leaveScheduling();
  focusStage();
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
      <IconButton small icon="close" label={t('close')} data-testid="scheduling-close" onClick={close} />
    </>
  );
}
