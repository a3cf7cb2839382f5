import '../../kit/texts/sharing.ts';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useCurrentView } from '#app/state/views.ts';
import { chapterName, currentCursor, useChapters } from '../../actions/demos/chapters.ts';
import { save } from '../../actions/files/download.ts';
import styles from '../../kit/ShareSection.module.css';
import { Button } from '../../kit/Button.tsx';
import { reasonOf } from '../../kit/notices.ts';

type Status =
  | { readonly kind: 'working'; readonly step?: number }
  | { readonly kind: 'saved'; readonly name: string }
  | { readonly kind: 'failed'; readonly reason: string };

type Job = (signal: AbortSignal, onStep: (step: number) => void) => Promise<{ readonly name: string; readonly blob: Blob }>;

/** Runs one export at a time and downloads its result. Closing the dialog stops it. */
function useExport(): { readonly status: Status | undefined; readonly start: (job: Job) => void; readonly stop: () => void } {
  const [status, setStatus] = useState<Status>();
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const run = async (job: Job): Promise<void> => {
    running.current = new AbortController();
    const { signal } = running.current;
    setStatus({ kind: 'working' });
    try {
      const { name, blob } = await job(signal, (step) => setStatus({ kind: 'working', step }));
      save(name, blob);
      setStatus({ kind: 'saved', name });
    } catch (error) {
      setStatus(signal.aborted ? undefined : { kind: 'failed', reason: reasonOf(error) });
    }
  };
  return { status, start: (job) => void run(job), stop: () => running.current?.abort() };
}

/** Saves the open view as a picture, or a chapter as a video. The libraries for both load on the first use. */
export function ExportSection(): React.JSX.Element {
  const { t } = useTranslation('sharing');
  const view = useCurrentView();
  const chapters = useChapters();
  const [index, setIndex] = useState(() => Math.max(0, currentCursor().index));
  const { status, start, stop } = useExport();
  const isBusy = status?.kind === 'working';
  const picture: Job = async () => ({ name: `wheelhouse-${view}.png`, blob: await (await import('./picture.ts')).viewAsPng() });
  const video: Job = async (signal, onStep) => {
    const { blob, extension } = await (await import('./record.ts')).recordChapter(index, onStep, signal);
    return { name: `wheelhouse-chapter-${index + 1}${extension}`, blob };
  };
  return (
    <section className={styles['section']}>
      <h3>{t('export.title')}</h3>
      <Button look="outlined" icon="download" unavailable={isBusy} data-testid="save-png" onClick={() => start(picture)}>
        {t('export.png')}
      </Button>
      {chapters.length === 0 ? (
        <p className={styles['note']}>{t('export.noChapters')}</p>
      ) : (
        <div className={styles['line']}>
          <select
            aria-label={t('export.chapter')}
            value={index}
            disabled={isBusy}
            onChange={(event) => setIndex(Number(event.target.value))}
          >
            {chapters.map((chapter, each) => (
              <option key={each} value={each}>{`${each + 1}. ${chapterName(chapter)}`}</option>
            ))}
          </select>
          {isBusy && status.step !== undefined ? (
            <Button look="outlined" data-testid="stop-video" onClick={stop}>
              {t('export.cancel')}
            </Button>
          ) : (
            <Button look="outlined" icon="download" unavailable={isBusy} data-testid="save-video" onClick={() => start(video)}>
              {t('export.video')}
            </Button>
          )}
        </div>
      )}
      <output className={styles[status?.kind === 'failed' ? 'problem' : 'note']} data-testid="export-status">
        {isBusy && (status.step === undefined ? t('export.working') : t('export.recording', { step: status.step }))}
        {status?.kind === 'saved' && t('export.saved', { name: status.name })}
        {status?.kind === 'failed' && t('export.failed', { reason: status.reason })}
      </output>
    </section>
  );
}
