import '../../kit/texts/sharing.ts';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { EMBED_PANELS, embedPanelsOf, embedSnippet } from '#app/state/embed.ts';
import styles from '../../kit/ShareSection.module.css';
import { CopyButton } from '../../kit/CopyButton.tsx';

/** The HTML that embeds a share link, with a choice of panels. */
export function EmbedSection({ link }: { readonly link: string }): React.JSX.Element {
  const { t } = useTranslation('sharing');
  const [panels, setPanels] = useState(() => embedPanelsOf(new URL(link).search));
  const snippet = embedSnippet(link, panels, t('embed.frameTitle'));
  return (
    <section className={styles['section']}>
      <h3>{t('embed.title')}</h3>
      <p className={styles['note']}>{t('embed.explain')}</p>
      <div className={styles['choices']} role="group" aria-label={t('embed.also')}>
        {t('embed.also')}
        {EMBED_PANELS.map((panel) => (
          <label key={panel}>
            <input
              type="checkbox"
              checked={panels.includes(panel)}
              data-testid={`embed-${panel}`}
              onChange={({ target }) => setPanels(EMBED_PANELS.filter((each) => (each === panel ? target.checked : panels.includes(each))))}
            />
            {t(`embed.panel.${panel}`)}
          </label>
        ))}
      </div>
      <div className={styles['line']}>
        <input
          className={styles['address']}
          aria-label={t('embed.snippet')}
          data-testid="embed-snippet"
          readOnly
          value={snippet}
          onFocus={(event) => event.target.select()}
        />
        <CopyButton text={snippet} label={t('embed.copy')} />
      </div>
    </section>
  );
}
