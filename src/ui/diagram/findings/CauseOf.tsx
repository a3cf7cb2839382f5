import { useShownFindings } from '../../actions/findings.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { wordsOf } from './texts.ts';

/** Continues a text with the reason why an object does not work, if the diagnosis has one. */
export function CauseOf({ objectKey }: { readonly objectKey: string }): React.ReactNode {
  const diagnosis = useAnswer({ type: 'diagnosis', key: objectKey });
  const finding = useShownFindings().find(
    ({ isNote, subject, affected }) => !isNote && [subject, ...affected].some(({ key }) => key === diagnosis?.ownerKey),
  );
  return finding && diagnosis?.problems.length !== 0 && ` ${wordsOf(finding).headline}`;
}
