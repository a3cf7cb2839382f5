// The box of a pod. A view gives it its size and its words.
import type { HTMLAttributes, Ref } from 'react';
import type { PodLook } from '#app/scenes/diagram/pods.ts';
import { identityOf } from '#app/state/identity.ts';
import { cx } from '../kit/classNames.ts';
import styles from './look.module.css';
import { type Highlight, highlightAttributes } from './subject.ts';

interface PodProps extends HTMLAttributes<HTMLElement> {
  readonly as?: 'span' | 'div' | 'section' | 'button';
  readonly ref?: Ref<never>;
  readonly look: PodLook;
  /** Gives the pod the identity colour of this workload (`namespace/name`). By default it has the colour of what is around it. */
  readonly workload?: string | undefined;
  /** The box holds the pod's `Shape` and words. Otherwise it is the capsule itself, as for a pod with a size or with contents. */
  readonly hasShape?: boolean | undefined;
  /** The badge of a pod of an older revision is an outline. */
  readonly isOlder?: boolean | undefined;
  /** Draws a ring around the pod, which keeps its own colours. */
  readonly highlight?: Highlight | undefined;
}

export function Pod(props: PodProps): React.JSX.Element {
  const { as: Root = 'span', look, workload, hasShape, isOlder, highlight, className, ...rest } = props;
  return (
    <Root
      type={Root === 'button' ? 'button' : undefined}
      className={cx(hasShape ? styles['beside'] : styles['pod'], className)}
      data-look={look}
      data-identity={workload ? identityOf(workload) : undefined}
      data-older={isOlder || undefined}
      {...highlightAttributes(highlight)}
      {...rest}
    />
  );
}

/** The tag of a pod's revision. */
export function PodBadge({ className, ...rest }: HTMLAttributes<HTMLElement>): React.JSX.Element {
  return <span className={cx(styles['badge'], className)} {...rest} />;
}
