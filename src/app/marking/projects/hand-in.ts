// The file in which a student hands in their own project. docs/formats.md lists its versions.
import { isObject } from '#lib/base/is-object.ts';
import type { FactsByImage, SourceLine } from '#lib/calls/image-facts.ts';
import { projectOf } from '#app/project/paths.ts';
import { checkFiles } from '#app/state/files/saved-files.ts';
import { areImageFacts } from '#app/state/saved-facts.ts';
import type { Project } from '#app/project/project.ts';
import { HAND_IN_FORMAT } from '#app/lessons/homework/attempt.ts';
import { filesInText } from '../hand-in.ts';
import { cleanName, cleanNumber, formatOf, parseJson } from '#app/lessons/homework/text.ts';
import { type ProjectAssignment, checkProjectAssignment } from './rubric.ts';
import type { SeenMarks } from './marks.ts';
import { PROJECT_CHECKS } from '#protocol/review.ts';

/** Version 1 has attempts at lessons. */
const VERSION = 2;

export interface ProjectHandIn {
  readonly name: string;
  readonly number: string;
  /** By the student's clock, in ms since 1970. */
  readonly handedInAt: number;
  readonly assignment: ProjectAssignment;
  readonly project: Project;
  readonly seen?: SeenMarks;
}

/** Lists the lines of source code and settings that a packed project quotes, each once. */
export function quotedLines({ imageFacts = {} }: Project): readonly SourceLine[] {
  const lines = Object.values(imageFacts).flatMap(({ entries, exposed = [] }) => [...entries, ...exposed]);
  return [...new Map(lines.map((each) => [`${each.file}:${each.line}`, each])).values()];
}

export function formatProjectHandIn({ assignment: { title, rubric }, ...rest }: ProjectHandIn): string {
  return `${JSON.stringify({ format: HAND_IN_FORMAT, version: VERSION, ...rest, assignment: { title, rubric } })}\n`;
}

function checkProject(value: unknown): Project | undefined {
  if (!isObject(value) || !areImageFacts(value['imageFacts'])) return undefined;
  const files = checkFiles(value['files'])?.map(({ name, text }) => ({ name, text }));

  const folders = new Set(files?.map(({ name }) => projectOf(name)));
  if (!files || folders.size > 1 || folders.has(undefined)) return undefined;
  return { files, imageFacts: (value['imageFacts'] ?? {}) as FactsByImage, ...(value['hasStandIns'] === true && { hasStandIns: true }) };
}

/** Skips the items and verdicts that only a later release knows. */
function checkSeen(value: unknown): SeenMarks | undefined {
  const { release, marks } = isObject(value) ? value : { release: undefined, marks: undefined };
  if (typeof release !== 'string' || !isObject(marks)) return undefined;

  const known = PROJECT_CHECKS.flatMap((check) => {
    const verdict = marks[check];
    return verdict === 'met' || verdict === 'missed' || verdict === 'undecided' ? [[check, verdict] as const] : [];
  });
  return { release: cleanName(release), marks: Object.fromEntries(known) };
}

function parseProjectHandIn(text: string): ProjectHandIn | 'damaged' | undefined {
  if (formatOf(text) !== HAND_IN_FORMAT) return undefined;
  const value = parseJson(text);
  if (!isObject(value)) return 'damaged';
  if (value['version'] !== VERSION) return undefined;

  const { name, number, handedInAt } = value;
  const assignment = checkProjectAssignment(value['assignment']);
  const project = checkProject(value['project']);
  if (typeof name !== 'string' || typeof number !== 'string' || typeof handedInAt !== 'number' || !assignment || !project) return 'damaged';
  return { name: cleanName(name), number: cleanNumber(cleanName(number)), handedInAt, assignment, project, seen: checkSeen(value['seen']) };
}

/** Reads a hand-in's file, or the first one that was pasted into a message. Returns undefined for any other text. */
export function readProjectHandIn(text: string): ProjectHandIn | 'damaged' | undefined {
  const [first] = filesInText(text);
  return first === undefined ? 'damaged' : parseProjectHandIn(first);
}
