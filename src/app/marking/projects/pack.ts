// Packs a student's project for a hand-in: the files that its plans read, and the facts of its images.
import type { CommandLine, FileText } from '#protocol/index.ts';
import { plansOf } from '#app/project/apply.ts';
import { readProject } from '#app/project/images/read-project.ts';
import { isChoicesFile } from '#app/project/plan/choices.ts';
import { guideExcerpts } from '#app/project/plan/guide-excerpts.ts';
import type { Plan } from '#app/project/plan/plan.ts';
import { isSecretExample } from '#app/project/plan/settings-steps.ts';
import { applying } from '#app/project/plan/steps.ts';
import type { Project } from '#app/project/project.ts';
import { commandsForAll } from '#app/sharing/file-uses.ts';
import { Filter, type Report } from '#app/sharing/filter.ts';
import type { ClusterDriver } from '#app/state/driver.ts';

export interface PackedProject {
  readonly project: Project;
  readonly report: Report;
}

function commandsOfPlan({ before, parts, after, operatorFiles }: Plan): readonly CommandLine[] {
  return [...[...before, ...parts, ...after].map(({ command }) => command), ...operatorFiles.map(applying)];
}

/** Describes plans by what they deploy and pass over, without their values. */
function outlineOf(plans: readonly Plan[]): string {
  const outlines = plans.map(({ before, parts, after, skipped }) => [
    [...before, ...after].map(({ id, replaces }) => [id, replaces]),
    parts.map(({ namespace, manifests }) => [namespace, manifests.map(({ name }) => name)]),
    skipped,
  ]);
  return JSON.stringify(outlines);
}

/** Packs the files that `planned` reads. Of a README or a script, only the commands that a plan reads go. */
export function packFiles(all: readonly FileText[], hasSecretValues: boolean, planned = commandsForAll(all)): PackedProject {
  const excerpts = guideExcerpts(all);
  const files = all.map(({ name, text }) => excerpts.find((excerpt) => excerpt.name === name) ?? { name, text });
  const isBrought = (file: FileText): boolean => excerpts.includes(file) || isChoicesFile(file.name) || isSecretExample(file);

  const facts = readProject(all);
  const { report, ...packed } = new Filter({ files, planned, isBrought, extra: facts }, { hasSecretValues, hasOtherFiles: false }).result();
  const hasStandIns = !hasSecretValues && report.secretNames.length > 0;
  return { project: { files: packed.files, imageFacts: packed.extra as typeof facts, ...(hasStandIns && { hasStandIns }) }, report };
}

/** Leaves out the variants that no plan deploys, unless the plans are different without them. */
export async function packProject(files: readonly FileText[], hasSecretValues: boolean, driver: ClusterDriver): Promise<PackedProject> {
  const plans = await plansOf({ files }, driver);
  const planned = plans.flatMap(commandsOfPlan);
  const packed = packFiles(files, hasSecretValues, planned);

  const hasSamePlans = outlineOf(await plansOf(packed.project, driver)) === outlineOf(plans);
  return hasSamePlans ? packed : packFiles(files, hasSecretValues, [...planned, ...commandsForAll(files)]);
}
