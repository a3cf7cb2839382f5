// The static page of an explainer. Disabled buttons hold the places of the reading page's, so that no text moves when that takes over.
import type { Explainer, Paragraph } from '#app/explainers/explainer.ts';
import { type KnobSet, startValues } from '#app/explainers/knobs/knob.ts';
import { plainText } from '#app/explainers/markup.ts';
import { ALL_TEXTS } from '#app/i18n/all-texts.ts';
import type { Language } from '#app/i18n/index.ts';
import { inEachLanguage } from '#app/i18n/in-each-language.ts';
import { FIRST_STYLES_ID } from '#app/ui/app/first-styles.ts';
import { Article, DecidingLines, Prose } from '#app/ui/features/explainers/Article.tsx';
import { AllBranches, AnsweredQuiz } from '#app/ui/features/explainers/FullText.tsx';
import { KnobLines } from '#app/ui/features/explainers/KnobLines.tsx';
import { KnobControls, type KnobTexts } from '#app/ui/kit/knobs/KnobControls.tsx';
import { KnobOutcome } from '#app/ui/kit/knobs/KnobOutcome.tsx';
import { Document, type PageContext, TEXTS } from './Document.tsx';
import { previewOf, still } from './still.tsx';

const KNOB_TEXTS: Readonly<Record<Language, KnobTexts>> = inEachLanguage((language) => ALL_TEXTS[language].knobs);

/** The files with which the picture starts, relative to the site's folder. */
export interface PageAssets {
  readonly entry: string;
  readonly scripts: readonly string[];
  readonly firstStyles: string;
  readonly otherStyles: readonly string[];
  /** The `@font-face` rules of the basic fonts, as index.html has them. */
  readonly fontRules: string;
}

function assetTags(root: string, id: string, assets: PageAssets): React.JSX.Element {
  return (
    <>
      <style>{assets.fontRules.replaceAll('url(./', `url(${root}`)}</style>
      <script type="module" crossOrigin="" src={root + assets.entry} />
      {[assets.entry, ...assets.scripts].map((file) => (
        <link key={file} rel="modulepreload" crossOrigin="" href={root + file} />
      ))}
      <link id={FIRST_STYLES_ID} rel="preload" as="style" crossOrigin="" href={root + assets.firstStyles} />
      {assets.otherStyles.map((file) => (
        <link key={file} rel="preload" as="style" crossOrigin="" href={root + file} />
      ))}
      <link rel="preload" as="fetch" crossOrigin="" href={`${root}explain/${id}.json`} />
    </>
  );
}

function knobDetails(knobSet: KnobSet, says: string, language: Language): React.JSX.Element {
  const texts = KNOB_TEXTS[language];
  const values = startValues(knobSet.knobs);
  return (
    <>
      <KnobControls knobs={knobSet.knobs} values={values} language={language} texts={texts} />
      <KnobOutcome {...{ knobSet, language, texts }} placeholder={says} renderProse={(markup) => <Prose markup={markup} />}>
        <KnobLines knobSet={knobSet} values={values} />
      </KnobOutcome>
    </>
  );
}

function details(paragraph: Paragraph, language: Language): React.JSX.Element {
  const { branches, knobSet } = paragraph;
  const hasChoice = branches.length > 1;
  return (
    <>
      {hasChoice && (
        <div className="choices">
          <b>{TEXTS[language].tryIt}</b>
          {branches.map(({ label }, index) => (
            <button key={index} type="button" disabled>
              {label?.[language]}
            </button>
          ))}
        </div>
      )}
      {knobSet ? knobDetails(knobSet, branches[0].says[language], language) : <DecidingLines branch={branches[0]} />}
      {hasChoice && (
        <p className="result">
          <Prose markup={branches[0].says[language]} />
        </p>
      )}
      <AllBranches paragraph={paragraph} language={language} />
    </>
  );
}

function question({ quiz }: Explainer, language: Language): React.JSX.Element {
  return (
    <>
      <div className="quiz">
        <p>
          <Prose markup={quiz.ask[language]} />
        </p>
        {quiz.options.map(({ text }, index) => (
          <button key={index} type="button" className="option" disabled>
            <Prose markup={text[language]} />
          </button>
        ))}
        <p />
      </div>
      <AnsweredQuiz quiz={quiz} language={language} texts={TEXTS[language]} />
    </>
  );
}

export function explainerPage(context: PageContext, explainer: Explainer, assets: PageAssets): React.JSX.Element {
  const { language, root } = context;
  const texts = TEXTS[language];
  return (
    <Document
      context={context}
      explainerId={explainer.id}
      title={explainer.question[language]}
      description={plainText(explainer.answer[language])}
      preview={previewOf(explainer, language)}
      head={assetTags(root, explainer.id, assets)}
    >
      <main className="columns">
        <div className="column">
          <section id="explainer-text" className="text" aria-label={texts.text}>
            <Article
              explainer={explainer}
              language={language}
              texts={texts}
              step="question"
              renderDetails={(paragraph) => details(paragraph, language)}
              quiz={question(explainer, language)}
              hrefOf={(kind, id) => (kind === 'explain' ? `${id}.html` : `${root}?lesson=${id}&lang=${language}`)}
            />
          </section>
          <div className="stepper" />
        </div>
        <div id="panel-stage" className="figure">
          <div className="stage">{still(explainer, language)}</div>
          <p className="controls">{texts.starting}</p>
        </div>
      </main>
    </Document>
  );
}
