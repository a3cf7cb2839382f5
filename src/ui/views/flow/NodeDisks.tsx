import { useTranslation } from 'react-i18next';
import { useWorld } from '../../../state/store.ts';
import { Chip } from '../../diagram/Card.tsx';
import { KindIcon } from '../../diagram/icons.tsx';
import styles from './NodeTile.module.css';

/** The disk that the story's step attaches to this node or detaches from it. */
export function NodeDisks({ node }: { readonly node: string }): React.ReactNode {
  const { t } = useTranslation('stage');
  const change = useWorld(({ story }) => (story?.step.disks?.nodes.includes(node) ? story.step.disks.change : undefined));
  if (!change) return undefined;
  return (
    <Chip tone="now" highlight="now" className={styles['disk']} data-testid="attached-disk">
      <KindIcon kind="Volume" /> {t(`node.${change}`)}
    </Chip>
  );
}
