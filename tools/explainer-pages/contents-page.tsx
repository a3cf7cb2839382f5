// The Learn page without the progress. Its other tabs are links to the full page.
import { createInstance } from 'i18next';
import { I18nextProvider, useTranslation } from 'react-i18next';
import type { Outline } from '#app/explainers/outline.ts';
import { ALL_TEXTS } from '#app/i18n/all-texts.ts';
import { MENU_TABS, type MenuTab } from '#app/ui/actions/course-menu.ts';
import { OutlineContext, type OutlineLinks, useOutlineSetting } from '#app/ui/kit/outline/context.ts';
import { CorePath, Suggestions, WholeCourse } from '#app/ui/kit/outline/Course.tsx';
import { Document, type PageContext, pagePath } from './Document.tsx';

function Contents({ context: { root }, outline }: { readonly context: PageContext; readonly outline: Outline }): React.JSX.Element {
  const { t } = useTranslation('learn');
  const { language, links } = useOutlineSetting();
  const staticTabs: Partial<Record<MenuTab, string>> = { course: '#core', all: '#all', how: root + pagePath(language, 'how') };
  const firstTopics = outline.flatMap(({ topics }) => topics).slice(0, 1);

  return (
    <main className="contents">
      <nav className="contents-tabs" aria-label={t('title')}>
        {MENU_TABS.map((tab) => (
          <a key={tab} href={staticTabs[tab] ?? links.page({ learn: tab })}>
            {t(`tabs.${tab}`)}
          </a>
        ))}
      </nav>
      <div className="outline">
        <h1 className="outline-heading">{t('heading')}</h1>
        <p className="outline-summary">{t('summary')}</p>
        <Suggestions
          suggestions={firstTopics.map(({ id, question }) => ({
            kind: 'start',
            text: question[language],
            href: `${links.page({ explain: id })}#read`,
          }))}
        />
        <CorePath outline={outline} />
        <WholeCourse outline={outline} />
      </div>
    </main>
  );
}

export function contentsPage(context: PageContext, outline: Outline): React.JSX.Element {
  const { language, root } = context;
  const texts = createInstance();
  void texts.init({ resources: ALL_TEXTS, lng: language, initAsync: false, interpolation: { escapeValue: false } });

  const links: OutlineLinks = {
    page: (parameters) => `${root}?${new URLSearchParams({ ...parameters, lang: language }).toString()}`,
    explainer: (id, step) => root + pagePath(language, id) + (step === 'check' ? '#check' : ''),
    still: (id) => `${root}explain/${language}/${id}.svg`,
  };
  const { heading, summary } = ALL_TEXTS[language].learn;

  return (
    <Document context={context} title={heading} description={summary}>
      <I18nextProvider i18n={texts}>
        <OutlineContext value={{ language, links }}>
          <Contents context={context} outline={outline} />
        </OutlineContext>
      </I18nextProvider>
    </Document>
  );
}
