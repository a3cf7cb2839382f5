// The parts that all static pages have.
import type { ReactNode } from 'react';
import { ALL_TEXTS } from '#app/i18n/all-texts.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { LANGUAGES, type Language } from '#app/i18n/index.ts';
import { LANGUAGE_NAMES } from '#app/i18n/language-names.ts';
import { STATIC_STYLES_ID } from '#app/ui/app/first-styles.ts';
import type { ArticleTexts } from '#app/ui/features/explainers/Article.tsx';
import { STATIC_PAGE_SCRIPT } from './inline-script.ts';

export const TEXTS: Readonly<Record<Language, ArticleTexts>> = inEachLanguage((language) => ALL_TEXTS[language].explainer);

/** Open Graph names a language with its region, such as `en_US`. */
function localeOf(language: Language): string {
  const likely = new Intl.Locale(language).maximize();
  return `${likely.language}_${likely.region}`;
}

export interface PageContext {
  readonly language: Language;
  /** The way from the page to the site's folder, such as `../../`. */
  readonly root: string;
  readonly styles: string;
}

/** The picture of a link to the page. Its path counts from the site's folder. */
export interface Preview {
  readonly path: string;
  readonly description: string;
}

interface DocumentProps {
  readonly context: PageContext;
  readonly explainerId?: string;
  /** The name of the page's file, by default the explainer's id. A contents page has none. */
  readonly name?: string | undefined;
  readonly title: string;
  readonly description: string;
  /** Without one, a link shows the site's own. */
  readonly preview?: Preview | undefined;
  readonly head?: ReactNode;
  readonly children: ReactNode;
}

export const pagePath = (language: Language, name = 'index'): string => `explain/${language}/${name}.html`;

function Bar({ context: { language, root }, name }: Pick<DocumentProps, 'context' | 'name'>): React.JSX.Element {
  return (
    <header className="bar">
      <a href={`${root}?lang=${language}`}>
        <b>Wheelhouse</b>
      </a>
      {name && <a href={root + pagePath(language)}>{TEXTS[language].allQuestions}</a>}
      {LANGUAGES.filter((other) => other !== language).map((other) => (
        <a key={other} className="actions" lang={other} href={root + pagePath(other, name)}>
          {LANGUAGE_NAMES[other].name}
        </a>
      ))}
    </header>
  );
}

export function Document(props: DocumentProps): React.JSX.Element {
  const { context, explainerId, name = explainerId, title, description, preview, head, children } = props;
  const { language, root, styles } = context;
  return (
    <html lang={language} data-explainer={explainerId}>
      <head>
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>{`${title} · Wheelhouse`}</title>
        <meta name="description" content={description} />
        <meta property="og:type" content={explainerId ? 'article' : 'website'} />
        <meta property="og:site_name" content="Wheelhouse" />
        <meta property="og:locale" content={localeOf(language)} />
        <meta property="og:title" content={title} />
        <meta property="og:description" content={description} />
        <meta property="og:image" content={root + (preview?.path ?? 'preview.jpg')} />
        {preview && <meta property="og:image:alt" content={preview.description} />}
        <meta name="twitter:card" content="summary_large_image" />
        {LANGUAGES.map((each) => (
          <link key={each} rel="alternate" hrefLang={each} href={root + pagePath(each, name)} />
        ))}
        <link rel="icon" href={`${root}favicon.svg`} type="image/svg+xml" />
        <script>{STATIC_PAGE_SCRIPT}</script>
        {head}
        <style id={STATIC_STYLES_ID}>{styles}</style>
      </head>
      <body>
        {explainerId && (
          <p id="not-loaded" role="alert" hidden>
            {TEXTS[language].failed}
          </p>
        )}
        <div id="root">
          <div className="page">
            <Bar context={context} name={name} />
            {children}
          </div>
        </div>
      </body>
    </html>
  );
}
