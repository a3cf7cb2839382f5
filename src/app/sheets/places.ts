// Decides whether a sheet's command is typed at the terminal's own prompt, or into a shell that an earlier command has opened.
import { hasScenarioName } from '#app/project/markdown.ts';
import { folderOf } from '#app/project/paths.ts';
import type { ShellStart } from '#app/terminal/host.ts';
import { isClusterCommand } from './read/command-lines.ts';
import { hostOfPrompt, isInnerPrompt } from './read/prompts.ts';
import type { Command, Sheet, Step } from './sheet.ts';

/**
 * - `prompt`: the terminal's own prompt. A shell that is still open in a pod or on a node is closed first.
 * - `shell`: the shell that an earlier command has opened.
 * - `nowhere`: the line belongs in such a shell, and none is open.
 */
export type Place = 'prompt' | 'shell' | 'nowhere';

/** The programs of a workstation or a node, which the images of pods do not have. */
const WORKSTATION_PROGRAM =
  /^(?:sudo )?(?:docker|docker-compose|podman|git|code|kustomize|kubectx|kubens|k9s|ssh|scp|open|vagrant|gcloud|az|aws|eksctl)\b/;

/** A sheet's commands run in its folder. Those of a scenario run in the home directory of root. `name` is the sheet's path. */
export function shellStartOf(name: string): ShellStart {
  return hasScenarioName(name) ? { folder: '', isRootAtHome: true } : { folder: folderOf(name), isRootAtHome: false };
}

export const isExit = (text: string): boolean => /^(?:exit|logout|quit)\b/.test(text);

/** Whether a shell runs no program that would swallow the next line. After `kubectl run -it`, its first prompt is not seen. */
export const endsWithPrompt = (output: string): boolean => /(?:[#$>] |try pressing enter\.\s*)$/.test(output);

const commandsOf = (steps: readonly Step[]): readonly Step<Command>[] => steps.filter((step) => step.kind === 'command');

/** Whether the author has typed kubectl at the same machine's prompt before. A lone sign, such as `$`, is the same everywhere. */
function hasOwnPrompt({ prompt }: Command, earlier: readonly Command[]): boolean {
  return prompt.length > 1 && earlier.some((each) => isClusterCommand(each.text) && hostOfPrompt(each.prompt) === hostOfPrompt(prompt));
}

function belongsInShell({ steps, chapters }: Sheet, step: Step<Command>, opener: Step<Command>): boolean {
  if (isExit(step.text)) return true;
  if (hasOwnPrompt(step, commandsOf(steps.slice(0, opener.index + 1)))) return false;
  if (isInnerPrompt(step.prompt)) return true;

  const isInPod = !/(?:^|\s)ssh\b/.test(opener.text);
  const namesManifest = /\.ya?ml\b/.test(step.text.split('\n', 1).join());
  if (
    step.edit?.name ||
    step.leavesShell ||
    isClusterCommand(step.text) ||
    namesManifest ||
    (isInPod && WORKSTATION_PROGRAM.test(step.text))
  )
    return false;

  // An author who has shown the shell's prompt, and then shows the first one again, has left the shell.
  const between = commandsOf(steps.slice(opener.index + 1, step.index));
  if (step.prompt === opener.prompt && between.some(({ prompt }) => prompt !== opener.prompt)) return false;

  const ending = commandsOf(steps.slice(step.index + 1)).find((each) => isExit(each.text) || isClusterCommand(each.text));
  const isInSameSection = chapters.slice(opener.chapter + 1, step.chapter + 1).every(({ level }) => level === 0);
  return isInSameSection || step.prompt !== opener.prompt || (ending !== undefined && isExit(ending.text));
}

/** `opener` is the command whose shell is open, if there is one. */
export function placeOf(sheet: Sheet, step: Step<Command>, opener: Step<Command> | undefined): Place {
  if (opener) return belongsInShell(sheet, step, opener) ? 'shell' : 'prompt';

  const needsShell = isInnerPrompt(step.prompt) && !isClusterCommand(step.text) && !hasOwnPrompt(step, commandsOf(sheet.steps));
  return isExit(step.text) || needsShell ? 'nowhere' : 'prompt';
}

/** Returns the local port of a `port-forward` or a `proxy`. An author ends such a command with Ctrl+C before another takes its port. */
export function listenedPort(text: string): string | undefined {
  if (/^(?:kubectl|k) proxy\b/.test(text)) return /(?:--port|-p)[ =](\d+)/.exec(text)?.[1] ?? '8001';
  return /\sport-forward\s.*?\s(\d+)(?::\S+)?(?!\S)/.exec(text)?.[1];
}
