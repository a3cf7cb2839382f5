// A page for development, at `?gallery`, that shows the diagram kit without a cluster. The production build leaves it out.
import { type CSSProperties, useState } from 'react';
import { LANGUAGES, type Language } from '#app/i18n/index.ts';
import { Segments } from '../../diagram/ViewHeader.tsx';
import { type Theme, setPreference, shownTheme, usePreferences } from '../../kit/preferences.ts';
import styles from './Gallery.module.css';
import { TEXTS } from './samples.ts';
import { Shapes } from './Shapes.tsx';
import { Specimens } from './Specimens.tsx';

const optionsOf = <const Id extends string>(ids: readonly Id[]): readonly { id: Id; label: string }[] =>
  ids.map((id) => ({ id, label: id }));

export function Gallery(): React.JSX.Element {
  const { theme, language } = usePreferences();
  const [width, setWidth] = useState(140);
  return (
    <main className={styles['page']} style={{ '--card-width': `${width}px` } as CSSProperties} data-testid="gallery">
      <header className={styles['settings']}>
        <h1>Diagram kit</h1>
        <Segments
          label="Theme"
          options={optionsOf(['light', 'dark'])}
          value={shownTheme(theme)}
          onChange={(id: Theme) => setPreference('theme', id)}
        />
        <Segments
          label="Language"
          options={optionsOf(LANGUAGES)}
          value={language}
          onChange={(id: Language) => setPreference('language', id)}
        />
        <label>
          Card width <input type="range" min={100} max={400} value={width} onChange={({ target }) => setWidth(Number(target.value))} />
        </label>
      </header>
      <Shapes />
      {Object.entries(TEXTS).map(([title, texts]) => (
        <section key={title} className={styles['column']} aria-label={`With ${title} texts`}>
          <Specimens {...texts} />
        </section>
      ))}
    </main>
  );
}
