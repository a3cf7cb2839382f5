// Runs every recipe that offers Try it, and checks each command's exit code and declared output.
import { expect, test } from 'vitest';
import { fitCommand } from '#app/sheets/fit/fit.ts';
import { parseSheet } from '#app/sheets/read/parse.ts';
import { writeSheetFile } from '#app/sheets/writing.ts';
import { HeadlessTerminal } from '#app/terminal/headless.ts';
import { EXIT_CODE_INTERRUPTED, type ProgramOutput } from '#app/terminal/output.ts';
import { hostDriver } from '#server/host-driver.ts';
import { readRecipes } from '../../../../tools/recipe-files.ts';
import type { RecipeCommand } from './recipe.ts';
import { sheetOfRecipe } from './sheet.ts';

/** The headless terminal does not wait for an open shell or a port-forward, and reports it as interrupted. */
const hasFailed = ({ exitCode = 0 }: ProgramOutput): boolean => exitCode !== 0 && exitCode !== EXIT_CODE_INTERRUPTED;

async function check(terminal: HeadlessTerminal, { run, prints = '', fails = false }: RecipeCommand): Promise<void> {
  const { outputs, limit } = await terminal.run(run);
  const printed = outputs.map(({ stdout, stderr }) => stdout + stderr).join('');

  expect({ run, printed, limit, fails: outputs.some(hasFailed) }).toEqual({ run, printed, limit: undefined, fails });
  expect(printed).not.toMatch(/not simulated|does not simulate/);
  expect(printed).toMatch(new RegExp(prints));
}

test.each(readRecipes().filter(({ isSimulated }) => isSimulated))('$id', async (recipe) => {
  const { name, text } = sheetOfRecipe(recipe, 'en');
  const sheet = parseSheet(text, name);
  if (typeof sheet === 'string') throw new Error(sheet);

  const cluster = hostDriver();
  await cluster.open(recipe.config, undefined);
  const terminal = new HeadlessTerminal(cluster, recipe.config, [], () => Promise.resolve({ problem: 'A recipe downloads nothing.' }));
  const commands = [...recipe.setup.commands, ...recipe.commands];

  for (const step of sheet.steps) {
    if (step.kind === 'file') {
      writeSheetFile(step, terminal.directory);
      continue;
    }

    // The page fits a sheet's names and addresses to the cluster, which must leave a recipe as it is.
    const fitted = await fitCommand(sheet, step, { cluster, directory: terminal.directory, chosen: {}, isInShell: false });
    expect(fitted).toMatchObject({ text: commands[0]?.run, unfilled: [] });
    await check(terminal, commands.shift() ?? { run: fitted.text });
  }
  expect(commands).toEqual([]);
});
