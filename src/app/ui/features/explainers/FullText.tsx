// An explainer's choices and question with nothing left to click, for paper and for a page without scripts. The build renders them too.
import type { Paragraph, Quiz } from '#app/explainers/explainer.ts';
import type { Language } from '#app/i18n/index.ts';
import { type ArticleTexts, DecidingLines, Prose } from './Article.tsx';

const letterOf = (index: number): string => String.fromCharCode('A'.charCodeAt(0) + index);

export function AllBranches({ paragraph, language }: { readonly paragraph: Paragraph; readonly language: Language }): React.ReactNode {
  const { branches } = paragraph;
  const hasChoice = branches.length > 1;
  return (
    <div className="explainer-full explainer-branches">
      {branches.map((branch, index) => (
        <div key={index}>
          <p>
            {hasChoice && <b>{branch.label?.[language]} </b>}
            <Prose markup={branch.says[language]} />
          </p>
          <DecidingLines branch={branch} />
        </div>
      ))}
    </div>
  );
}

interface AnsweredQuizProps {
  readonly quiz: Quiz;
  readonly language: Language;
  readonly texts: ArticleTexts;
}

export function AnsweredQuiz({ quiz, language, texts }: AnsweredQuizProps): React.JSX.Element {
  return (
    <div className="explainer-full">
      <p>
        <Prose markup={quiz.ask[language]} />
      </p>
      {quiz.options.map(({ text }, index) => (
        <p key={index}>
          <b>{letterOf(index)}.</b> <Prose markup={text[language]} />
        </p>
      ))}
      <div className="explainer-answers">
        <h3>{texts.answer}</h3>
        {quiz.options.map(({ right, because }, index) => (
          <p key={index}>
            <b>{`${letterOf(index)}. ${right ? texts.correct : texts.incorrect}`}</b> <Prose markup={because[language]} />
          </p>
        ))}
      </div>
    </div>
  );
}
