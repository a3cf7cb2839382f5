// Checks that actions refer only to files and texts that exist at that point in the lesson, which the schema cannot express.
import type { FileText } from '#protocol/index.ts';
import { type Act, type Lesson, appliedFile, experimentsOf, filesAfter } from '../lesson.ts';
import { eventActsOf } from '../events/events.ts';
import { splitCommand } from '#app/state/command-line.ts';
import { manifestEdits } from './lazy-edits.ts';
import type { FieldIssue } from './problems.ts';

function actIssue(act: Act, files: readonly FileText[], path: FieldIssue['path']): FieldIssue | undefined {
  if ('input' in act) return undefined;
  if ('command' in act) {
    const unknown = act.appended?.find(({ name }) => !files.some((file) => file.name === name));
    if (unknown) return { path: [...path, 'append'], code: 'noFile', params: { name: unknown.name } };

    const split = splitCommand(act.command);
    const name = typeof split === 'string' ? undefined : split.stdin;
    const exists = name === undefined || [...files, ...(act.files ?? [])].some((file) => file.name === name);
    return exists ? undefined : { path: [...path, 'run'], code: 'noFile', params: { name } };
  }
  const original = files.find(({ name }) => name === act.apply)?.text;
  if (original === undefined) return { path: [...path, 'apply'], code: 'noFile', params: { name: act.apply } };
  let text = act.text ?? original;
  for (const [index, [from, to]] of (act.changes ?? []).entries()) {
    if (!text.includes(from)) return { path: [...path, 'replace', index, 'from'], code: 'noText', params: { name: act.apply } };
    text = text.replace(from, () => to);
  }
  if (!act.edits?.set) return undefined;

  const documents = manifestEdits.get().readManifest(appliedFile(act, files)?.text ?? '');
  const object = Object.keys(act.edits.set).find((wanted) => !documents.some(({ key }) => key === wanted));
  return object === undefined ? undefined : { path: [...path, 'set', object], code: 'noObject', params: { name: act.apply, object } };
}

function duplicates(names: readonly string[], path: FieldIssue['path']): readonly FieldIssue[] {
  return names.flatMap((name, index) =>
    names.indexOf(name) < index ? [{ path: [...path, index], code: 'duplicate', params: { name } }] : [],
  );
}

/** `setupLength` counts the actions in the file's `setup`. `isList` says whether the field at a path was written as a list. */
export function referenceIssues(lesson: Lesson, setupLength: number, isList: (path: FieldIssue['path']) => boolean): readonly FieldIssue[] {
  const namesOf = (list: readonly { readonly name: string }[]): readonly string[] => list.map(({ name }) => name);
  const issues = [
    ...duplicates(namesOf(lesson.files), ['files']),
    ...duplicates(namesOf(lesson.config.nodes), ['cluster', 'nodes']),
    ...lesson.before.slice(lesson.before.length - setupLength).flatMap((act, index) => actIssue(act, lesson.files, ['setup', index]) ?? []),
  ];
  /** Reports the issues of a sequence of actions, and returns the files after them. */
  const check = (acts: readonly Act[], start: readonly FileText[], path: FieldIssue['path']): readonly FileText[] =>
    acts.reduce((files, act, index) => {
      const issue = actIssue(act, files, isList(path) ? [...path, index] : path);
      if (issue) issues.push(issue);
      return issue ? files : filesAfter(files, act);
    }, start);
  let { files } = lesson;
  for (const [at, task] of lesson.tasks.entries()) {
    for (const { actions, prediction } of experimentsOf(task))
      check(actions, files, ['tasks', at, ...(prediction === undefined ? [] : ['predict', prediction]), 'experiment', 'actions']);
    if (task.kind !== 'deed') continue;
    check(eventActsOf(task), files, ['tasks', at, 'events']);
    for (const [index, acts] of (task.alternatives ?? []).entries()) check(acts, files, ['tasks', at, 'alternatives', index]);
    for (const [index, { actions }] of (task.nearMisses ?? []).entries())
      check(actions, files, ['tasks', at, 'nearMisses', index, 'actions']);
    files = check(task.solution, files, ['tasks', at, 'solution']);
  }
  return issues;
}
