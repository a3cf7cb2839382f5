// The recipes by group. It uses no store and no CSS module, so that the build can also write it into a static page.
import type { ReactNode } from 'react';
import { spansOf } from '#app/explainers/markup.ts';
import { RECIPE_GROUPS, type Recipe, docsAddressOf } from '#app/explainers/recipes/recipe.ts';
import { RECIPE_TEXTS } from '#app/explainers/recipes/texts.ts';
import type { Language } from '#app/i18n/index.ts';

interface RecipeListProps {
  readonly recipes: readonly Recipe[];
  readonly language: Language;
  readonly openId?: string | undefined;
  /** Renders Try it, as a button or a link. */
  readonly renderTry: (recipe: Recipe) => ReactNode;
  readonly renderExplainerLink: (id: NonNullable<Recipe['explainer']>) => ReactNode;
}

export const recipeElementId = (id: string): string => `recipe-${id}`;

function Answer({ markup }: { readonly markup: string }): React.JSX.Element {
  return <p>{spansOf(markup).map(({ type, text }, index) => (type === 'code' ? <code key={index}>{text}</code> : text))}</p>;
}

function Steps({ recipe: { files, commands } }: { readonly recipe: Recipe }): React.JSX.Element {
  return (
    <>
      {files.map(({ name, text }) => (
        <figure key={name}>
          <figcaption>{name}</figcaption>
          <pre>{text.trimEnd()}</pre>
        </figure>
      ))}
      {commands.length > 0 && (
        <pre className="recipe-commands">
          {commands.map(({ run }, index) => (
            <code key={index}>{`${run}\n`}</code>
          ))}
        </pre>
      )}
    </>
  );
}

function RecipeItem({ recipe, ...props }: RecipeListProps & { readonly recipe: Recipe }): React.JSX.Element {
  const { language, openId, renderTry, renderExplainerLink } = props;
  const texts = RECIPE_TEXTS[language];
  const { id, question, answer, isSimulated, explainer } = recipe;
  const needsContext = recipe.commands.some(({ run }) => run.includes('context CONTEXT'));
  const docs = docsAddressOf(recipe, texts.docsSite);
  return (
    <details id={recipeElementId(id)} open={id === openId} data-testid="recipe" data-id={id}>
      <summary>
        {question[language]} {!isSimulated && <span className="recipe-tag">{texts.notSimulated}</span>}
      </summary>
      <div className="recipe-body">
        <Answer markup={answer[language]} />
        <Steps recipe={recipe} />
        {needsContext && <Answer markup={texts.context} />}
        <p className="recipe-links">
          {isSimulated && renderTry(recipe)}
          <span>{isSimulated ? texts.tryHint : texts.onlyReal}</span>
          {explainer && renderExplainerLink(explainer)}
          <a href={docs} target="_blank" rel="noreferrer" data-testid="recipe-docs">
            {texts.docs}
          </a>
        </p>
      </div>
    </details>
  );
}

export function RecipeList(props: RecipeListProps): React.JSX.Element {
  const { recipes, language } = props;
  return (
    <div className="recipes" data-testid="recipes">
      {RECIPE_GROUPS.map((group) => (
        <section key={group}>
          <h2>{RECIPE_TEXTS[language].groups[group]}</h2>
          <div className="recipe-group">
            {recipes
              .filter((recipe) => recipe.group === group)
              .map((recipe) => (
                <RecipeItem key={recipe.id} {...props} recipe={recipe} />
              ))}
          </div>
        </section>
      ))}
    </div>
  );
}
