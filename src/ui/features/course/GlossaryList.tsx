import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { TERMS } from '../../../lessons/glossary/terms.ts';
import course from './Course.module.css';
import { usePreferences } from '../../kit/preferences.ts';
import styles from '../../kit/Glossary.module.css';

export function GlossaryList(): React.JSX.Element {
  const { t } = useTranslation('course');
  const language = usePreferences((state) => state.language);
  const [search, setSearch] = useState('');
  const shown = TERMS.filter(({ name, aliases }) => `${name}|${aliases}`.toLowerCase().includes(search.trim().toLowerCase()));
  return (
    <>
      <div className={course['row']}>
        <input
          type="search"
          className={course['field']}
          aria-label={t('findTerm')}
          placeholder={t('findTerm')}
          value={search}
          onChange={(event) => setSearch(event.target.value)}
        />
      </div>
      <p className={course['note']}>{shown.length > 0 ? t('glossaryHint') : t('nothingFound', { search })}</p>
      <dl className={styles['terms']} data-testid="glossary">
        {shown.map(({ name, definition }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{definition[language]}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
