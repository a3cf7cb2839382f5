// Heeds what the text says about the commands beside it: not to run them, that they replace others, or where to type them.
import type { Command, UnusedReason } from '../sheet.ts';
import { type Draft, commentWords, offered, partsAfter, partsBefore } from './drafts.ts';

const FORBIDS =
  /(?<!\bif (?:you|we) )\b(?:do not|don['’]t|never|no need to|not need to|not have to|should not|shouldn['’]t|must not) (?:actually |ever )?(?:run|execute|type|do this|try this)\b|(?:不要|请勿|切勿|不用|无需|不需要|不必|千万别)(?:再|真的)?(?:执行|运行)/i;
/** A warning about something else names it, as in "Do not run kubectl delete yet", or goes on to the right way. */
const ABOUT_OTHER =
  /\b(?:run|execute|type) (?:kubectl|helm|docker|pods?|containers?|as)\b|\binstead\b|\b(?:above|previous)\b|而是|上面|上述|以上/i;
const ABOUT_PREVIOUS = /\b(?:above|previous|that command)\b|上面|上述|以上/i;
const OFFERS_ALTERNATIVE =
  /^\(?(?:or|alternatively|as an alternative|equivalently)\b|\b(?:is|are) equivalent to\W*$|^或者?(?:[:：，,]|$|使用|用|通过|执行)|(?:等价于|等同于|相当于)\W*$/i;
const FOR_WINDOWS = /^(?:(?:on|for|in|if you (?:use|are on|are using)) )?(?:windows|powershell)\b(?!.*(?:linux|mac))/i;
const LEAVES_SHELL =
  /\b(?:another|new|second|separate|other|different) (?:terminal|shell|tab|window)|\b(?:exit|leave|quit|log out of|disconnect from) (?:from |out of )?(?:the |this |your )?(?:[\w'-]+ )?(?:pod|container|shell|session)|\bback (?:on|in|at|to) (?:your|the) (?:own |local )?(?:machine|host|laptop|terminal)|\bctrl[ +-]+d\b|退出|(?:另一个|另外一个|新的?|新开一?个?|另开一?个?)(?:终端|窗口)|宿主机/i;

function reasonIn(lead: string): UnusedReason | undefined {
  if (FORBIDS.test(lead) && !ABOUT_OTHER.test(lead)) return 'warned';
  return OFFERS_ALTERNATIVE.test(lead) || FOR_WINDOWS.test(lead) ? 'alternative' : undefined;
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
