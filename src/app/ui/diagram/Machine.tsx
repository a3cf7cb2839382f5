// The one drawing of a machine: a white case, and a dark plate with its lamp, its name and its switches.
import type { HTMLAttributes, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { type MachineState, lampOf } from '#app/scenes/diagram/pods.ts';
import { cx } from '../kit/classNames.ts';
import card from './Card.module.css';
import { type CardProps, useCard } from './Card.tsx';
import styles from './Machine.module.css';

interface MachineProps extends CardProps {
  readonly name: string;
  /** From `nodeState` or `useNodeState`. It alone decides the lamp and the outline. */
  readonly state: MachineState;
  /** A `tile` is too small to name its state. */
  readonly size?: 'tile' | 'card';
  /** The edge along which the plate lies. */
  readonly plate?: 'bottom' | 'top' | 'left';
  readonly plateAttributes?: HTMLAttributes<HTMLElement>;
  /** Replaces the name on the plate. */
  readonly heading?: ReactNode;
  /** The words for the state on the plate. By default any state but `ready` is named. */
  readonly note?: string | false;
  readonly hasLamp?: boolean;
}

export function Machine(props: MachineProps): React.JSX.Element {
  const { name, state, size = 'card', plate = 'bottom', plateAttributes, heading, note: ownNote, hasLamp = true, aside, ...rest } = props;
  const { t } = useTranslation('stage');
  const stateText = t(`node.state.${state}`);
  const note = ownNote ?? (state !== 'ready' && size !== 'tile' && stateText);

  const { Root, attributes, head } = useCard({
    ...rest,
    className: cx(styles['machine'], rest.className),
    shape: 'node',
    size,
    heading: heading ?? <b className={card['name']}>{name}</b>,
    aside: (note || aside) && (
      <>
        {note && <span className={styles['note']}>{note}</span>}
        {aside}
      </>
    ),
  });
  const label = Root === 'button' ? { 'aria-description': `${name}, ${stateText}` } : { 'aria-label': `${name}, ${stateText}` };
  return (
    <Root {...label} data-state={state} data-lamp={lampOf(state)} data-plate={plate} {...attributes}>
      <span {...plateAttributes} className={cx(card['head'], styles['plate'], plateAttributes?.className)} {...head.attributes}>
        {hasLamp && <i className={styles['lamp']} />}
        {head.content}
      </span>
      {rest.children}
    </Root>
  );
}
