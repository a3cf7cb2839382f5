import { useTranslation } from 'react-i18next';
import { useShown } from '#app/state/shown.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';
import { Chip } from '../../diagram/Card.tsx';
import { KindIcon } from '../../diagram/icons.tsx';
import styles from './NodeTile.module.css';

/** The height that a node's pods leave free for the disk. */
const DISK_HEIGHT = 18;

/** Returns the part of a node's room for pods that is left while a disk is drawn. */
export function useRoomAboveDisk(node: string, box: Box): Box {
  const hasDisk = useShown(({ story }) => story?.disks?.nodes.includes(node));
  return hasDisk ? { ...box, height: Math.max(DISK_HEIGHT, box.height - DISK_HEIGHT) } : box;
}

/** The disk that the story's step attaches to this node or detaches from it. */
export function NodeDisks({ node }: { readonly node: string }): React.ReactNode {
  const { t } = useTranslation('stage');
  const change = useShown(({ story }) => (story?.disks?.nodes.includes(node) ? story.disks.change : undefined));
  if (!change) return undefined;
  return (
    <Chip tone="now" highlight="now" className={styles['disk']} data-testid="attached-disk">
      <KindIcon kind="Volume" /> {t(`node.${change}`)}
    </Chip>
  );
}
