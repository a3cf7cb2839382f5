import type { ComponentProps } from 'react';
import { inspectComponent } from '../../actions/inspect.ts';
import { ObjectCard } from '../../diagram/Card.tsx';
import { cx } from '../../kit/classNames.ts';
import styles from './Card.module.css';
import { useHighlight } from './focus.ts';

/** A component as a small button, such as a kubelet or an etcd member. */
export function Part({ actor, className, ...rest }: ComponentProps<typeof ObjectCard> & { readonly actor: string }): React.JSX.Element {
  const highlight = useHighlight(actor);
  return (
    <ObjectCard
      {...rest}
      size="line"
      className={cx(styles['part'], className)}
      highlight={highlight}
      onSelect={() => inspectComponent(actor)}
    />
  );
}
