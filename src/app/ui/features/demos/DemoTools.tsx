import { useTranslation } from 'react-i18next';
import { isOnDisk } from '#app/state/address.ts';
import { useLesson } from '#app/lessons/state.ts';
import { showDemoDialog } from '../../actions/demos/panels.ts';
import { Button } from '../../kit/Button.tsx';
import { openNotesWindow } from './notes-window.ts';
import '../../kit/texts/demos.ts';

/** The buttons for presenting the open cluster. `onDone` closes the page that they are on. */
export function DemoTools({ onDone }: { readonly onDone: () => void }): React.JSX.Element {
  const { t } = useTranslation('demos');
  const inLesson = useLesson((state) => state.lesson !== undefined);
  const leaveFor = (open: () => void) => (): void => {
    onDone();
    open();
  };

  return (
    <>
      {!inLesson && (
        <Button look="outlined" icon="edit" data-testid="demos-edit" onClick={leaveFor(() => showDemoDialog('chapters'))}>
          {t('edit.title')}
        </Button>
      )}
      <Button look="outlined" icon="file" data-testid="demos-notes" onClick={leaveFor(openNotesWindow)}>
        {t('notes.open')}
      </Button>
      {!isOnDisk && (
        <Button look="outlined" icon="qr" data-testid="demos-qr" onClick={leaveFor(() => showDemoDialog('qr'))}>
          {t('qr.title')}
        </Button>
      )}
    </>
  );
}
