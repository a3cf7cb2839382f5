import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isOnDisk } from '#app/state/address.ts';
import { useLecture } from '#app/lectures/state.ts';
import { picturesOf } from '#app/state/carried-pictures.ts';
import { type Handout, LONG_ADDRESS, pictureWarning, saveLinkFile } from '../actions/files/hand-out.ts';
import { OneFileSection } from '../features/export/OneFileSection.tsx';
import { EmbedSection } from '../features/export/EmbedSection.tsx';
import { ExportSection } from '../features/export/ExportSection.tsx';
import { reportFailure } from '../actions/files/actions.ts';
import { Button } from '../kit/Button.tsx';
import { CopyButton } from '../kit/CopyButton.tsx';
import { Dialog } from '../kit/Dialog.tsx';
import { reasonOf } from '../kit/notices.ts';
import { type SharedLecture, useSharedLecture } from '../actions/session/useSharedLecture.ts';
import { type SharedLink, shareCluster } from '../actions/session/share.ts';
import styles from '../kit/ShareSection.module.css';
import { KindExportSection } from '../features/export/KindExportSection.tsx';
import { ShareChoices } from '../kit/ShareChoices.tsx';
import { addStepParameters } from './useViewAddress.ts';
import { type Choices, DEFAULT_CHOICES } from '#app/sharing/choices.ts';
import { lessonLink } from '#app/lessons/link.ts';
import { useHasSheet, useSheet } from '#app/state/sheet.ts';
import { useCluster } from '#app/state/clusters/current.ts';

type Link = { readonly address: string; readonly shared?: SharedLink } | { readonly problem: string } | undefined;

const addressOf = (link: Link): string | undefined => (link && 'address' in link ? link.address : undefined);

interface MadeLink {
  readonly link: Link;
  readonly choices: Choices;
  readonly isSheetAtStart: boolean;
}

/** Creates the link on mount, so that it captures the moment on screen, and again for other choices. */
function useLink(choices: Choices, isSheetAtStart: boolean): { readonly link: Link; readonly last: SharedLink | undefined } {
  const [made, setMade] = useState<MadeLink>();
  useEffect(() => {
    let isCurrent = true;
    const show = (link: Link): void => {
      if (isCurrent) setMade({ link, choices, isSheetAtStart });
    };
    shareCluster(choices, addStepParameters, isSheetAtStart).then(
      (shared) => show({ address: shared.address.href, shared }),
      (error: unknown) => show({ problem: reasonOf(error) }),
    );
    return () => {
      isCurrent = false;
    };
  }, [choices, isSheetAtStart]);

  // The link for earlier choices may hold what the user has just taken out.
  const isCurrent = made?.choices === choices && made.isSheetAtStart === isSheetAtStart;
  return { link: isCurrent ? made.link : undefined, last: made?.link && 'address' in made.link ? made.link.shared : undefined };
}

/** Returns what a file hands out. A lecture outlasts the cluster that is open in it. */
function useHandout(
  address: string | undefined,
  shared: 'cluster' | 'lesson' | 'sheet',
  lecture: SharedLecture | undefined,
): Handout | undefined {
  const sheet = useSheet((state) => state.saved);
  if (lecture) return lecture.handout;
  return address === undefined ? undefined : { link: new URL(address), name: shared, pictures: picturesOf([{ sheet }]) };
}

function saveFile(shared: SharedLink): void {
  import('../actions/session/download-shared.ts').then(({ downloadShared }) => downloadShared(shared)).catch(reportFailure);
}

function LinkLine({ link, handout }: { readonly link: Link; readonly handout: Handout | undefined }): React.JSX.Element {
  const { t } = useTranslation(['shell', 'sharing']);
  if (link === undefined) return <p className={styles['note']}>{t('share.preparing')}</p>;
  if ('problem' in link)
    return (
      <p className={styles['problem']} role="alert">
        {t('share.failed', { reason: link.problem })}
      </p>
    );
  if (isOnDisk && !handout) return <p className={styles['note']}>{t('share.preparing')}</p>;
  if (isOnDisk && handout)
    return (
      <Button look="primary" icon="download" data-testid="share-link-file" onClick={() => void saveLinkFile(handout).catch(reportFailure)}>
        {t('sharing:linkFile.save')}
      </Button>
    );

  const warning = handout && pictureWarning(handout);
  return (
    <>
      <div className={styles['line']}>
        <input
          className={styles['address']}
          aria-label={t('share.address')}
          data-testid="share-address"
          readOnly
          value={link.address}
          onFocus={(event) => event.target.select()}
        />
        <CopyButton main text={link.address} />
      </div>
      {handout && warning !== undefined && (
        <div className={styles['file']} data-testid="share-pictures">
          <p className={styles['problem']} role="status">
            {warning}
          </p>
          <Button
            look="outlined"
            icon="download"
            data-testid="share-link-file"
            onClick={() => void saveLinkFile(handout).catch(reportFailure)}
          >
            {t('sharing:pictures.save')}
          </Button>
        </div>
      )}
      {warning === undefined && link.address.length > LONG_ADDRESS && (
        <p className={styles['note']}>{t('share.tooLong', { count: link.address.length })}</p>
      )}
    </>
  );
}

