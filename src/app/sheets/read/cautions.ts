// Heeds what the text says about the commands beside it: not to run them, that they replace others, or where to type them.
import type { Command, UnusedReason } from '../sheet.ts';
import { type Draft, commentWords, offered, partsAfter, partsBefore } from './drafts.ts';
import { ABOUT_OTHER, ABOUT_PREVIOUS, FORBIDS, LEAVES_SHELL, OFFERS_ALTERNATIVE } from './phrases.ts';

function reasonIn(lead: string): UnusedReason | undefined {
  if (FORBIDS.test(lead) && !ABOUT_OTHER.test(lead)) return 'warned';
  return OFFERS_ALTERNATIVE.test(lead) ? 'alternative' : undefined;
}

function isWarnedAfterwards(command: Command, following: readonly Draft[]): boolean {
  const remark = /\s#(.*)$/.exec(command.text.split('\n', 1).join())?.[1] ?? '';
  const next = following.find(({ kind }) => kind !== 'code');
  const sentence = next?.kind === 'prose' ? (next.sentences[0]?.text ?? '') : '';
  return FORBIDS.test(remark) || (FORBIDS.test(sentence) && ABOUT_PREVIOUS.test(sentence));
}

/**
 * Returns the parts of one code block, with the commands set aside that the words before them speak against. A sentence speaks of the
 * whole block, and a comment of the next command. `before` has the sheet's parts so far.
 */
export function withCautions(block: readonly Draft[], before: readonly Draft[]): readonly Draft[] {
  const earlier = partsBefore(before, before.length);
  const passage = earlier[0]?.kind === 'prose' ? earlier[0].sentences.map(({ text }) => text) : [];
  const blockReason = reasonIn(passage.at(-1) ?? '');
  // An alternative needs something that it replaces.
  let hasStep = earlier.some(({ kind }) => kind === 'command' || kind === 'code');
  let leavesShell = passage.some((sentence) => LEAVES_SHELL.test(sentence));

  return block.map((part, index) => {
    if (part.kind !== 'command') return part;

    const previous = block[index - 1];
    const comment = previous?.kind === 'unused' && previous.reason === 'comment' ? commentWords(previous.text) : '';
    const command: Command = leavesShell || LEAVES_SHELL.test(comment) ? { ...part, leavesShell: true } : part;
    const reason = blockReason ?? reasonIn(comment);
    const isSetAside = reason === 'warned' || (reason !== undefined && hasStep);

    leavesShell = false;
    hasStep ||= blockReason === undefined;
    return reason && isSetAside ? offered(command, reason) : command;
  });
}

/** Sets aside each command that its own comment, or the sentence after it, warns against. */
export function withLaterWarnings(parts: readonly Draft[]): readonly Draft[] {
  return parts.map((part, index) =>
    part.kind === 'command' && isWarnedAfterwards(part, partsAfter(parts, index)) ? offered(part, 'warned') : part,
  );
}
