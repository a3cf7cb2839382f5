import { useCallback } from 'react';
import { useTranslation } from 'react-i18next';
import { examineFiles } from '#app/advice/refusal.ts';
import { findComposeProblem } from '#app/project/compose-file.ts';
import type { FileText } from '#protocol/index.ts';
import { useResolved } from '../../kit/useResolved.ts';

/** Names the first mistake in a Compose file, which no command would report. */
export function ComposeProblem({ file }: { readonly file: FileText }): React.ReactNode {
  const { t } = useTranslation('editor');
  const explain = useCallback(async () => {
    const problem = findComposeProblem(file);
    if (!problem) return undefined;

    const { sentence, place } = (await examineFiles([file], [problem])).advise();
    return sentence ?? t('invalidLine', { line: place?.line ?? 1 });
  }, [file, t]);

  const sentence = useResolved(explain);
  return sentence && <strong data-testid="compose-problem"> {sentence}</strong>;
}
