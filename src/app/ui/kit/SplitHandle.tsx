import { Separator } from 'react-resizable-panels';
import { cx } from './classNames.ts';
import styles from './SplitHandle.module.css';

/** The divider between two panels. Drag it or use the arrow keys; double-click to reset. `upright` is for dividers between columns. */
export function SplitHandle({
  label,
  upright,
  id,
  disabled,
}: {
  readonly label: string;
  readonly upright?: boolean;
  readonly id: string;
  readonly disabled?: boolean;
}): React.JSX.Element {
  return (
    <Separator
      id={id}
      disabled={disabled}
      inert={disabled}
      aria-label={label}
      className={cx(styles['handle'], styles[upright ? 'upright' : 'level'])}
    />
  );
}
