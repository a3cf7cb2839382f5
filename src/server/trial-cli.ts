// `wheelhouse trial PATH`: applies a project and plays its trials, without a browser.
import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { projectProblemText } from '#app/marking/projects/words.ts';
import { openProject } from '#app/project/open/open.ts';
import { PROJECT_LIMITS } from '#app/project/project.ts';
import { withinLimits } from '#app/project/time-limit.ts';
import { hasFailed, tryProject } from './try-project.ts';
import { isAvoidable } from '#protocol/trials.ts';
import { LANG_USAGE } from './cli-language.ts';
import { type Output, textsFor, writeLines } from './cli-texts.ts';
import { timedDriver } from './mark-support.ts';
import { projectFilesAt } from './project-files.ts';
import { trialJson, trialLines } from './trial-output.ts';
import { UsageError } from './users.ts';

const USAGE = `Usage: wheelhouse trial [OPTIONS] PATH

Applies a project in a simulated cluster of three nodes. Then it deletes pods, updates workloads, drains and
loses nodes and adds load, each in a copy of the cluster, and prints the findings and the results.
PATH is a folder, a ZIP archive, a chart or a YAML file. None of the project's code runs.
  --fail-on avoidable   ignore harm that no manifest could avoid, and fail if no failure was simulated
  --json                print the results as JSON, one entry for each simulated failure
  ${LANG_USAGE}       the language of the sentences

It takes up to ${PROJECT_LIMITS.objects} objects and ${PROJECT_LIMITS.pods} pods.
Exits with 1 for a problem or a failure that the project does not survive, 2 for input that cannot be read, and otherwise 0.`;

const OPTIONS = {
  help: { type: 'boolean', short: 'h' },
  json: { type: 'boolean' },
  lang: { type: 'string' },
  'fail-on': { type: 'string' },
} as const;

/** Returns the exit code. */
export async function runTrials(args: string[], stdout: Output = process.stdout, stderr: Output = process.stderr): Promise<number> {
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: OPTIONS });
  if (values.help) {
    stdout.write(`${USAGE}\n`);
    return 0;
  }
  const texts = await textsFor(values.lang);
  const failOn = values['fail-on'];
  if (failOn !== undefined && failOn !== 'avoidable') throw new UsageError(`--fail-on takes only "avoidable", not "${failOn}"`);

  const [path, another] = positionals;
  if (!path || another !== undefined) throw new UsageError('expected one folder, ZIP archive, chart or YAML file: wheelhouse trial PATH');
  if (!existsSync(path)) throw new UsageError(`${path}: no such file or folder in ${process.cwd()}`);

  const project = await openProject(projectFilesAt(path));
  const driver = timedDriver(PROJECT_LIMITS.seconds);
  const tried = typeof project === 'string' ? project : await withinLimits(() => tryProject(project, driver));
  driver.close();
  if (typeof tried === 'string') {
    writeLines(stderr, [`${path}: ${projectProblemText(tried, texts.projects)}`]);
    return 2;
  }

  if (values.json) stdout.write(`${JSON.stringify(trialJson(tried, texts), undefined, 2)}\n`);
  else writeLines(stdout, trialLines(tried, texts));
  if (failOn === undefined) return hasFailed(tried) ? 1 : 0;

  const wereRun = tried.plan.obstacle === undefined;
  return wereRun && !hasFailed({ ...tried, reports: tried.reports.filter(isAvoidable) }) ? 0 : 1;
}
