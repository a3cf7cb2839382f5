import i18next from 'i18next';
import { Tabs } from 'radix-ui';
import { useTranslation } from 'react-i18next';
import en from '../../../i18n/en/dashboard.ts';
import { ScopePickers } from './Connection.tsx';
import styles from './Dashboard.module.css';
import { lazyComponent } from '../../kit/lazy.tsx';
import { SECTION_IDS, type SectionId, showSection, useViews } from '../../../state/views.ts';

const SECTIONS: Readonly<Record<SectionId, React.ComponentType>> = {
  resources: lazyComponent(async () => (await import('./Resources.tsx')).Resources),
  monitoring: lazyComponent(async () => (await import('./Monitoring.tsx')).Monitoring),
  logs: lazyComponent(async () => (await import('./logs/LogsSection.tsx')).LogsSection),
};

i18next.addResourceBundle('en', 'dashboard', en);

export function DashboardView(): React.JSX.Element {
  const { t } = useTranslation('dashboard');
  const section = useViews((state) => state.section);
  const Section = SECTIONS[section];
  return (
    <Tabs.Root className={styles['view']} value={section} onValueChange={(id) => showSection(id as SectionId)} data-testid="dashboard">
      <div className={styles['header']}>
        <Tabs.List className={styles['sections']} aria-label={t('sections')}>
          {SECTION_IDS.map((id) => (
            <Tabs.Trigger key={id} value={id} className={styles['section']} data-testid={`dashboard-section-${id}`}>
              {t(`section.${id}`)}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
        {(section === 'resources' || section === 'monitoring') && <ScopePickers />}
      </div>
      <Tabs.Content value={section} className={styles['content']}>
        <Section />
      </Tabs.Content>
    </Tabs.Root>
  );
}
