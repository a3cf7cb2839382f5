// Keeps the screen awake while a class is being taught, and blanks it on request.
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { blankScreen, useDemoPanels } from '../../actions/demos/panels.ts';
import '../../kit/texts/demos.ts';
import styles from './Room.module.css';

/** A browser releases the lock whenever the page is hidden. It may also have none, or refuse it to save the battery. */
function useWakeLock(): void {
  useEffect(() => {
    const control = new AbortController();
    let lock: Promise<WakeLockSentinel | undefined> | undefined;

    function release(): void {
      void lock?.then((held) => held?.release()).catch(() => undefined);
    }
    function request(): void {
      release();
      if ('wakeLock' in navigator && !document.hidden) lock = navigator.wakeLock.request('screen').catch(() => undefined);
    }

    request();
    document.addEventListener('visibilitychange', request, control);
    return () => {
      control.abort();
      release();
    };
  }, []);
}

export function Room(): React.ReactNode {
  const { t } = useTranslation('demos');
  const isBlank = useDemoPanels((state) => state.isBlank);
  useWakeLock();
  useEffect(() => () => blankScreen(false), []);

  return (
    isBlank && (
      <button
        type="button"
        className={styles['blank']}
        aria-label={t('unblank')}
        data-testid="blank-screen"
        onClick={() => blankScreen(false)}
      />
    )
  );
}
