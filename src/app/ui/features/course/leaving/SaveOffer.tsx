import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { listClusters } from '#app/lessons/saved-clusters.ts';
import { useCluster } from '#app/state/clusters/current.ts';
import { saveAllWork } from '../../../actions/files/actions.ts';
import { Button } from '../../../kit/Button.tsx';
import { Dialog } from '../../../kit/Dialog.tsx';
import { hasUnsavedWork } from './unsaved-work.ts';

/** Makes the browser ask before the user leaves with work that is in no file. Returns a function that ends this. */
function guardLeaving(onAsked: () => void): () => void {
  const watching = new AbortController();
  const { signal } = watching;

  // The page loads itself again to open a link file, for example, and its storage stays the same.
  let isStaying = false;
  const noteDestination = ({ destination }: NavigateEvent): void => {
    isStaying = !destination.sameDocument && new URL(destination.url).pathname === globalThis.location.pathname;
  };
  globalThis.navigation?.addEventListener('navigate', noteDestination, { signal });

  const ask = (event: Event): void => {
    if (isStaying || !hasUnsavedWork()) return;
    event.preventDefault();
    onAsked();
  };
  globalThis.addEventListener('beforeunload', ask, { signal });

  // `hasUnsavedWork` reads the last list of clusters.
  const refresh = (): void => void listClusters();
  refresh();
  globalThis.addEventListener('focus', refresh, { signal });
  signal.addEventListener(
    'abort',
    useCluster.subscribe(({ info }, before) => info !== before.info && refresh()),
  );
  return () => watching.abort();
}

/** The browser's own question has no button that saves. Whoever stays finds this dialog behind it. */
export function SaveOffer(): React.JSX.Element {
  const { t } = useTranslation('work');
  const [isOffered, setOffered] = useState(false);
  useEffect(() => guardLeaving(() => setOffered(true)), []);

  const close = (): void => setOffered(false);
  const save = (): void => {
    close();
    saveAllWork();
  };
  return (
    <Dialog
      open={isOffered}
      onClose={close}
      title={t('leaving.title')}
      explain={t('leaving.explain')}
      testId="save-offer"
      actions={
        <>
          <Button onClick={close}>{t('leaving.later')}</Button>
          <Button look="primary" icon="download" data-dialog-start data-testid="save-offer-save" onClick={save}>
            {t('leaving.save')}
          </Button>
        </>
      }
    />
  );
}
