import { expect, test } from 'vitest';
import { LANGUAGES } from '#app/i18n/index.ts';
import { parseSheet } from '#app/sheets/read/parse.ts';
import { readRecipes } from '../../../../tools/recipe-files.ts';
import { compileRecipes } from './compile.ts';
import { RECIPE_GROUPS } from './recipe.ts';
import { sheetOfRecipe } from './sheet.ts';

const RECIPES = readRecipes();

const sentenceCount = (markup: string): number => markup.replaceAll(/`[^`]*`/g, 'code').match(/[.?](?= |$)|[。？]/g)?.length ?? 0;

test('ids and questions are unique, and every group has recipes', () => {
  const names = RECIPES.flatMap(({ id, question }) => [id, question.en, question['zh-CN']]);

  expect(names).toEqual([...new Set(names)]);
  expect([...new Set(RECIPES.map(({ group }) => group))]).toEqual(RECIPE_GROUPS);
});

test.each(RECIPES)('$id has a short answer in both languages, commands and a link', (recipe) => {
  const { question, answer, wordings, commands, docs, isSimulated } = recipe;

  for (const language of LANGUAGES) {
    expect([2, 3]).toContain(sentenceCount(answer[language]));
    expect(sentenceCount(question[language])).toBe(1);
    expect(wordings[language]).not.toEqual([]);
  }
  expect(answer.en).not.toMatch(/\p{Script=Han}/u);
  expect(answer['zh-CN']).toMatch(/\p{Script=Han}/u);
  expect(docs).toMatch(/^(?:\/docs\/[\w/-]+\/(?:#[a-z-]+)?|https:\/\/[\w./-]+)$/);

  // Only a recipe that is run can declare a result, and it must.
  expect(commands).not.toEqual([]);
  expect(commands.some(({ prints }) => prints !== undefined)).toBe(isSimulated);
});

test.each(RECIPES.filter(({ isSimulated }) => isSimulated))('the sheet of $id has exactly its files and commands', (recipe) => {
  const written = [recipe.setup, recipe].flatMap(({ files, commands }) => [...files, ...commands.map(({ run }) => ({ text: run }))]);

  for (const language of LANGUAGES) {
    const { name, text } = sheetOfRecipe(recipe, language);
    expect(parseSheet(text, name)).toMatchObject({ steps: written });
  }
});

test('a command for a real cluster names its context', () => {
  const commands = RECIPES.filter(({ isSimulated }) => !isSimulated)
    .flatMap((recipe) => recipe.commands.flatMap(({ run }) => run.split(' | ')))
    .filter((command) => /^(?:kubectl|helm|velero) /.test(command));

  expect(commands.length).toBeGreaterThan(20);
  expect(commands.filter((command) => !/^(?:kubectl --context|helm --kube-context|velero --kubecontext) /.test(command))).toEqual([]);
});

test('a mistake in a file is reported with its place', () => {
  expect(() => compileRecipes('tls', '- { id: first, explainer: nothing }')).toThrow(/tls\.yaml[^]*at \[0\]\.explainer/);
});
