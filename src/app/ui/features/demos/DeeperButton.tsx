import { useTranslation } from 'react-i18next';
import { deeperChapterAfter } from '#app/scenes/story/stops.ts';
import { chapterName, useChapters, useCursor, useIsAnswered } from '../../actions/demos/chapters.ts';
import { goDeeper } from '../../actions/demos/clicker.ts';
import { Button } from '../../kit/Button.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';

/** Leads into the chapters that the clicker would pass over next. */
export function DeeperButton({ className }: { readonly className?: string | undefined }): React.ReactNode {
  const { t } = useTranslation('demos');
  const chapters = useChapters();
  const cursor = useCursor(chapters);
  const deeper = deeperChapterAfter(chapters, cursor);
  if (!useIsAnswered(cursor) || !deeper) return undefined;

  return (
    <Button small look="outlined" className={className} data-auto-hide data-testid="demo-deeper" onClick={() => void goDeeper()}>
      {t('deeper', { name: chapterName(deeper) })} <KeyHint bare keys="G" />
    </Button>
  );
}
