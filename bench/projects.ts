// Measures marking a class's own projects with the default rubric, as `wheelhouse mark --projects` does.
import { ProjectMarker } from '#app/marking/projects/marker.ts';
import { projectScore } from '#app/marking/projects/marks.ts';
import { readExport } from '#app/marking/exports/read-export.ts';
import { openSubmission } from '#app/marking/projects/open-submission.ts';
import { DEFAULT_RUBRIC } from '#app/marking/projects/rubric.ts';
import { fileOfBlob } from '#app/state/zip.ts';
import { projectsExport } from '#testing/project-class.ts';
import type { Benchmark, Reading } from './lib.ts';

const FEW = 6;
const MANY = 60;

interface Cost {
  readonly cpuSecondsEach: number;
  /** The peak of this process so far. */
  readonly memoryKiB: number;
}

async function mark(students: number): Promise<Cost> {
  const { timedDriver } = await import('#server/mark-support.ts');
  const archive = fileOfBlob('export.zip', new Blob([new Uint8Array(projectsExport(students))]));
  const marker = new ProjectMarker(DEFAULT_RUBRIC, timedDriver);
  const start = process.cpuUsage();

  let full = 0;
  for (const submission of await readExport([archive])) {
    const { project } = await openSubmission(submission);
    const { total, undecided, outOf } = projectScore(DEFAULT_RUBRIC, { result: project && (await marker.mark(project)) });
    if (undecided > 0) throw new Error(`the project of ${submission.name} was not marked whole`);
    full += Number(total === outOf);
  }
  if (full !== students / 3) throw new Error(`${full} of ${students} projects got full marks`);

  const { user, system } = process.cpuUsage(start);
  return { cpuSecondsEach: (user + system) / 1e6 / students, memoryKiB: process.resourceUsage().maxRSS };
}

async function run(): Promise<Reading> {
  // The first class pays for compiling the code, which would flatter the large one.
  const { memoryKiB } = await mark(FEW);
  const few = await mark(FEW);
  const many = await mark(MANY);
  const ratio = { unit: '×', better: 'lower' } as const;
  return {
    value: many.cpuSecondsEach,
    further: [
      { ...ratio, name: 'projects: CPU per project, marking 60 against 6', limit: 1.2, value: many.cpuSecondsEach / few.cpuSecondsEach },
      { ...ratio, name: 'projects: peak memory, marking 60 against 6', limit: 1.5, value: many.memoryKiB / memoryKiB },
    ],
  };
}

export const benchmarks: readonly Benchmark[] = [
  { name: 'projects: CPU to mark one of 60', unit: 's', better: 'lower', timeoutMs: 1_800_000, run },
];
