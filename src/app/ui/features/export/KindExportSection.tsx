import '../../kit/texts/real.ts';
import { useTranslation } from 'react-i18next';
import { world } from '#app/state/store.ts';
import { download } from '../../actions/files/actions.ts';
import styles from '../../kit/ShareSection.module.css';
import { Button } from '../../kit/Button.tsx';
import { kindReadme } from '../../actions/files/kind-readme.ts';

function downloadForKind(): void {
  download(async ({ save, zipFiles }) => {
    const exported = await world.query({ type: 'kindExport' });
    const all = [...exported.files, { name: 'README.md', text: kindReadme(exported) }];
    save('wheelhouse-kind.zip', zipFiles(all.map((file) => ({ ...file, id: file.name }))));
  });
}

/** Downloads the cluster's manifests with a kind configuration. */
export function KindExportSection(): React.JSX.Element {
  const { t } = useTranslation('real');
  return (
    <div className={styles['file']}>
      <p className={styles['note']}>{t('export.hint')}</p>
      <Button look="outlined" icon="download" data-testid="take-to-real-cluster" onClick={downloadForKind}>
        {t('export.label')}
      </Button>
    </div>
  );
}
