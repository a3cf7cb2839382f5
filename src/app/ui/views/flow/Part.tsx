import type { ComponentProps } from 'react';
import { inspectComponent } from '../../actions/inspect.ts';
import { ObjectCard } from '../../diagram/Card.tsx';
import { cx } from '../../kit/classNames.ts';
import styles from './Card.module.css';
import { useHighlight } from './focus.ts';
import { useIsPartReached } from './useIsPartReached.ts';

interface PartProps extends ComponentProps<typeof ObjectCard> {
  readonly actor: string;
  /** The part is left out until a story reaches it, unless it has stopped. */
  readonly isMinor?: boolean;
  /** The part is only a label until a story reaches it. */
  readonly isLabel?: boolean;
}

/** A component as a small button, such as a kubelet or an etcd member. */
export function Part({ actor, isMinor = false, isLabel = false, className, ...rest }: PartProps): React.JSX.Element {
  const highlight = useHighlight(actor);
  const isWaiting = !useIsPartReached(actor) && !rest.isAbsent && highlight === undefined;
  return (
    <ObjectCard
      {...rest}
      size="line"
      className={cx(styles['part'], className)}
      highlight={highlight}
      data-secondary={(isMinor && isWaiting) || undefined}
      onSelect={isLabel && isWaiting ? undefined : () => inspectComponent(actor)}
    />
  );
}
