// The tasks of the worker for projects. Everything that reads a student's files runs here, so that the page can end it at any time.
import type { FileText, SavedSession } from '#protocol/index.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import type { PickedFile } from '#app/project/open/list-files.ts';
import { readText } from '#app/state/read-text.ts';
import { fileOfBlob } from '#app/state/zip.ts';
import { backgroundCluster } from '#app/lessons/background.ts';
import { applyProject } from '#app/project/apply.ts';
import type { Project, ProjectProblem } from '#app/project/project.ts';
import { ATTEMPT_MAX_MB } from '#app/lessons/homework/attempt.ts';
import { messagesIn } from '../hand-in.ts';
import { MB, type Refusal, RefusedError } from '../limits.ts';
import { ProjectMarker } from './marker.ts';
import type { ProjectEntry, ProjectMarks } from './marks.ts';
import { type Submission, readExport } from '../exports/read-export.ts';
import { type OpenedSubmission, openSubmission } from './open-submission.ts';
import type { Rubric } from './rubric.ts';
import { type PackedProject, packProject } from './pack.ts';

let submissions: readonly Submission[] = [];
let marker: ProjectMarker | undefined;

/** Makes a file of each hand-in in a text that has several, as pasted text may. */
async function splitMessages(picked: readonly PickedFile[]): Promise<readonly PickedFile[]> {
  const [only, another] = picked;
  const decoded = only && !another ? await readText(only.blob, ATTEMPT_MAX_MB * MB) : undefined;
  const messages = typeof decoded === 'object' ? messagesIn(decoded.text) : [];
  return messages.length > 1
    ? messages.map((text, index) => ({ path: `${only?.path} (${index + 1}).txt`, blob: new Blob([text]) }))
    : picked;
}

const TASKS = {
  /** Lists the students of an export, without unpacking their files. */
  async list(picked: readonly PickedFile[]): Promise<readonly ProjectEntry[] | Refusal> {
    try {
      submissions = await readExport((await splitMessages(picked)).map(({ path, blob }) => fileOfBlob(path, blob)));
      return submissions.map(({ key, name, number, canvasId }) => ({ key, name, number, canvasId }));
    } catch (error) {
      if (error instanceof RefusedError) return error.code;
      throw error;
    }
  },

  /** Unpacks one of the students that were listed last. */
  async open(index: number): Promise<OpenedSubmission | 'unreadable'> {
    const submission = submissions[index];
    return submission ? openSubmission(submission) : 'unreadable';
  },

  async pack({
    files,
    hasSecretValues,
  }: {
    readonly files: readonly FileText[];
    readonly hasSecretValues: boolean;
  }): Promise<PackedProject> {
    const driver = backgroundCluster();
    try {
      return await packProject(files, hasSecretValues, driver);
    } finally {
      driver.close();
    }
  },

  /** A worker serves one rubric. */
  mark({ rubric, project }: { readonly rubric: Rubric; readonly project: Project }): Promise<ProjectMarks | ProjectProblem> {
    marker ??= new ProjectMarker(rubric, backgroundCluster);
    return marker.mark(project);
  },

  /** Returns the cluster on which a project's marks are based, or an empty one if there is none. */
  async apply(project: Project | undefined): Promise<SavedSession> {
    const driver = backgroundCluster();
    try {
      const isApplied = project !== undefined && typeof (await applyProject(project, driver)) === 'object';
      if (!isApplied) await driver.open(DEFAULT_CONFIG, undefined);
      return await driver.save();
    } finally {
      driver.close();
    }
  },
};

export type ProjectTasks = typeof TASKS;

self.addEventListener('message', ({ data: { task, argument } }: MessageEvent<{ task: keyof ProjectTasks; argument: never }>) => {
  TASKS[task](argument).then(
    (result) => self.postMessage({ result }),
    () => self.postMessage('notSimulated'),
  );
});
