import { useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClusterInfo } from '#app/state/clusters/cluster.ts';
import { useCluster } from '#app/state/clusters/current.ts';
import { deleteCluster, openSavedCluster, renameCluster } from '#app/state/clusters/open.ts';
import { DEFAULT_CONFIG } from '#app/state/config.ts';
import { world } from '#app/state/store.ts';
import { pickFiles, reportFailure } from '../../actions/files/actions.ts';
import { switchFiles } from '../../actions/files/files.ts';
import { restoreLessonFiles } from '../../actions/start-lesson.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { notify } from '../../kit/notices.ts';
import { ClusterRow } from './ClusterRow.tsx';
import styles from '../../kit/SavedList.module.css';
import { OpenSnapshotButton } from './OpenSnapshotButton.tsx';
import { listClusters } from '#app/lessons/saved-clusters.ts';
import { loadCourseProgress } from '#app/lessons/standing.ts';

/** A lesson's cluster may be the only record of how far the learner got, so that is stored first. */
async function deleteKeepingProgress({ id, lesson }: ClusterInfo): Promise<void> {
  if (lesson) await loadCourseProgress();
  await deleteCluster(id);
}

/** Loads the list, newest first, and again whenever the open cluster is replaced or stored. */
function useClusterList(): readonly [readonly ClusterInfo[] | undefined, () => void] {
  const [clusters, setClusters] = useState<readonly ClusterInfo[]>();
  const revision = useCluster(({ info }) => `${info?.id} ${info?.revision}`);
  const refresh = useCallback(() => {
    void listClusters().then((list) => setClusters(list.toSorted((a, b) => b.savedAt - a.savedAt)));
  }, []);
  useEffect(refresh, [refresh, revision]);
  return [clusters, refresh];
}

/** Lists every cluster that this browser has saved. */
export function ClustersDialog({ onClose }: { readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('work');
  const [clusters, refresh] = useClusterList();
  const openId = useCluster(({ info }) => info?.id);
  const open = async (info: ClusterInfo): Promise<void> => {
    onClose();
    if (info.id === openId) return;
    await restoreLessonFiles(info);
    if ((await openSavedCluster(info.id)) !== 'missing') return;
    switchFiles(useCluster.getState().info?.lesson?.id);
    notify(t('clusters.missing'), { kind: 'problem' });
  };
  const create = (): void => {
    onClose();
    void world.reset(DEFAULT_CONFIG);
  };
  const rows = (list: readonly ClusterInfo[]): React.JSX.Element => (
    <ul className={styles['list']}>
      {list.map((info) => (
        <ClusterRow
          key={info.id}
          info={info}
          isOpen={info.id === openId}
          onOpen={() => void open(info).catch(reportFailure)}
          onRename={(name) => void renameCluster(info.id, name).catch(reportFailure).then(refresh)}
          onDelete={() => void deleteKeepingProgress(info).catch(reportFailure).then(refresh)}
        />
      ))}
    </ul>
  );
  const own = clusters?.filter(({ lesson }) => !lesson) ?? [];
  const lessons = clusters?.filter(({ lesson }) => lesson) ?? [];
  return (
    <Dialog
      open
      size="broad"
      onClose={onClose}
      title={t('clusters.title')}
      explain={t('clusters.explain')}
      testId="clusters-dialog"
      actions={
        <>
          <Button icon="upload" data-testid="open-session" onClick={() => pickFiles('session', onClose)}>
            {t('clusters.openFile')}
          </Button>
          <OpenSnapshotButton onPicked={onClose} />
          <Button icon="add" look="outlined" data-testid="cluster-new" onClick={create}>
            {t('clusters.new')}
          </Button>
        </>
      }
    >
      {clusters?.length === 0 && <p className={styles['details']}>{t('clusters.none')}</p>}
      {own.length > 0 && rows(own)}
      {lessons.length > 0 && <h3 className={styles['heading']}>{t('clusters.lessons')}</h3>}
      {lessons.length > 0 && rows(lessons)}
    </Dialog>
  );
}
