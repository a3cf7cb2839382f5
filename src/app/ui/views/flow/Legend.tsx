import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { podLook } from '#app/scenes/diagram/pods.ts';
import { Shape } from '../../diagram/shapes/Shape.tsx';
import { IconButton } from '../../kit/Button.tsx';
import { PHASES } from '../../kit/phases.ts';
import { isTyping, listShortcuts } from '../../kit/shortcuts.ts';
import { PhaseGlyph } from '../../kit/PhaseGlyph.tsx';
import styles from './Legend.module.css';

const MARKS = ['input', 'arrival', 'watch', 'milestone', 'node', 'refused', 'chain'] as const;
listShortcuts([{ group: 'page', keys: ['L'], text: 'legend' }]);

const KINDS = ['write', 'watch', 'read', 'node'] as const;
const SHAPES = [
  'record',
  'service',
  'ingress',
  'policy',
  'volume',
  'claim',
  'configMap',
  'secret',
  'identity',
  'permission',
  'binding',
] as const;

function ShapeLists(): React.JSX.Element {
  const { t } = useTranslation(['stage', 'phases']);
  return (
    <>
      <ul aria-label={t('legend.heading.pods')} data-identity={0}>
        {PHASES.map((phase) => (
          <li key={phase}>
            <Shape kind="pod" className={styles['shape']} look={podLook(phase, false)} />
            <PhaseGlyph phase={phase} size={10} decorative />
            {t(`phases:${phase}`)}
          </li>
        ))}
      </ul>
      <ul aria-label={t('legend.heading.kinds')} className={styles['kinds']} data-identity={0}>
        <li>
          <Shape kind="pod" className={styles['shape']} version={1} />
          {t('legend.shape.version')}
        </li>
        {SHAPES.map((kind) => (
          <li key={kind}>
            <Shape kind={kind} className={styles['shape']} />
            {t(`legend.shape.${kind}`)}
          </li>
        ))}
      </ul>
    </>
  );
}

/** Explains the symbols. L toggles the legend and Esc closes it. */
export function Legend({ Place }: { readonly Place: React.ComponentType<{ readonly children: React.ReactNode }> }): React.JSX.Element {
  const { t } = useTranslation('stage');
  const [open, setOpen] = useState(false);
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.key === 'Escape') setOpen(false);
      if (!isTyping(event.target) && !event.ctrlKey && !event.metaKey && !event.altKey && event.key.toLowerCase() === 'l')
        setOpen((value) => !value);
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
  return (
    <>
      <Place>
        <IconButton
          small
          icon="help"
          label={t('legend.title')}
          aria-expanded={open}
          aria-keyshortcuts="L"
          onClick={() => setOpen(!open)}
          data-testid="legend-toggle"
        />
      </Place>
      {open && (
        <div className={styles['body']} data-no-export>
          <ul aria-label={t('legend.heading.messages')}>
            {KINDS.map((kind) => (
              <li key={kind}>
                <span className={styles['sample']} data-kind={kind} aria-hidden="true" />
                {t(`legend.${kind}`)}
              </li>
            ))}
            <li>
              <span className={styles['sample']} data-kind="refused" aria-hidden="true" />
              {t('legend.refused')}
            </li>
          </ul>
          <ul aria-label={t('legend.heading.timeline')}>
            {MARKS.map((mark) => (
              <li key={mark}>
                <span className={styles['lane']} data-mark={mark} aria-hidden="true" />
                {t(`legend.mark.${mark}`)}
              </li>
            ))}
          </ul>
          <ShapeLists />
          <p>{t('legend.colours')}</p>
        </div>
      )}
    </>
  );
}