const LESSON_LINKS = [
  { choice: 'fromStart', testId: 'share-from-start' },
  { choice: 'whereIAm', testId: 'share-where-i-am' },
] as const;
type Choice = (typeof LESSON_LINKS)[number]['choice'];

interface LessonChoiceProps {
  readonly of: 'lesson' | 'sheet';
  readonly links: Readonly<Record<Choice, Link>>;
  readonly chosen: Choice;
  readonly onChoose: (choice: Choice) => void;
}

function LessonChoice({ of, links, chosen, onChoose }: LessonChoiceProps): React.JSX.Element {
  const { t } = useTranslation('shell');
  return (
    <div className={styles['options']} role="radiogroup" aria-label={t('share.lesson.choose')}>
      {LESSON_LINKS.map(({ choice, testId }) => (
        <label key={choice}>
          <input
            type="radio"
            name="lesson-link"
            value={addressOf(links[choice]) ?? ''}
            checked={choice === chosen}
            data-testid={testId}
            onChange={() => onChoose(choice)}
          />
          <strong>{t(`share.lesson.${choice}`)}</strong>
          <span>{t(`share.${of}.${choice}Explain`)}</span>
        </label>
      ))}
    </div>
  );
}

/** Shares the current session as a link, file, embed or image, or a chapter as a video. */
export function ShareDialog({ onClose }: { readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation(['shell', 'sharing']);
  const lesson = useCluster(({ info }) => info?.lesson);
  const [choices, setChoices] = useState(DEFAULT_CHOICES);
  const hasSheet = useHasSheet();
  const [chosen, setChosen] = useState<Choice>(hasSheet ? 'fromStart' : 'whereIAm');
  const { link: sessionLink, last } = useLink(choices, hasSheet && chosen === 'fromStart');
  const lessonStart = useMemo(() => lesson && { address: lessonLink(lesson).href }, [lesson]);
  const links = { whereIAm: sessionLink, fromStart: lessonStart ?? sessionLink };
  const link: Link = links[chosen];
  const address = addressOf(link);
  const shared = lesson ? 'lesson' : hasSheet ? 'sheet' : undefined;
  const texts = shared ? (`share.${shared}` as const) : 'share';
  const given = useLecture((state) => state.lecture);
  const lecture = useSharedLecture(given, `lecture${given?.readyId ? `-${given.readyId}` : ''}`, choices);
  const handout = useHandout(address, shared ?? 'cluster', lecture);
  const results = [...(last && link === sessionLink ? [last] : []), ...(lecture?.results ?? [])];
  const cluster = link && 'address' in link ? link.shared : undefined;
  const title = isOnDisk && !shared ? t('sharing:linkFile.title') : t(`${texts}.title`);
  const explain = isOnDisk ? t('sharing:linkFile.explain') : t(`${texts}.explain`);
  return (
    <Dialog open onClose={onClose} title={title} explain={explain} testId="share-dialog">
      {shared && <LessonChoice of={shared} links={links} chosen={chosen} onChoose={setChosen} />}
      <LinkLine link={link} handout={handout} />
      <ShareChoices results={results} choices={choices} onChange={setChoices} />
      {cluster && (
        <div className={styles['file']}>
          <p className={styles['note']}>{t('sharing:files.downloadExplain')}</p>
          <Button look="outlined" icon="download" data-testid="share-download" onClick={() => saveFile(cluster)}>
            {t('sharing:files.download')}
          </Button>
        </div>
      )}
      <OneFileSection open={lecture ? 'lecture' : (shared ?? 'cluster')} handout={handout} />
      <KindExportSection />
      {address !== undefined && !isOnDisk && <EmbedSection link={address} />}
      <ExportSection />
    </Dialog>
  );
}
