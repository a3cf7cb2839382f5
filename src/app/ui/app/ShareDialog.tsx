import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isOnDisk } from '#app/state/address.ts';
import { picturesOfLecture, writeLecture } from '#app/lectures/link.ts';
import { useLecture } from '#app/lectures/state.ts';
import { picturesOf } from '#app/state/carried-pictures.ts';
import { pageAddress } from '#app/state/reading.ts';
import { type Handout, LONG_ADDRESS, pictureWarning, saveLinkFile } from '../actions/files/hand-out.ts';
import { OneFileSection } from '../features/export/OneFileSection.tsx';
import { EmbedSection } from '../features/export/EmbedSection.tsx';
import { ExportSection } from '../features/export/ExportSection.tsx';
import { download, reportFailure } from '../actions/files/actions.ts';
import { Button } from '../kit/Button.tsx';
import { CopyButton } from '../kit/CopyButton.tsx';
import { Dialog } from '../kit/Dialog.tsx';
import { reasonOf } from '../kit/notices.ts';
import { DEFAULT_CHOICES, type SharedLink, shareCluster } from '../actions/session/share.ts';
import styles from '../kit/ShareSection.module.css';
import { KindExportSection } from '../features/export/KindExportSection.tsx';
import { LinkFiles } from '../features/export/LinkFiles.tsx';
import { addStepParameters } from './useViewAddress.ts';
import type { LinkChoices } from '#app/project/link-contents.ts';
import { lessonLink } from '#app/lessons/link.ts';
import { useHasSheet, useSheet } from '#app/state/sheet.ts';
import { useCluster } from '#app/state/clusters/current.ts';

type Link = ({ readonly address: string } & Partial<Omit<SharedLink, 'address'>>) | { readonly problem: string } | undefined;

const addressOf = (link: Link): string | undefined => (link && 'address' in link ? link.address : undefined);

/** Creates the link on mount, so that it captures the moment on screen, and again for other choices. */
function useLink(choices: LinkChoices, isSheetAtStart: boolean): Link {
  const [link, setLink] = useState<Link>();
  useEffect(() => {
    let current = true;
    shareCluster(choices, isSheetAtStart).then(
      ({ address, ...names }) => {
        addStepParameters(address);
        if (current) setLink({ address: address.href, ...names });
      },
      (error: unknown) => {
        if (current) setLink({ problem: reasonOf(error) });
      },
    );
    return () => {
      current = false;
    };
  }, [choices, isSheetAtStart]);
  return link;
}

/** Returns what a file hands out. A lecture outlasts the cluster that is open in it. */
function useHandout(address: string | undefined, shared: 'cluster' | 'lesson' | 'sheet'): Handout | undefined {
  const lecture = useLecture((state) => state.lecture);
  const sheet = useSheet((state) => state.saved);
  if (!lecture) return address === undefined ? undefined : { link: new URL(address), name: shared, pictures: picturesOf([{ sheet }]) };

  const link = pageAddress();
  writeLecture(link, lecture);
  return { link, name: `lecture${lecture.readyId ? `-${lecture.readyId}` : ''}`, pictures: picturesOfLecture(lecture) };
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
  const { t } = useTranslation(['shell', 'work', 'sharing']);
  const lesson = useCluster(({ info }) => info?.lesson);
  const [choices, setChoices] = useState(DEFAULT_CHOICES);
  const hasSheet = useHasSheet();
  const [chosen, setChosen] = useState<Choice>(hasSheet ? 'fromStart' : 'whereIAm');
  const sessionLink = useLink(choices, hasSheet && chosen === 'fromStart');
  const lessonStart = useMemo(() => lesson && { address: lessonLink(lesson).href }, [lesson]);
  const links = { whereIAm: sessionLink, fromStart: lessonStart ?? sessionLink };
  const link: Link = links[chosen];
  const address = addressOf(link);
  const shared = lesson ? 'lesson' : hasSheet ? 'sheet' : undefined;
  const texts = shared ? (`share.${shared}` as const) : 'share';
  const handout = useHandout(address, shared ?? 'cluster');
  const hasLecture = useLecture(({ lecture }) => lecture !== undefined);
  const title = isOnDisk && !shared ? t('sharing:linkFile.title') : t(`${texts}.title`);
  const explain = isOnDisk ? t('sharing:linkFile.explain') : t(`${texts}.explain`);
  return (
    <Dialog open onClose={onClose} title={title} explain={explain} testId="share-dialog">
      {shared && <LessonChoice of={shared} links={links} chosen={chosen} onChoose={setChosen} />}
      <LinkLine link={link} handout={handout} />
      {link && 'address' in link && <LinkFiles {...link} choices={choices} onChange={setChoices} />}
      <div className={styles['file']}>
        <p className={styles['note']}>{t('work:files.sessionHint')}</p>
        <Button look="outlined" icon="download" data-testid="share-download" onClick={() => download((files) => files.downloadSession())}>
          {t('work:files.downloadSession')}
        </Button>
      </div>
      <OneFileSection open={hasLecture ? 'lecture' : (shared ?? 'cluster')} handout={handout} />
      <KindExportSection />
      {address !== undefined && !isOnDisk && <EmbedSection link={address} />}
      <ExportSection />
    </Dialog>
  );
}
