import type { ComponentProps } from 'react';
import { Machine } from '#app/ui/diagram/Machine.tsx';
import styles from './Picture.module.css';

interface Props extends ComponentProps<typeof Machine> {
  /** The node's labels and taints. */
  readonly tags: React.ReactNode;
  /** The step's verdict on the node. Its room is kept while it is empty, unless it is `false`. */
  readonly foot: React.ReactNode;
}

/** A node of the Scheduling view, in a move as in a decision. Its children are its pods. */
export function NodeCard({ tags, foot, anchor, children, ...rest }: Props): React.JSX.Element {
  return (
    <Machine className={styles['node']} anchor={anchor} title={anchor} {...rest}>
      <div className={styles['tags']}>{tags}</div>
      {children}
      <div className={foot === false ? undefined : styles['foot']}>{foot}</div>
      <i className={styles['entry']} data-anchor={`entry ${anchor}`} />
    </Machine>
  );
}
