// Goals about commands: what one would print now, and what the student has typed.
import type { ObservedInput } from '#protocol/index.ts';
import type { SpecOf } from '../format/condition-schemas.ts';
import { type Observation, excerpt } from './observation.ts';
import type { Matcher } from './matcher.ts';
import { defineGoal, outputIn, tryCommand } from './kind.ts';

export const output = defineGoal<SpecOf<'output'>>({
  queries: ({ of }) => [tryCommand(of)],
  isSlow: true,
  finding({ of: line }, { answers }) {
    const { stdout = '', stderr = '', exitCode } = outputIn(answers) ?? {};
    const text = excerpt(exitCode === 0 ? stdout : stderr.replace(/command terminated with.*|^Docker host:.*/gm, '').trim() || stdout);
    return { code: exitCode === 0 ? (text === '' ? 'silent' : 'prints') : 'fails', params: { command: line, text } };
  },
  holds({ exitCode, ...match }, { answers, matcher }) {
    const result = outputIn(answers);
    if (!result || (exitCode !== undefined && result.exitCode !== exitCode)) return false;
    // Require success when empty output is expected, because a failed command also prints nothing.
    if (match.equals === '' && exitCode === undefined && result.exitCode !== 0) return false;
    return matcher.satisfies(result.stdout.trim(), match);
  },
});

/** Returns the text of a command, or of a line typed into an interactive one. */
function typedLine({ input }: ObservedInput): string | undefined {
  if (input.type === 'kubectl') return [input.program ?? 'kubectl', ...input.args].join(' ');
  return input.type === 'kubectlType' ? input.sent.text.trim() : undefined;
}

/** curl and wget send no request if they lack one of the options, so the line alone does not count. */
const REFUSED_OPTION = /^(?:wget: (?:invalid|unrecognized) option|curl: option \S+ is unknown)/;

/** Returns the inputs after the last successful command that matches `since`, or all if there is none. */
function inputsSince({ since }: SpecOf<'ran'>, inputs: readonly ObservedInput[], matcher: Matcher): readonly ObservedInput[] {
  if (since === undefined) return inputs;

  const isStart = (observed: ObservedInput): boolean =>
    !observed.output?.exitCode && matcher.satisfies(typedLine(observed) ?? '', { matches: since });
  return inputs.slice(inputs.findLastIndex(isStart) + 1);
}

export const ran = defineGoal<SpecOf<'ran'>>({
  finding(spec, { inputs, matcher }): Observation {
    const typed = inputsSince(spec, inputs, matcher).flatMap((observed) => {
      const line = typedLine(observed);
      return line ? { line, result: observed.output, isInShell: observed.input.type === 'kubectlType' } : [];
    });
    const asked = typed.findLast(({ line }) => matcher.satisfies(line, { matches: spec.command }));
    const last = asked ?? typed.at(-1);
    if (!last) return { code: 'noCommand' };
    const { stdout = '', stderr = '', exitCode } = last.result ?? {};
    const params = { command: excerpt(last.line), text: excerpt(exitCode ? stderr + stdout : stdout + stderr) };
    if (!asked) return { code: 'otherCommand', params };
    // A line in an open shell has no exit code of its own.
    if (asked.isInShell && spec.exitCode !== undefined) return { code: 'commandInShell', params };
    if (params.text === '' && exitCode === undefined && !asked.isInShell) return { code: 'commandRunning', params };
    return { code: params.text === '' ? 'commandSilent' : 'commandPrinted', params };
  },
  holds: (spec, { inputs, matcher }) =>
    inputsSince(spec, inputs, matcher).some((observed) => {
      const [line, result] = [typedLine(observed), observed.output];
      if (line === undefined || !matcher.satisfies(line, { matches: spec.command })) return false;
      if (!spec.output && observed.input.type === 'kubectl' && REFUSED_OPTION.test(result?.stderr ?? '')) return false;
      if (spec.exitCode !== undefined && result?.exitCode !== spec.exitCode) return false;
      return !spec.output || (result !== undefined && matcher.satisfies(`${result.stdout}${result.stderr}`.trim(), spec.output));
    }),
});
