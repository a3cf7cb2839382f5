import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { withoutEmbed } from '../../state/embed.ts';
import { useWorld } from '../../state/store.ts';
import { useCurrentView } from '../../state/views.ts';
import { usePorts } from '../ports.ts';
import { Icon } from '../shared/Icon.tsx';
import { Notices } from '../shared/Notices.tsx';
import styles from './EmbedBar.module.css';
import { Wordmark } from './Wordmark.tsx';

/** A link to the full page with the embed's session. It is made in advance, because browsers block a window that opens late. */
function useFullPageLink(): string {
  const [link, setLink] = useState(globalThis.location.href);
  const port = usePorts((ports) => ports.shell);
  const view = useCurrentView();
  const moment = useWorld(({ model, playing, status }) => [status, model.inputs.length, !playing && model.position].join());
  useEffect(() => {
    let isCurrent = true;
    // If the worker has died, the previous link stays.
    port?.share().then(
      (address) => isCurrent && setLink(address),
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [port, view, moment]);
  return withoutEmbed(new URL(link)).href;
}

/** Takes the place of the top bar in an embed. */
export function EmbedBar(): React.JSX.Element {
  const { t } = useTranslation(['frame', 'shell']);
  return (
    <header className={styles['bar']}>
      <Wordmark name={t('shell:product')} />
      <Notices />
      <a className={styles['open']} href={useFullPageLink()} target="_blank" rel="noopener noreferrer" data-testid="open-full-page">
        <Icon name="share" />
        {t('frame:open')}
      </a>
    </header>
  );
}
