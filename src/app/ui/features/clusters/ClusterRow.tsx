import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { lessonFor } from '#app/lessons/lookup.ts';
import type { ClusterInfo } from '#app/state/clusters/cluster.ts';
import { download } from '../../actions/files/actions.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { Icon, type IconName } from '../../kit/Icon.tsx';
import { NameField } from '../../kit/NameField.tsx';
import { usePreferences } from '../../kit/preferences.ts';
import styles from '../../kit/SavedList.module.css';

interface ClusterRowProps {
  readonly info: ClusterInfo;
  readonly isOpen: boolean;
  readonly onOpen: () => void;
  readonly onRename: (name: string) => void;
  readonly onDelete: () => void;
}

const ICONS: Readonly<Record<ClusterInfo['origin'], IconName>> = {
  new: 'clusters',
  link: 'share',
  file: 'file',
  lesson: 'lesson',
  copy: 'copy',
};

function useDescription({ name, number, origin, lesson: progress, summary, savedAt }: ClusterInfo): { title: string; details: string } {
  const { t } = useTranslation('work');
  const language = usePreferences((state) => state.language);
  const lesson = lessonFor(progress);
  const [task, tasks] = [Math.max(progress?.task ?? 0, 0) + 1, lesson?.tasks.length ?? 0];
  const details = [
    origin !== 'new' && (origin !== 'lesson' || !lesson) && t(`clusters.origin.${origin}`),
    lesson !== undefined && (task > tasks ? t('lesson.finished') : t('lesson.progress', { task, tasks })),
    summary.inputs === 0 ? t('clusters.empty') : summary.workloads?.join(', ') || t('clusters.commands', { count: summary.inputs }),
    t('clusters.nodes', { count: summary.nodes }),
    new Date(savedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' }),
  ];
  return {
    title: name ?? lesson?.title[language] ?? (number > 0 ? t('clusters.numbered', { number }) : t('clusters.unsaved')),
    details: details.filter((detail) => detail !== false).join(' · '),
  };
}

/** The row of one saved cluster. Renaming and the delete confirmation happen inline. */
export function ClusterRow({ info, isOpen, onOpen, onRename, onDelete }: ClusterRowProps): React.JSX.Element {
  const { t } = useTranslation(['work', 'shell']);
  const { title: name, details } = useDescription(info);
  const [mode, setMode] = useState<'renaming' | 'deleting' | 'done'>();
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    // The focused control was just removed, so move the focus to the row's first button.
    if (mode === 'deleting' || mode === 'done') row.current?.querySelector('button')?.focus();
  }, [mode]);
  const rename = (next: string | undefined): void => {
    setMode('done');
    if (next !== undefined && next.trim() !== '' && next.trim() !== name) onRename(next.trim());
  };
  const confirmDelete = (event: React.MouseEvent): void => {
    // Ignore the second click of a double click, because this button appears under the pointer after the first.
    if (event.detail < 2) onDelete();
  };
  return (
    <li ref={row} className={styles['row']} aria-current={isOpen || undefined} data-testid="cluster" data-origin={info.origin}>
      <Icon name={ICONS[info.origin]} size={20} />
      <div className={styles['words']}>
        {mode === 'renaming' ? (
          <NameField name={name} label={t('clusters.nameField')} className={styles['field']} testId="cluster-name" onDone={rename} />
        ) : (
          <strong>{name}</strong>
        )}
        <span className={styles['details']}>{mode === 'deleting' ? t('clusters.deleteQuestion') : details}</span>
      </div>
      {mode === 'deleting' ? (
        <div key="question" className={styles['actions']}>
          <Button onClick={() => setMode('done')}>{t('shell:cancel')}</Button>
          <Button look="outlined" className={styles['danger']} data-testid="cluster-delete-confirm" onClick={confirmDelete}>
            {t('clusters.deleteConfirm')}
          </Button>
        </div>
      ) : (
        <div key="actions" className={styles['actions']}>
          <Button look={isOpen ? 'quiet' : 'outlined'} className={styles['open']} data-testid="cluster-open" onClick={onOpen}>
            {isOpen && <Icon name="check" />}
            {isOpen ? t('clusters.current') : t('clusters.open')}
          </Button>
          <IconButton icon="edit" label={t('clusters.rename', { name })} data-testid="cluster-rename" onClick={() => setMode('renaming')} />
          <IconButton
            icon="download"
            label={t('clusters.download', { name })}
            data-testid="cluster-download"
            onClick={() => download(({ downloadSession }) => downloadSession(info.id, name))}
          />
          <IconButton
            icon="trash"
            label={t('clusters.delete', { name })}
            data-testid="cluster-delete"
            onClick={() => setMode('deleting')}
          />
        </div>
      )}
    </li>
  );
}
