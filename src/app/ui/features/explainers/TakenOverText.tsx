// The paragraph at which a reader took over an explainer's cluster, above the full page.
import '../../kit/texts/explainer.ts';
import { useCallback, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { EXPLAINER_IDS } from '#app/explainers/contents.ts';
import { paragraphsOf } from '#app/explainers/explainer.ts';
import { loadOwnExplainer } from '#app/explainers/load-own.ts';
import { plainText } from '#app/explainers/markup.ts';
import { editAddress } from '#app/state/address.ts';
import { KNOB_PARAMETER_PREFIX, type ParagraphAddress, TAKEN_OVER_PARAMETER, explainerAddress } from '#app/state/reading.ts';
import { IconButton } from '../../kit/Button.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import { useResolved } from '../../kit/useResolved.ts';
import styles from './TakenOverText.module.css';

/** The knobs' values have come along in the address, and go back with it. */
function addressBack({ id, stop }: ParagraphAddress): URL {
  const address = explainerAddress(id, stop);
  for (const [name, value] of new URLSearchParams(globalThis.location.search))
    if (name.startsWith(KNOB_PARAMETER_PREFIX)) address.searchParams.set(name, value);
  return address;
}

export function TakenOverText({ id, stop }: ParagraphAddress): React.ReactNode {
  const { t } = useTranslation('explainer');
  const language = usePreferences((state) => state.language);
  const explainer = useResolved(
    useCallback(async () => (EXPLAINER_IDS.includes(id) ? loadOwnExplainer(id, language) : undefined), [id, language]),
  );
  // The paragraph belongs to the cluster that came with it, and an explainer that is opened later changes the address.
  const [isClosed, setClosed] = useState(() => !new URLSearchParams(globalThis.location.search).has(TAKEN_OVER_PARAMETER));

  const paragraph = explainer && paragraphsOf(explainer)[stop - 1];
  if (!paragraph || isClosed) return undefined;

  function close(): void {
    setClosed(true);
    editAddress(({ searchParams }) => searchParams.delete(TAKEN_OVER_PARAMETER));
  }

  return (
    <section className={styles['strip']} aria-label={t('text')} data-testid="taken-over-text">
      <p>
        <b>{paragraph.name[language]}</b> {plainText(paragraph.text[language])}{' '}
        <a href={addressBack({ id, stop }).href}>{t('backToText')}</a>
      </p>
      <IconButton icon="close" label={t('closeText')} onClick={close} />
    </section>
  );
}
